// `npm run simulators`: runs Haywire against independent simulators built only from the vendors' public documentation.
// A healthy simulator must pass, and a broken one must fail the expected check.
// `npm run simulators -- ssm-loopback` tests the demo's simulator, without root or a browser.
// `npm run simulators -- --reworded 200` runs seeded rewordings instead, and `--from 17` begins with that seed.
import { parseArgs } from 'node:util'
import { startSimulator } from './demo/simulator.ts'
import { runArguments } from './run-arguments.ts'
import { readTries, runInLab, stageOf, whyNoLab, type Ran } from './simulators/lab.ts'
import { tryRewordings } from './simulators/rewordings.ts'
import { interrupted, say, script, shown } from './stages.ts'
import { checksFailedIn, countOne, countScenarios, sum, type Counts } from './summary.ts'
import { exitCodes } from '../app/exit.ts'
import { displayId } from '../harness/history/stored-ids.ts'

const loopback = 'ssm-loopback'

async function tryAll(systems: string[]): Promise<Counts> {
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 }
  for (const [system, { healthy, broken }] of Object.entries(readTries())) {
    if (!systems.includes(system)) continue
    const ran = await runOn(system, healthy)
    counts = sum(counts, countScenarios(ran.stdout, ran.exitCode))
    for (const [name, { scenario, check }] of Object.entries(broken)) {
      const { stdout } = await runOn(system, [scenario], name)
      interrupted.throwIfAborted()
      const caught = checksFailedIn(stdout).includes(displayId('check', check))
      if (!caught) process.stderr.write(`${system} --broken ${name}: expected ${check} to fail in ${scenario}\n`)
      counts = sum(counts, countOne(caught))
    }
  }
  return counts
}

function runOn(system: string, scenarios: string[], broken?: string): Promise<Ran> {
  return system === loopback
    ? runOnLoopback(stageOf(system, broken), scenarios, broken)
    : runInLab(system, scenarios, { broken })
}

async function runOnLoopback(stage: string, scenarios: string[], broken: string | undefined): Promise<Ran> {
  await using simulator = await startSimulator({ browser: false, broken })
  if ('run' in simulator)
    return await shown(stage, {
      stdout: 'pipe',
    })`env CHROMIUM=/dev/null ${simulator.run} ${runArguments(scenarios, [])} --json`
  if ('error' in simulator) say(`${stage} did not start: ${simulator.error}`)
  return { stdout: '', exitCode: null }
}

await script(async () => {
  const options = { reworded: { type: 'string' }, from: { type: 'string', default: '1' } } as const
  const { values, positionals } = parseArgs({ options, allowPositionals: true })
  const seeds = Array.from({ length: Number(values.reworded ?? 0) }, (_, index) => Number(values.from) + index)
  if (values.reworded !== undefined && !(seeds.length > 0 && seeds.every(Number.isInteger)))
    throw new Error('--reworded and --from need whole numbers, as in --reworded 200 --from 17')
  const known = Object.keys(readTries())
  const systems = positionals.length > 0 ? positionals : known
  if (!systems.every(system => known.includes(system)))
    return { code: exitCodes.usage, next: `The simulators are: ${known.join(', ')}` }
  const needsLab = seeds.length > 0 || systems.some(system => system !== loopback)
  const unfit = needsLab ? await whyNoLab() : undefined
  if (unfit !== undefined) return { code: exitCodes.unfit, next: `The simulators cannot run here: ${unfit}` }
  const counts = await (values.reworded === undefined ? tryAll(systems) : tryRewordings(readTries(), seeds))
  return { code: Math.min(counts.failed, 1), counts }
})
