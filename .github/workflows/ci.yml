name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "41 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        part: [quick, unit, journeys, engines]
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # The tests run as root, so that they can install Debian's browsers with apt.
      image: node:26-bookworm
      # The browsers need more than Docker's 64 MB of shared memory, and an init that reaps them.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: bash .ci/run ${{ matrix.part }}
        env:
          KUBARIUM_NIGHTLY: ${{ github.event_name == 'schedule' && '1' || '' }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.part }}
          path: test-results
          retention-days: 14

  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm run check
      - run: npm test
