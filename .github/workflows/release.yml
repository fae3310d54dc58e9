# Runs all tests, then builds the npm package of a tag such as v1.0.0, and attaches it to a release of that name.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/test.yml

  package:
    needs: test
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: tools/setup.sh go
      - run: make package
      # Fails if the tag is not the version in web/package/package.json.
      - run: gh release create "$GITHUB_REF_NAME" "target/splitbrain-${GITHUB_REF_NAME#v}.tgz" --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
