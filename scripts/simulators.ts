// `npm run simulators`: runs Haywire against independent simulators built only from the vendors' public documentation.
// A healthy simulator must pass, and a broken one must fail the expected check.
// `npm run simulators -- ssm-loopback` tests the demo's simulator, without root or a browser.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { startSimulator } from './demo/simulator.ts'
import { runArguments } from './run-arguments.ts'
import { interrupted, say, script, shown } from './stages.ts'
import { haywire } from './steps.ts'
import { checksFailedIn, countOne, countScenarios, sum, type Counts } from './summary.ts'
import { displayId } from '../harness/history/stored-ids.ts'

/** The runs for one system. The keys of `broken` are arguments for `start --broken`. */
interface Tries {
  healthy: string[]
  broken: Record<string, { scenario: string; check: string }>
}

const folder = 'test/stand-ins'

async function tryAll(systems: string[]): Promise<Counts> {
  const tries = JSON.parse(readFileSync(join(folder, 'tries.json'), 'utf8')) as Record<string, Tries>
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 }
  for (const [system, { healthy, broken }] of Object.entries(tries)) {
    if (systems.length > 0 && !systems.includes(system)) continue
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

type Ran = { stdout: string; exitCode: number | null }

function runOn(system: string, scenarios: string[], broken?: string): Promise<Ran> {
  const how = broken === undefined ? [] : ['--broken', broken]
  const stage = [`${system} simulator`, ...how].join(' ')
  if (system === 'ssm-loopback') return runOnLoopback(stage, scenarios, broken)
  const run = [...haywire, 'run', ...scenarios, '--json'].join(' ')
  const own = `${run} --target "$LAB/target.yaml" --yes "$(sed -n 's/^name: //p' "$LAB/target.yaml")"`
  return shown(stage, { stdout: 'pipe', group: true })`${folder}/lab run ${folder}/${system}/start ${how} sh -c ${own}`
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
  const counts = await tryAll(process.argv.slice(2))
  return { code: Math.min(counts.failed, 1), counts }
})
