# Calls the scripts that CONTRIBUTING.md describes. They need root on Debian 12, and make network namespaces and control groups.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      part:
        description: The part of level 3 to run, as .ci/part lists it
        required: true

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install Git and Maven
        run: apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates git maven
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the tests of upgrades build released commits
      - name: Let Git use the checkout
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Link the JDK to where the scripts look for it
        run: ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
      - name: Lint, and levels 1 and 2
        if: github.event_name != 'workflow_dispatch'
        run: .ci/run
      - name: One part of level 3
        if: github.event_name == 'workflow_dispatch'
        env:
          PART: ${{ inputs.part }}
        run: .ci/part "$PART"
