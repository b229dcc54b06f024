name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-latest # includes Java and Chrome
    timeout-minutes: 60
    env:
      CHROME: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-go@v6
        with:
          go-version-file: go.mod
      - uses: actions/setup-node@v5
        with:
          node-version: 22
          cache: npm
          cache-dependency-path: site/package-lock.json
      - name: Install a Chinese font for the layout tests
        run: sudo apt-get update && sudo apt-get install -y fonts-wqy-microhei
      - run: .ci/run
