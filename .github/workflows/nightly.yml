# Every night: each stage of `npm run qualify` in a job of its own, and searches with new seeds. The results are kept,
# so that the nights can be compared.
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
  stages:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: List the stages
        id: list
        run: |
          names=$(npm run --silent qualify -- --list)
          echo "names=$names" >> "$GITHUB_OUTPUT"

  qualify:
    name: ${{ matrix.stage }}
    needs: stages
    runs-on: ubuntu-24.04
    # A job that is late is cancelled, and keeps nothing.
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    env:
      # Only a stage that is a whole suite has this folder.
      SUITE: runs/qualify/${{ matrix.stage }}/suite/run
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: mamba-org/setup-micromamba@v3
      # Some stages need root.
      - name: Install the prerequisites
        timeout-minutes: 10
        run: sudo env "PATH=$PATH" npm run doctor -- --fix --target ssm-twin
      - name: Run the stage
        timeout-minutes: 335
        run: sudo env "PATH=$PATH" CI=true "GITHUB_SHA=$GITHUB_SHA" timeout --signal=INT 325m npm run qualify -- ${{ matrix.stage }} --budget 5h
      - name: Make the files readable
        id: files
        if: ${{ !cancelled() }}
        run: |
          sudo chown -R "$USER" .
          if [ -f "$SUITE/run.json" ]; then echo suite=true >> "$GITHUB_OUTPUT"; fi
      - name: Download the results of earlier nights
        if: ${{ !cancelled() && steps.files.outputs.suite }}
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p nights
          for id in $(gh run list --workflow nightly.yml --branch "$GITHUB_REF_NAME" --status completed --limit 30 --json databaseId --jq '.[].databaseId'); do
            gh run download "$id" --name results-${{ matrix.stage }} --dir "nights/$id" || echo "night $id kept no results"
          done
          cp -r "$SUITE" nights/tonight
      - name: Summarize tonight and all nights
        if: ${{ !cancelled() && steps.files.outputs.suite }}
        run: |
          {
            cat "$SUITE/summary.md"
            echo '## ${{ matrix.stage }}: all nights'
            echo '```'
            npx haywire report --summary nights
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
      # A new failure shows at once. One night is too noisy to show that something has become slower.
      - name: Compare with earlier nights
        if: ${{ !cancelled() && steps.files.outputs.suite }}
        run: |
          npx haywire report "$SUITE" --earlier nights
          mkdir lately
          mv nights/tonight lately
          for id in $(find nights -name run.json -printf '%P\n' | cut -d / -f 1 | sort -n | tail -n 2); do mv "nights/$id" lately; done
          if [ -z "$(find nights -name run.json)" ]; then exit 0; fi
          {
            echo '## ${{ matrix.stage }}: the last three nights against the earlier ones'
            echo '```'
            npx haywire report --compare nights lately
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
      - name: Upload the report
        if: ${{ !cancelled() && steps.files.outputs.suite }}
        uses: actions/upload-artifact@v7
        with:
          name: report-${{ matrix.stage }}
          path: ${{ env.SUITE }}/report.html
          retention-days: 7
      # These are only some kilobytes, because every later night downloads them.
      - name: Upload the results
        if: ${{ !cancelled() && steps.files.outputs.suite }}
        uses: actions/upload-artifact@v7
        with:
          name: results-${{ matrix.stage }}
          path: |
            ${{ env.SUITE }}/run.json
            ${{ env.SUITE }}/conclusion.json
            ${{ env.SUITE }}/junit.xml
          retention-days: 30
      - name: Upload the runs of a failed stage
        if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: runs-${{ matrix.stage }}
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
          node-version: 26
          cache: npm
      - name: Run 2,000 new seeds
        timeout-minutes: 100
        run: timeout --signal=INT 90m npm run model -- --runs 2000 --from "$((GITHUB_RUN_NUMBER * 2000))" --jobs "$(nproc)"

  # The machines are reached as a real lab is: by SSH and libvirt.
  scenarios-on-virtual-machines:
    runs-on: ubuntu-24.04
    timeout-minutes: 340
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Set up
        run: npm run setup -- drbd
      - name: Run every scenario that applies
        timeout-minutes: 300
        run: |
          npx haywire lab up drbd --vm
          trap 'npx haywire lab down drbd' EXIT
          timeout --signal=INT 260m npx haywire run any --target target-drbd.yaml --yes drbd --rerun 2 --out runs/lab
      - name: Summarize the run
        if: ${{ !cancelled() }}
        run: cat runs/lab/summary.md >> "$GITHUB_STEP_SUMMARY"
      - name: Upload the run
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: scenarios-on-virtual-machines
          path: runs/lab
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
          node-version: 26
          cache: npm
      - name: Set up
        run: npm run setup -- ${{ matrix.system }}-twin
      # A failure that is new fails the next job.
      - name: Explore random sequences of faults
        timeout-minutes: 85
        run: timeout --signal=INT 75m npx haywire explore ${{ matrix.system }} --for 1h --build "${GITHUB_SHA::7}" --out runs/explored || [ $? -eq 1 ]
      - name: Upload the failures found
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: explored-${{ matrix.system }}-${{ matrix.machine }}
          path: |
            runs/explored/explore.json
            runs/explored/*.ts
          retention-days: 30
      - name: Upload the runs that did not pass
        if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: runs-explored-${{ matrix.system }}-${{ matrix.machine }}
          path: runs/explored/*/
          if-no-files-found: ignore
          retention-days: 7

  new-failures:
    needs: explore
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v7
        with:
          pattern: explored-*
          path: tonight
      - name: Download the explorations of earlier nights
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p nights
          for id in $(gh run list --workflow nightly.yml --branch "$GITHUB_REF_NAME" --status completed --limit 30 --json databaseId --jq '.[].databaseId'); do
            gh run download "$id" --pattern 'explored-*' --dir "nights/$id" || echo "night $id kept no explorations"
          done
      - name: List the new failures
        run: |
          code=0
          npx haywire explore report tonight --earlier nights --expected 6 > news.txt || code=$?
          {
            echo '## Failures found by exploring'
            echo '```'
            cat news.txt
            echo '```'
            echo 'To run them where you are, fetch their files first. The reports are in `runs-explored-…` of this run.'
            echo '```'
            echo "gh run download $GITHUB_RUN_ID --pattern 'explored-*' --dir tonight"
            echo '```'
          } >> "$GITHUB_STEP_SUMMARY"
          exit "$code"
