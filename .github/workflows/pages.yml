# Publishes the site on GitHub Pages: by hand, and after each push to `main`. It does not wait for the
# tests. docs/guides/hosting.md lists the three steps that a fork needs.
#
# A deployment replaces the whole site. So the branch `versions` keeps the folder `v/`, which has a
# copy of the page for each version in Cargo.toml, and every deployment includes it.
name: pages

on:
  workflow_dispatch:
  push:
    branches: [main]

permissions:
  contents: write
  pages: write
  id-token: write

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    concurrency:
      group: pages
      cancel-in-progress: false
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/interleave-tools
            ~/.cargo/registry
            target
          key: pages-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml') }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
          restore-keys: pages-${{ runner.os }}-${{ hashFiles('rust-toolchain.toml') }}-
      - id: pages
        uses: actions/configure-pages@v6
      - run: bash .github/versions fetch "$RUNNER_TEMP/site"
      # Pictures for link previews need the address.
      - run: cargo xtask release "$RUNNER_TEMP/site" --update --url "$URL"
        env:
          URL: ${{ steps.pages.outputs.base_url }}
      - run: bash .github/versions store "$RUNNER_TEMP/site"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site
      - id: deployment
        uses: actions/deploy-pages@v5
