# Builds the downloads of a release. A tag `vVERSION` attaches them to a draft of its release; a start by
# hand on a branch leaves them as artifacts of the run.
name: release

on:
  workflow_dispatch:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  package:
    name: ${{ matrix.only }} on ${{ matrix.system }}
    strategy:
      fail-fast: false
      matrix:
        only: [program]
        # A program for Linux needs the C library of its builder, or a newer one.
        system: [ubuntu-24.04, macos-latest, windows-latest]
        include:
          - only: site
            system: ubuntu-latest
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask package --only ${{ matrix.only }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.only }}-${{ matrix.system }}
          path: target/package
          if-no-files-found: error

  # Homework from this release can be graded later only if its lessons are kept.
  editions:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - run: cargo test --locked --test native todays_tasks_are_kept

  draft:
    if: github.ref_type == 'tag'
    needs: [package, editions]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          path: downloads
          merge-multiple: true
      - name: Check that the tag names the version
        run: ls "downloads/interleave-site-${GITHUB_REF_NAME#v}.zip"
      - run: gh release create "$GITHUB_REF_NAME" downloads/* --draft --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
