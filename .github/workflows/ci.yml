name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      subject:
        description: A subject of .ci/run, or nothing for the usual checks

permissions:
  contents: read

jobs:
  check:
    uses: ./.github/workflows/check.yml
    with:
      argument: ${{ inputs.subject }}

  # The job above runs the README's commands on JDK 25.
  jdk-17:
    if: ${{ !inputs.subject }}
    uses: ./.github/workflows/check.yml
    with:
      argument: readme
