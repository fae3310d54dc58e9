# Runs all tests for a pull request, and for the workflows that publish something.
name: Test

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v6
        # The crate is compared with the commits of the releases.
        with: { fetch-depth: 0, persist-credentials: false }
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      # The tools that tools/setup.sh builds. It keeps each in a folder with its version, so an older cache does no harm.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/splitbrain
          key: tools-${{ runner.os }}-${{ hashFiles('tools/versions.sh', 'Cargo.lock') }}
          restore-keys: tools-${{ runner.os }}-
      - run: .ci/run
