# Every change: the tiers of `npm test`, in parallel. They run as root, which the tests of partitions and disks need.
# sudo drops CI, without which a skipped stage would pass.
name: test

on:
  push:
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        tier: [quick, integration, contracts, scenarios]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: npm test
        timeout-minutes: 60
        run: sudo env "PATH=$PATH" CI=true timeout --signal=INT 50m npm test -- ${{ matrix.tier }}
      - name: Make the runs readable
        if: ${{ failure() }}
        run: if [ -d runs ]; then sudo chown -R "$USER" runs; fi
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: runs-${{ matrix.tier }}
          path: runs
          if-no-files-found: ignore
          retention-days: 7
