name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # Together, these jobs are `cargo xtask test --all`.
  test:
    name: ${{ matrix.only }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - only: lints,more-lints
          - only: native
          - only: journeys
          - only: release,browsers
          - only: long
    runs-on: ubuntu-latest
    timeout-minutes: 60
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
          key: rust-${{ runner.os }}-${{ strategy.job-index }}-${{ hashFiles('rust-toolchain.toml') }}-${{ hashFiles('Cargo.lock', 'xtask/src/tools.rs') }}
          # Another toolchain cannot use the old `target`, which would only fill the cache.
          restore-keys: rust-${{ runner.os }}-${{ strategy.job-index }}-${{ hashFiles('rust-toolchain.toml') }}-
      - run: |
          . .ci/install --all
          cargo xtask test --only ${{ matrix.only }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: pictures-of-failed-tests-${{ strategy.job-index }}
          path: target/browser
          if-no-files-found: ignore
