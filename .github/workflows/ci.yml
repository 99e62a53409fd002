name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      subject:
        description: Subjects of .ci/run, or nothing for the usual checks

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      argument: ${{ inputs.subject }}

  # The job above runs 'mvn -Plint', and the README's commands on JDK 25.
  jdk-17:
    if: ${{ !inputs.subject }}
    uses: ./.github/workflows/check.yml
    with:
      argument: readme

  verify:
    if: ${{ !inputs.subject }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: macos-latest, java: 25 }
          # The newest JDK.
          - { os: ubuntu-24.04, java: 27 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      - run: suil-cli/bin/suil demo
      - run: mvn -B verify
