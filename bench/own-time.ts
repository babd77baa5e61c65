// Measures Haywire's overhead in a run: starting, judging and writing reports, without any waiting for the cluster.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { readHistory, type HistoryEvent } from '../harness/history/history.ts'
import { chooseScenarios } from '../app/catalogue/catalogue.ts'
import type { Interrupts } from '../app/run/interrupts.ts'
import { runOn } from '../app/run/run-on.ts'
import { openTwin } from '../app/targets/open-target.ts'
import { openScreen } from '../reports/terminal/screen.ts'
import type { Figure } from './figure.ts'

const scenario = 'ssm/failover-and-failback'

/** Returns no figure if the scenario could not start, which can happen on an overloaded host. */
export async function ownTime(interrupts: Interrupts, say: (line: string) => void): Promise<Figure[]> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-bench-'))
  try {
    const scenarios = await chooseScenarios([scenario], 'ssm')
    const { result, runDir, removed } = await runOn({
      target: openTwin('ssm', scenarios),
      scenarios,
      defects: [],
      without: [],
      out: join(folder, 'run'),
      allureReport: true,
      interrupts,
      screen: openScreen({ write: () => undefined }),
    })
    const runMs = Date.now() - Date.parse(result.startedAt)
    await removed
    if (result.verdict === 'unfit') {
      say(`Haywire's own time is not measured: ${result.scenarios[0]?.why}`)
      return []
    }
    return [
      {
        name: "run of one scenario: Haywire's own time",
        samplesMs: [runMs - waitedMs(readHistory(join(runDir, 'history.jsonl')))],
        shown: 1,
        primitive: { name: 'the whole run', samplesMs: [runMs] },
      },
    ]
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The time from each scenario's first steady-state check to its end, including the final log collection. */
function waitedMs(history: HistoryEvent[]): number {
  const frames = history.filter(event => event.type === 'scenario')
  return frames.reduce((sum, { phase, t, steadyMs = 0 }) => sum + (phase === 'end' ? t : steadyMs - t), 0)
}
