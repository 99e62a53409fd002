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
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # .ci/run needs root on Debian. Its hosts need namespaces, loop devices, and a /tmp that is not an overlay.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev --volume /tmp
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      - run: SUIL_CI_JDK25=$JAVA_HOME_25_X64 .ci/run ${SUBJECT:+"$SUBJECT"}
        env:
          SUBJECT: ${{ inputs.subject }}
