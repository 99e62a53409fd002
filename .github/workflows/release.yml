# Builds the packages of a tag, and attaches them to a draft of its release.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/release "$GITHUB_REF_NAME"
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes '' target/release/*
        env:
          GH_TOKEN: ${{ github.token }}
