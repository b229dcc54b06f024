name: Fuzz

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
