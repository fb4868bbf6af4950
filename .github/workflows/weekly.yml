name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: [tests, stalls, advisories, platforms, laptop, engines, chaos, labs, guides, lessons, marks, patterns, languages, incidents, briefs, flaws]
        go: [1.27.x]
        include: # the current Go, which users get from go.dev
          - {part: tests, go: stable}
          - {part: platforms, go: stable}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@9c091bb21b7c1c1d1991bb908d89e4e9dddfe3e0 # v7.0.0
        with:
          fetch-depth: 0 # make bench-go needs an earlier commit
          persist-credentials: false
      - uses: actions/setup-go@924ae3a1cded613372ab5595356fb5720e22ba16 # v6.5.0
        with:
          go-version: ${{ matrix.go }}
          check-latest: true
          cache: false # root has its own caches
      - name: Install micromamba, for the real servers, applications and the cluster
        if: matrix.part == 'engines' || matrix.part == 'flaws'
        run: |
          "$CONDA/bin/conda" create --quiet --yes --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/micromamba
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
      - run: sudo --set-home env "PATH=$PATH" .ci/run weekly ${{ matrix.part }}
