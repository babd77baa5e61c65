# Every night, for each system: all scenarios on a twin, and every planted defect. What was measured is kept, so that the nights can be compared.
name: nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  actions: read
  contents: read

concurrency: nightly

jobs:
  scenarios:
    runs-on: ubuntu-24.04
    # Setting up, what is run, and keeping its results. A job that is late is cancelled, and leaves nothing.
    timeout-minutes: 305
    strategy:
      fail-fast: false
      matrix:
        system: [ssm, zstack, expressway]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Set up
        run: npm run setup -- ${{ matrix.system }}-twin
      - name: All scenarios
        id: scenarios
        # As by Ctrl-C: what has run until then is told.
        timeout-minutes: 170
        run: timeout --signal=INT 160m npx haywire run --target ${{ matrix.system }}-twin --rerun 4 --build "${GITHUB_SHA::7}" --out runs/tonight
      - name: Upgrades
        id: upgrades
        if: ${{ !cancelled() }}
        timeout-minutes: 25
        run: timeout --signal=INT 15m npx haywire run any/upgrade any/power-loss-during-upgrade --target ${{ matrix.system }}-twin --rerun 2 --build "${GITHUB_SHA::7}" --out runs/upgrades
      # The document shows the product twice, at other addresses and in another version: rows SSM-43 to SSM-45.
      - name: The second demonstration
        if: ${{ !cancelled() && matrix.system == 'ssm' }}
        timeout-minutes: 25
        run: timeout --signal=INT 15m npx haywire run ssm/failover-and-failback --variant B --rerun 2 --out runs/second-demonstration
      - name: A cluster that was built from its documents alone
        if: ${{ !cancelled() }}
        timeout-minutes: 45
        run: sudo env "PATH=$PATH" npm run simulators -- ${{ matrix.system }}
      - name: The nights before
        if: ${{ !cancelled() }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p nights
          for id in $(gh run list --workflow nightly.yml --branch "$GITHUB_REF_NAME" --status completed --limit 30 --json databaseId --jq '.[].databaseId'); do
            gh run download "$id" --name results-${{ matrix.system }} --dir "nights/$id" || echo "night $id kept no results"
          done
          if [ -f runs/tonight/run.json ]; then cp -r runs/tonight nights/tonight; fi
      - name: Summary
        if: ${{ !cancelled() }}
        run: |
          if [ -f runs/tonight/summary.md ]; then cat runs/tonight/summary.md >> "$GITHUB_STEP_SUMMARY"; fi
          {
            echo '## The nights of ${{ matrix.system }} together'
            echo '```'
            npx haywire report --summary nights
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
      # One night alone does not tell whether something takes longer; what breaks anew is told at once.
      - name: Whether it has become worse
        if: ${{ !cancelled() }}
        run: |
          if [ ! -d nights/tonight ]; then exit 0; fi
          npx haywire report runs/tonight --earlier nights
          mkdir lately
          mv nights/tonight lately
          for id in $(find nights -name run.json -printf '%P\n' | cut -d / -f 1 | sort -n | tail -n 2); do mv "nights/$id" lately; done
          if [ -z "$(find nights -name run.json)" ]; then exit 0; fi
          {
            echo '## ${{ matrix.system }}: the last three nights, and those before'
            echo '```'
            npx haywire report --compare nights lately
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
      - name: Keep the report
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: report-${{ matrix.system }}
          path: runs/tonight/report.html
          retention-days: 7
      # Some kilobytes: every later night fetches them.
      - name: Keep the results
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: results-${{ matrix.system }}
          path: |
            runs/tonight/run.json
            runs/tonight/conclusion.json
            runs/tonight/junit.xml
          retention-days: 30
      - name: Keep the whole of a run that did not pass
        if: ${{ !cancelled() && steps.scenarios.outcome == 'failure' }}
        uses: actions/upload-artifact@v7
        with:
          name: run-${{ matrix.system }}
          path: runs/tonight
          retention-days: 7
      - name: Keep upgrades that did not pass
        if: ${{ !cancelled() && steps.upgrades.outcome == 'failure' }}
        uses: actions/upload-artifact@v7
        with:
          name: upgrades-${{ matrix.system }}
          path: runs/upgrades
          retention-days: 7

  # The stages that are too slow for every push, and Haywire on a current host as an ordinary user.
  tests:
    runs-on: ubuntu-24.04
    timeout-minutes: 115
    strategy:
      fail-fast: false
      matrix:
        command: [npm test -- nightly, npm run hosts]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: ${{ matrix.command }}
        timeout-minutes: 100
        run: sudo env "PATH=$PATH" CI=true timeout --signal=INT 90m ${{ matrix.command }}
      - name: Make the runs readable
        if: ${{ failure() }}
        run: if [ -d runs ]; then sudo chown -R "$USER" runs; fi
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: tests-${{ strategy.job-index }}
          path: runs
          if-no-files-found: ignore
          retention-days: 7

  # The runner against model clusters, with new seeds each night. The log has the seed of each wrong verdict.
  model:
    runs-on: ubuntu-24.04
    timeout-minutes: 115
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Seeded runs
        timeout-minutes: 100
        run: timeout --signal=INT 90m npm run model -- --runs 2000 --from "$((GITHUB_RUN_NUMBER * 2000))" --jobs "$(nproc)"

  # etcd and Patroni on a real Kubernetes in containers.
  kubernetes:
    runs-on: ubuntu-24.04
    timeout-minutes: 115
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
      - name: Contracts and scenarios
        timeout-minutes: 100
        run: timeout --signal=INT 90m npm run kubernetes
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: kubernetes
          path: runs
          if-no-files-found: ignore
          retention-days: 7

  # Each preset gives the true verdict on its software's default settings.
  presets:
    runs-on: ubuntu-24.04
    timeout-minutes: 145
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
      - name: The contract of the presets
        timeout-minutes: 130
        run: timeout --signal=INT 120m npm run presets
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: presets
          path: runs
          if-no-files-found: ignore
          retention-days: 7

  # Clusters that Haywire has no code for fail as it is known of them, and pass with the better setting.
  known-failures:
    runs-on: ubuntu-24.04
    timeout-minutes: 185
    strategy:
      fail-fast: false
      matrix:
        clusters: [keepalived keepalived-two-vips, redis rabbitmq, patroni postgres, etcd galera nats, pacemaker, drbd]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Known failures
        timeout-minutes: 170
        run: timeout --signal=INT 160m npm run known-failures -- ${{ matrix.clusters }}
      - name: Keep the runs
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: known-failures-${{ strategy.job-index }}
          path: runs
          retention-days: 7

  # Nodes with their own kernels.
  virtual-machines:
    runs-on: ubuntu-24.04
    timeout-minutes: 190
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Power-off and kernel crash
        timeout-minutes: 70
        run: timeout --signal=INT 60m npm run demo:vm -- --out runs/demo
      - name: Contracts of the faults
        if: ${{ !cancelled() }}
        timeout-minutes: 100
        run: timeout --signal=INT 90m npm run contracts -- machines
      - name: Summary
        if: ${{ !cancelled() }}
        run: cat runs/demo/summary.md >> "$GITHUB_STEP_SUMMARY"
      - name: Keep the runs
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: virtual-machines
          path: runs/demo
          retention-days: 7

  # The machines are reached as a real lab is: by SSH and libvirt.
  scenarios-on-virtual-machines:
    runs-on: ubuntu-24.04
    timeout-minutes: 340
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Set up
        run: npm run setup -- drbd
      - name: Every scenario that applies, by a lab's target file
        timeout-minutes: 300
        run: |
          npx haywire lab up drbd --vm
          trap 'npx haywire lab down drbd' EXIT
          timeout --signal=INT 260m npx haywire run any --target target-drbd.yaml --yes drbd --rerun 2 --out runs/lab
      - name: Summary
        if: ${{ !cancelled() }}
        run: cat runs/lab/summary.md >> "$GITHUB_STEP_SUMMARY"
      - name: Keep the run
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: scenarios-on-virtual-machines
          path: runs/lab
          retention-days: 7

  defects:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        system: [ssm, zstack, expressway]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Set up
        run: npm run setup -- ${{ matrix.system }}-twin
      - name: Every planted defect
        timeout-minutes: 170
        run: timeout --signal=INT 160m npx haywire test-checks --system ${{ matrix.system }} --all --skip-clean --rerun 4 --out runs/defects
      - name: Keep what was detected
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: defects-${{ matrix.system }}
          path: |
            runs/defects/detect.json
            runs/defects/**/report.html
            runs/defects/**/junit.xml
          retention-days: 7

  explore:
    runs-on: ubuntu-24.04
    timeout-minutes: 130
    strategy:
      fail-fast: false
      matrix:
        system: [ssm, zstack, expressway]
        machine: [1, 2]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - name: Set up
        run: npm run setup -- ${{ matrix.system }}-twin
      # What is found fails the next job, where it is new.
      - name: Failures that nobody thought of
        timeout-minutes: 85
        run: timeout --signal=INT 75m npx haywire explore ${{ matrix.system }} --for 1h --build "${GITHUB_SHA::7}" --out runs/explored || [ $? -eq 1 ]
      - name: Keep what was found
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: explored-${{ matrix.system }}-${{ matrix.machine }}
          path: |
            runs/explored/explore.json
            runs/explored/*.ts
          retention-days: 30
      - name: Keep the runs that did not pass
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: runs-explored-${{ matrix.system }}-${{ matrix.machine }}
          path: runs/explored/*/
          if-no-files-found: ignore
          retention-days: 7

  news:
    needs: explore
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v7
        with:
          pattern: explored-*
          path: tonight
      - name: The nights before
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p nights
          for id in $(gh run list --workflow nightly.yml --branch "$GITHUB_REF_NAME" --status completed --limit 30 --json databaseId --jq '.[].databaseId'); do
            gh run download "$id" --pattern 'explored-*' --dir "nights/$id" || echo "night $id kept no explorations"
          done
      - name: What is new
        run: |
          code=0
          npx haywire explore report tonight --earlier nights --expected 6 > news.txt || code=$?
          {
            echo '## Failures that nobody thought of'
            echo '```'
            cat news.txt
            echo '```'
            echo 'To run them where you are, fetch their files first. The reports are in `runs-explored-…` of this run.'
            echo '```'
            echo "gh run download $GITHUB_RUN_ID --pattern 'explored-*' --dir tonight"
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
          exit "$code"
