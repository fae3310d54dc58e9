# Runs all tests, then publishes the page on GitHub Pages. In the repository's settings, choose "GitHub Actions" as the source of Pages.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

# A newer push replaces one that is waiting, but never stops a deployment.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    uses: ./.github/workflows/test.yml

  publish:
    needs: test
    permissions:
      contents: read
      id-token: write
      pages: write
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      - run: tools/setup.sh go
      - run: make build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: www/dist
      - id: deployment
        uses: actions/deploy-pages@v5
