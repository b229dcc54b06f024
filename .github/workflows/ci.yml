name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

# The Linux jobs add up to .ci/run. STRICT=1 makes a missing tool a failure instead of a skip.
jobs:
  linux:
    runs-on: ubuntu-latest # includes Java and Chrome
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        target: [check, test, test-slow, test-race]
    env:
      CHROME: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - name: Install kcat, and a Chinese font for the layout tests
        if: matrix.target == 'test' || matrix.target == 'test-slow'
        run: sudo apt-get update && sudo apt-get install -y kcat fonts-wqy-microhei
      - run: make ${{ matrix.target }} STRICT=1

  macos:
    runs-on: macos-latest # includes Java and Chrome
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: make test STRICT=1

  vulnerabilities:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      - run: go run golang.org/x/vuln/cmd/govulncheck@v1.10.0 ./...
