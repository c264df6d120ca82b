# Calls the scripts that CONTRIBUTING.md describes: for each change, the shards of .ci/run and the parts of level 3 that it touches;
# each night, all parts. They need root on Debian 12, and make network namespaces and control groups.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 18 * * *"
  workflow_dispatch:
    inputs:
      part:
        description: The part of level 3 to run, as .ci/part lists it; empty for all
        required: false

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      pieces: ${{ steps.list.outputs.pieces }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - name: List the shards and the parts of level 3
        id: list
        shell: bash
        env:
          PART: ${{ inputs.part }}
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
        run: |
          case $GITHUB_EVENT_NAME in
            push | pull_request) shards=$(.ci/run --list) && parts=$(.ci/part --touched "$BASE..HEAD") || exit ;;
            *) shards='' parts=${PART:-$(.ci/part)} ;;
          esac
          pieces=$(jq --null-input --compact-output --arg run "$shards" --arg part "$parts" \
            '$ARGS.named | to_entries | map({script: .key, piece: (.value | split("\n")[])})')
          echo "pieces=$pieces" >>"$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.piece }}
    needs: list
    strategy:
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list.outputs.pieces) }}
    runs-on: ubuntu-latest
    timeout-minutes: 75
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install Git and Maven
        env:
          MAVEN: 3.10.3 # Debian's is too old
          SHA512: 7d3df2acfb4fd2a6e0e2bd19509e336484cc7c205e6c26bdba4cf5656a6513ee64d97e8de0350eb484b8e905c9b4b0058b9a14086293fed788599b593a3c16ff
        run: |
          apt-get update -q && apt-get install -y -q --no-install-recommends ca-certificates curl git
          curl -fsSL -o /tmp/maven.tar.gz "https://archive.apache.org/dist/maven/maven-3/$MAVEN/binaries/apache-maven-$MAVEN-bin.tar.gz"
          echo "$SHA512  /tmp/maven.tar.gz" | sha512sum --check
          tar -xzf /tmp/maven.tar.gz -C /opt
          ln -s "/opt/apache-maven-$MAVEN/bin/mvn" /usr/local/bin/mvn
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of upgrades build released commits
      # The runner's user owns both directories. Git refuses such a checkout, and the user of .ci/bare can write only what root owns.
      - name: Give the checkout and the home directory to root
        run: chown -R root "$GITHUB_WORKSPACE" "$HOME"
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Link the JDK to where the scripts look for it
        run: mkdir -p /usr/lib/jvm && ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Run it
        env:
          SCRIPT: ${{ matrix.script }}
          PIECE: ${{ matrix.piece }}
        run: .ci/"$SCRIPT" "$PIECE"
