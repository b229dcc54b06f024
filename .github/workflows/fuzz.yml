name: Fuzz and full matrices

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  search:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
      # The Fidelity page covers the first 100,000 seeds. Each run takes the next ones.
      - run: make fuzz SEED=$((GITHUB_RUN_NUMBER * 100000 + 1)) RUNS=100000

  # CI gives these tests a fixed seed. A failure prints the one to repeat it with.
  faults:
    runs-on: ubuntu-latest # includes Java
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache-zookeeper: true
      - run: make test-faults STRICT=1

  # CI samples the matrices of lessons, viewports, languages and themes, and mostly uses the native simulator.
  browser:
    runs-on: ubuntu-latest # includes Java and Chrome
    timeout-minutes: 240
    env:
      CHROME: /usr/bin/google-chrome
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/setup
        with:
          cache-zookeeper: true
      - name: Install kcat, and a Chinese font for the layout tests
        run: sudo apt-get update && sudo apt-get install -y kcat fonts-wqy-microhei
      - run: make test-browser STRICT=1
