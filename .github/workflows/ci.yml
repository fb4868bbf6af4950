name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call: # release.yml

permissions:
  contents: read

# A push is tested only for its own changes, so a later push must not replace it. A pull request is tested as a whole.
concurrency:
  group: ci-${{ github.event_name == 'pull_request' && github.ref || github.run_id }}
  cancel-in-progress: true

jobs:
  checks:
    strategy:
      fail-fast: false
      matrix:
        mode: [linters, tests]
    uses: ./.github/workflows/job.yml
    with:
      name: ${{ matrix.mode }}
      mode: ${{ matrix.mode }}

  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      jobs: ${{ steps.plan.outputs.jobs }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # make plan compares with the commit before the changes
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: 1.27.x
          check-latest: true
          cache: false # the planner needs only the standard library
      - id: plan
        name: Divide the affected tests into jobs
        run: |
          .ci/run jobs "$RUNNER_TEMP/jobs.json"
          echo "jobs=$(cat "$RUNNER_TEMP/jobs.json")" >>"$GITHUB_OUTPUT"
        env:
          CI_BASE: ${{ github.event.pull_request.base.sha || github.event.before }} # CI plays what has changed since then

  affected:
    name: ${{ matrix.job.name }}
    needs: plan
    if: needs.plan.outputs.jobs != '[]' # an empty matrix is an error
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(needs.plan.outputs.jobs) }}
    uses: ./.github/workflows/job.yml
    with:
      name: ${{ matrix.job.name }}
      mode: job
      argument: ${{ matrix.job.commands }}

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
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        timeout-minutes: 5
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        timeout-minutes: 10
        with:
          go-version: 1.27.x
          check-latest: true
      - run: go vet ./...
        timeout-minutes: 20
      - run: go test -short -timeout 30m ./...
        timeout-minutes: 45
        if: ${{ !cancelled() }} # the tests' result is of interest even if vet has failed
