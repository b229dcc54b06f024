name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  release:
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: make release
      - run: gh release create "$GITHUB_REF_NAME" --generate-notes out/release/*
        env:
          GH_TOKEN: ${{ github.token }}
