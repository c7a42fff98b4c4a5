# A release of the version that a pushed tag names: git tag v1.2.3 && git push origin v1.2.3
# `rehearse --version` must say 1.2.3 then. What is published was built, tested, installed and removed again here.
name: Release
on:
  push:
    tags: ["v[0-9]*"]
permissions: {}
jobs:
  packages:
    runs-on: ubuntu-latest
    permissions:
      contents: read
    container:
      image: swift:6.3-bookworm
      # The packages are tried in systems of their own, with /proc. The tests need orphans to be reaped, and keep
      # their servers' files in /dev/shm.
      options: --privileged --init --shm-size 2g
    timeout-minutes: 120
    # Every step uses one build, so the tested code is the published code.
    steps:
      - run: apt-get update -qq && apt-get install -y -qq make
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make build
      - name: The tag is the program's version
        run: |
          version=$(.build/install/rehearse --version)
          [ "$GITHUB_REF_NAME" = "v$version" ] || {
            echo "::error::the tag is $GITHUB_REF_NAME, but rehearse --version says $version"
            exit 1
          }
      - run: .ci/run
      - run: make package-test
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            .build/packages/rehearse*
            .build/packages/SHA256SUMS
          include-hidden-files: true
          if-no-files-found: error

  publish:
    needs: packages
    runs-on: ubuntu-latest
    permissions:
      contents: write
      packages: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/download-artifact@v7
        with:
          name: packages
          path: packages
      - run: cd packages && sha256sum --check SHA256SUMS
      - name: Build and publish the images, and write the manifests that run watch
        run: |
          image=ghcr.io/${GITHUB_REPOSITORY,,} version=${GITHUB_REF_NAME#v}
          label=org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          mkdir tree
          tar -xzf packages/rehearse-*.tar.gz -C tree --strip-components 1
          docker build -f packaging/Containerfile -t "$image:$version" -t "$image:latest" --label "$label" tree
          docker run --rm "$image:latest" run models/two-nodes-six-pods --replications 100 --quiet
          docker build -f packaging/watch/Containerfile -t "$image:$version-watch" --label "$label" tree
          docker run --rm --entrypoint sh "$image:$version-watch" -c 'rehearse --version && kubectl version --client'
          sed "s|image: rehearse:watch|image: $image:$version-watch|" packaging/watch/kubernetes.yaml \
            >packages/kubernetes.yaml
          (cd packages && sha256sum kubernetes.yaml >>SHA256SUMS)
          echo "$GH_TOKEN" | docker login ghcr.io -u "$GITHUB_ACTOR" --password-stdin
          docker push --all-tags "$image"
      - run: gh release create "$GITHUB_REF_NAME" packages/* --verify-tag --generate-notes
