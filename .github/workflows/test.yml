# Every change: `npm test`, as root, because the tests of partitions and disks are skipped without it.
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
    runs-on: ubuntu-latest
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: npm test
        timeout-minutes: 60
        run: sudo env "PATH=$PATH" timeout --signal=INT 50m npm test
      - name: Make the runs readable
        if: ${{ failure() }}
        run: if [ -d runs ]; then sudo chown -R "$USER" runs; fi
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: runs
          path: runs
          if-no-files-found: ignore
          retention-days: 7
