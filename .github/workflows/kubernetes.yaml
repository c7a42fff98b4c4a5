# Runs the main case of `make kubernetes-test`: rehearse apply on a real Kubernetes, with ten kills and an undo.
#
# The lab needs root and cgroup v1. GitHub's hosted runners have only cgroup v2, and a container can't change that, so
# this needs a self-hosted runner: a disposable Debian 12 machine booted with systemd.unified_cgroup_hierarchy=0, with
# Swift 6.3, git, make, micromamba and sudo without a password. Set the repository variable KUBERNETES_RUNNER to its
# label. Until then the job is skipped.
name: Kubernetes
on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency: kubernetes
jobs:
  apply-reference:
    if: vars.KUBERNETES_RUNNER != ''
    runs-on: ${{ vars.KUBERNETES_RUNNER }}
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - run: make system-packages PACKAGES="curl iproute2 jq openssl python3"
      - run: make build
      # Each run kills the program at other moments.
      - run: >-
          sudo env PATH="$PATH" make kubernetes-test
          REHEARSE=.build/install/rehearse CASES=apply-reference SEED="$GITHUB_RUN_NUMBER"
      - name: Give the lab's files back to the runner
        if: always()
        run: sudo chown -R "$(id -u):$(id -g)" .
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: results
          path: .build/kubernetes/results
          include-hidden-files: true
