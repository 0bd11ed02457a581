name: Swarm

on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  seeds:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { flag: "", seeds: 50 }
          - { flag: --cloud, seeds: 50 }
          - { flag: --storage, seeds: 50 }
          - { flag: --diagnosis, seeds: 50 }
          - { flag: --accounts, seeds: 50 }
          - { flag: --narrator, seeds: 200 }
          - { flag: --mistakes, seeds: 5 }
          - { flag: --mutants, seeds: 40 }
          - { flag: --additions, seeds: 500 }
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # Each run has seeds of its own, and a re-run repeats them.
      - run: npm run swarm -- ${{ matrix.flag }} --seed $((GITHUB_RUN_NUMBER * 1000)) --seeds ${{ matrix.seeds }}
