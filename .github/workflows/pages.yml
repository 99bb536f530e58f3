# Publishes each commit of `main` that has passed CI on GitHub Pages. In the repository's settings,
# Pages must have GitHub Actions as its source.
#
# A deployment replaces the whole site. So the branch `versions` keeps the folder `v/`, which has a
# copy of the page for each version in Cargo.toml, and every deployment includes it.
name: pages

on:
  workflow_run:
    workflows: [ci]
    types: [completed]
    branches: [main]

permissions:
  contents: write
  pages: write
  id-token: write

jobs:
  publish:
    # A pull request from a fork may also have a branch called `main`, so the event must be a push.
    if: github.event.workflow_run.conclusion == 'success' && github.event.workflow_run.event == 'push'
    runs-on: ubuntu-latest
    timeout-minutes: 60
    concurrency:
      group: pages
      cancel-in-progress: false
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha }}
      - uses: actions/setup-node@v7
        with:
          node-version: 22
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
