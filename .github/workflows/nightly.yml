name: Nightly

on:
  schedule:
    - cron: "43 0 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  labs:
    uses: ./.github/workflows/job.yml
    with:
      name: labs
      mode: nightly
      minutes: 345
