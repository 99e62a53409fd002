# Runs the whole suite, each part in a job of its own.
name: All tests

on:
  schedule:
    - cron: 17 3 * * 1
  workflow_dispatch:

permissions:
  contents: read

jobs:
  part:
    strategy:
      fail-fast: false
      matrix:
        part: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
    uses: ./.github/workflows/check.yml
    with:
      argument: all ${{ matrix.part }}/16
