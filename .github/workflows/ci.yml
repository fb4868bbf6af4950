name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # release.yml

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          fetch-depth: 0 # make plan compares with the commit before the changes
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: 1.27.x
          check-latest: true
          cache: false # root has its own caches
      - uses: actions/setup-python@e797f83bcb11b83ae66e0230d6156d7c80228e7c # v6.0.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@2028fbc5c25fe9cf00d9f06a71cc4710d4507903 # v6.0.0
        with:
          node-version: 26
      - name: Use the runner's JDK 25
        run: echo "$JAVA_HOME_25_X64/bin" >>"$GITHUB_PATH"
      - name: Let root use this checkout
        run: sudo git config --system --add safe.directory '*'
      - run: sudo --set-home env "PATH=$PATH" "CI_BASE=$CI_BASE" .ci/run
        env:
          CI_BASE: ${{ github.event.pull_request.base.sha || github.event.before }} # CI plays what has changed since then

  # These runners have no engine for Linux containers. ddsctl has never run on their systems, so a failure is shown
  # but blocks no release. continue-on-error does not cover the job's own timeout, which would cancel the whole run,
  # so the steps time out first.
  short:
    continue-on-error: true
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    env:
      CGO_ENABLED: "0"
      GOFLAGS: -trimpath
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        timeout-minutes: 5
        with:
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        timeout-minutes: 10
        with:
          go-version: 1.27.x
          check-latest: true
      - run: go vet ./...
        timeout-minutes: 20
      - run: go test -short -timeout 30m ./...
        timeout-minutes: 45
        if: ${{ !cancelled() }} # the tests' result is of interest even if vet has failed
