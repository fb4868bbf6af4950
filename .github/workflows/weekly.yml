name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  parts: # all but the labs, which nightly.yml plays
    strategy:
      fail-fast: false
      matrix:
        part: [tests, stalls, advisories, platforms, laptop, engines, chaos, guides, lessons, marks, patterns, languages, incidents, briefs, flaws]
        go: [1.27.x]
        include: # the current Go, which users get from go.dev
          - {part: tests, go: stable}
          - {part: platforms, go: stable}
    uses: ./.github/workflows/job.yml
    with:
      name: ${{ matrix.part }} with Go ${{ matrix.go }}
      mode: weekly
      argument: ${{ matrix.part }}
      go: ${{ matrix.go }}
      micromamba: ${{ matrix.part == 'engines' || matrix.part == 'flaws' }}
      minutes: 345
