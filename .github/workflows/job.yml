# Runs .ci/run on a new machine, and keeps its results. The other workflows call this one for each of their jobs.
name: Job

on:
  workflow_call:
    inputs:
      name:
        description: names the results, so it must be unique within a run
        type: string
        required: true
      mode:
        description: the first argument of .ci/run
        type: string
        required: true
      argument:
        description: its second argument, if it has one
        type: string
        default: ""
      go:
        type: string
        default: 1.27.x
      micromamba:
        description: installs micromamba, for the real servers, applications and the cluster
        type: boolean
        default: false
      minutes:
        description: the timeout of .ci/run; GitHub ends the whole job after 360 minutes
        type: number
        default: 90

permissions:
  contents: read

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # make lint and make bench-go need earlier commits
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: ${{ inputs.go }}
          check-latest: true
          cache: false # root has its own caches
      - name: Install micromamba
        if: inputs.micromamba
        run: |
          "$CONDA/bin/conda" create --quiet --yes --prefix "$RUNNER_TEMP/mamba" --override-channels --channel conda-forge micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/micromamba
      - uses: actions/setup-python@5fda3b95a4ea91299a34e894583c3862153e4b97 # v7.0.0
        with:
          python-version-file: .python-version
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
      - name: Use the runner's JDK 25
        run: echo "$JAVA_HOME_25_X64/bin" >>"$GITHUB_PATH"
      - name: Let root use this checkout
        run: sudo git config --system --add safe.directory '*'
      - name: Run ${{ inputs.name }}
        run: sudo --set-home env "PATH=$PATH" .ci/run "$MODE" ${ARGUMENT:+"$ARGUMENT"}
        timeout-minutes: ${{ inputs.minutes }}
        env:
          MODE: ${{ inputs.mode }}
          ARGUMENT: ${{ inputs.argument }}
      - name: Keep the results
        if: always()
        uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: ${{ inputs.name }}, attempt ${{ github.run_attempt }}
          path: | # bin/tests.json exists only if a step was interrupted
            bin/results
            bin/tests.json
