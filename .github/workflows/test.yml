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
    timeout-minutes: 60
    strategy:
      fail-fast: false
      # The parts of tests/tests.mk run side by side. Only the command depends on the version of Node.
      matrix:
        part: [native, command, page]
        node: [24]
        include:
          - { part: command, node: 20 }
          - { part: command, node: 22 }
    steps:
      - uses: actions/checkout@v6
        with: { persist-credentials: false }
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
      # The tools that tools/setup.sh builds. It keeps each in a folder with its version, so an older cache does no harm.
      - uses: actions/cache@v5
        with:
          path: ~/.cache/splitbrain
          key: tools-${{ runner.os }}-${{ matrix.part }}-${{ hashFiles('tools/versions.sh', 'Cargo.lock') }}
          restore-keys: tools-${{ runner.os }}-
      - run: .ci/run PART=${{ matrix.part }}
