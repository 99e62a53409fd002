# One call of .ci/run, for the other workflows.
name: Check

on:
  workflow_call:
    inputs:
      argument:
        description: The arguments of .ci/run, or nothing for the usual checks
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    # A part with an emulated host takes hours.
    timeout-minutes: ${{ inputs.argument && 360 || 90 }}
    # .ci/run needs root on Debian. Its hosts need namespaces, loop devices, and a /tmp that is not an overlay.
    container:
      image: debian:12
      options: --init --privileged --cgroupns=host --volume /dev:/dev --volume /tmp
    steps:
      # Without Git, the checkout has no history. The seed and the last release come from that.
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --system --add safe.directory "$PWD"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      # .ci/tools needs npm and micromamba.
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v3
      - run: |
          read -ra words <<<"$ARGUMENT"
          echo "NAME=$(tr -c 'a-z0-9\n' - <<<"${ARGUMENT:-ci}")" >>"$GITHUB_ENV"
          SUIL_CI_JDK25=$JAVA_HOME_25_X64 .ci/run "${words[@]}"
        shell: bash
        env:
          ARGUMENT: ${{ inputs.argument }}
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: class-times-${{ env.NAME }}
          path: target/class-times.tsv
