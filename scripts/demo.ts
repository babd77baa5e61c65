// `npm run demo`: sets everything up, runs a test plan on the SSM twin, writes the reports, and offers the replay.
// A machine that cannot run the twin gets the simulator, and one that cannot run that either gets a recording.
import { typedValue } from '../app/cli/typed-value.ts'
import { exitCodes } from '../app/exit.ts'
import { commandLine } from '../app/run/rerun-command.ts'
import { whyNoBrowser, whyNoContainers } from './container-engine.ts'
import { unpackLabelledRecording } from './demo/recording.ts'
import { startSimulator } from './demo/simulator.ts'
import { runArguments } from './run-arguments.ts'
import { quiet, say, script, shown } from './stages.ts'
import { buildImages, codeOf, fixMachine, haywire, run, setUp } from './steps.ts'

type Ending = { code: number; next?: string }

const twin = 'ssm-twin'
const plan = 'examples/plans/demo.yaml'
/** The simulator has no power to switch and no network to cut. */
const scenario = 'ssm/failover-and-failback'
const typed = process.argv.slice(2)

await script(async () => {
  if (typed.some(word => /^--target\b/.test(word))) return asAsked([], await setUp(twin))
  const noContainers = await whyNoContainers()
  const noBrowser = await whyNoBrowser()
  if (noContainers === undefined && noBrowser === undefined) {
    // The engine runs, so it can build while the other packages are installed.
    const [unfixed, unbuilt] = await Promise.all([fixMachine(twin), buildImages(twin)])
    return asAsked(['--target', twin], unfixed || unbuilt)
  }
  say('\nThe SSM twin needs containers and a browser, and cannot run on this machine:')
  for (const why of [noContainers, noBrowser]) if (why !== undefined) say(`  ${why}`)
  say('The demo uses the SSM simulator instead: two Node processes that imitate the product.')
  if (noBrowser !== undefined) say('Without a browser, its web UI is not checked.')
  return onSimulator({ browser: noBrowser === undefined })
})

/** `unfit`: the exit code of the setup */
async function asAsked(target: string[], unfit: number): Promise<Ending> {
  return unfit ? { code: unfit } : withReport(codeOf(await run(`the test plan ${plan}`, [plan, ...target])))
}

async function onSimulator(options: { browser: boolean }): Promise<Ending> {
  await using simulator = await startSimulator(options)
  if ('interrupted' in simulator) return { code: exitCodes.interrupted }
  if ('error' in simulator) return await offerRecording(simulator.error)
  const ran = await shown('failover and failback on the simulator')`${simulator.run} ${runArguments([scenario], typed)}`
  return await withReport(codeOf(ran))
}

async function withReport(verdict: number): Promise<Ending> {
  // Nothing ran, so the folder could hold only an earlier run.
  if (verdict === exitCodes.usage || verdict === exitCodes.unfit) return { code: verdict }
  const out = typedValue(typed, 'out')
  const folder = out === undefined ? [] : [out]
  const replay = commandLine(['npx', 'haywire', 'dashboard', ...folder])
  const report = codeOf(await shown('acceptance report')`${haywire} acceptance-report ${folder}`)
  // Without an acceptance report there is no run to replay. The demo must end by itself, so it starts no server.
  const next = report === 0 ? `To watch this run again in your browser, run:\n\n  ${replay}` : undefined
  return { code: verdict || report, next }
}

/** Nothing was tested, so the demo does not exit 0. */
async function offerRecording(why: string): Promise<Ending> {
  say(`The simulator cannot run either: ${why}`)
  // Outside runs/, so that no summary or acceptance report of that folder counts it.
  const folder = unpackLabelledRecording('recordings')
  const { ok } = await quiet('report of a recorded run')`${haywire} report ${folder}`
  const next = [
    'Nothing was tested on this machine. You can look at a recording: a Patroni failover that ran on another one.\n',
    ...(ok ? [`  report  ${folder}/report.html`] : []),
    `  replay  npx haywire dashboard ${folder}`,
  ]
  return { code: exitCodes.unfit, next: next.join('\n') }
}
