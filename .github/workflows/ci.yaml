# What a change must pass: the steps of .ci/run, as parallel jobs.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
env:
  # The build of plain `swift test`. The release workflow tests the release build.
  CONFIGURATION: debug
jobs:
  check:
    strategy:
      fail-fast: false
      matrix:
        command: [make lint, .ci/fuzz 15]
    runs-on: ubuntu-latest
    container: swift:6.3-bookworm
    timeout-minutes: 30
    steps:
      - run: apt-get update -qq && apt-get install -y -qq make
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v2
      - run: ${{ matrix.command }}

  build:
    runs-on: ubuntu-latest
    container: swift:6.3-bookworm
    timeout-minutes: 60
    steps:
      - run: apt-get update -qq && apt-get install -y -qq make git-restore-mtime python3
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # The compiler rebuilds each file whose time has changed, and a checkout sets them all to now.
      - run: git restore-mtime
      - uses: actions/cache@v5
        with:
          path: .build
          key: tests-${{ hashFiles('Package.*', 'Makefile') }}-${{ github.sha }}
          restore-keys: tests-${{ hashFiles('Package.*', 'Makefile') }}-
      - run: make dependencies && swift test
      - run: make test-build build
      - run: .ci/warnings
      - run: make trials-test REHEARSE=.build/install-debug/rehearse

  slow-tests:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3]
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      # Tests check that killed processes are gone, so orphans must be reaped.
      options: --init
    timeout-minutes: 60
    steps:
      - run: apt-get update -qq && apt-get install -y -qq make
      - uses: actions/checkout@v6
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache/restore@v5
        with:
          path: .build
          key: tests-${{ hashFiles('Package.*', 'Makefile') }}-${{ github.sha }}
          fail-on-cache-miss: true
      - run: make dependencies test-dependencies
      - run: PART=${{ matrix.part }}/3 .ci/test slow

  api-test:
    needs: build
    runs-on: ubuntu-latest
    container:
      image: swift:6.3-bookworm
      # The servers keep their files in /dev/shm.
      options: --init --shm-size 2g
    timeout-minutes: 30
    steps:
      - run: apt-get update -qq && apt-get install -y -qq make
      - uses: actions/checkout@v6
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache/restore@v5
        with:
          path: .build
          key: tests-${{ hashFiles('Package.*', 'Makefile') }}-${{ github.sha }}
          fail-on-cache-miss: true
      - run: make dependencies test-dependencies
      - run: Tests/System/Kubernetes/api/run.sh .build/install-debug/rehearse
