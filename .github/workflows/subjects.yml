# Runs each subject of .ci/run in a job of its own.
name: Subjects

on:
  schedule:
    - cron: 17 3 * * 1
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      subjects: ${{ steps.list.outputs.subjects }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: list
        run: echo "subjects=$(.ci/run --subjects | jq -cRn '[inputs]')" >>"$GITHUB_OUTPUT"

  subject:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        subject: ${{ fromJSON(needs.list.outputs.subjects) }}
    uses: ./.github/workflows/check.yml
    with:
      argument: ${{ matrix.subject }}
