// `npm run crash-test -- --times 100`: kills parts of Haywire, fills its disk, hangs its SSH or cancels its job.
// Nothing may be left behind, a run that lost its probes must not pass, and the next clean run must pass.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { $ } from 'zx/core'
import { chooseScenarios } from '../app/catalogue/catalogue.ts'
import { exitCodes } from '../app/exit.ts'
import { projectRoot } from '../app/project.ts'
import { listenForInterrupts } from '../app/run/interrupts.ts'
import { handSignalsOn } from '../bootstrap/child.mjs'
import { openEngine } from '../harness/engine/open.ts'
import { commandOf, processesOf } from './run-processes.ts'
import { faultsInForce, strikeAt, trialAt, type Trial } from './trials.ts'
import { troubles, type Run, type Trouble } from './troubles.ts'
import { saySeconds } from '../harness/time/duration.ts'
import { originalsOf } from '../app/targets/redaction.ts'
import { identityOf } from '../harness/host/process-identity.ts'
import { sharedContextPath } from '../harness/run-context.ts'

const { values } = parseArgs({
  options: {
    times: { type: 'string' },
    only: { type: 'string' },
    seed: { type: 'string', default: String(Date.now() % 100_000) },
    every: { type: 'string', default: '5' },
  },
})
const known = Object.keys(troubles)
const chosen = values.only?.split(',') ?? known
if (chosen.some(name => !known.includes(name))) throw new Error(`--only takes some of ${known.join(',')}`)
/** By default, each trouble strikes during a fault, and two also while a run starts. */
const usualTimes = chosen.length + 2
const [times, seed, cleanEvery] = [Number(values.times ?? usualTimes), Number(values.seed), Number(values.every)]

/** The size of the run's disk: about ten times what a run needs. */
const diskMiB = 512
/** How long the command may take to exit, and the guardian to heal, after something was killed. */
const endsWithinMs = 360_000

const { interrupted } = listenForInterrupts()
const random = mulberry32(seed)
const scratch = mkdtempSync(join(tmpdir(), 'haywire-crash-test-'))
const scenarios = (await chooseScenarios([], 'ssm'))
  .filter(({ destroys, long }) => !destroys && !long)
  .map(({ id }) => id)
const wrong: string[] = []
say(`crash test: ${times} trials, seed ${seed}`)
for (let trial = 1; trial <= times; trial += 1) {
  const scenario = pick(scenarios)
  const plan = trialAt(trial - 1, random, chosen)
  const what = `trial ${trial}: ${plan.trouble}, ${saySeconds(plan.afterMs, 1)} after ${plan.since} of ${scenario}`
  const faults = await runTrial(trial, scenario, plan).catch((error: unknown) => [String(error)])
  if (interrupted.aborted) break
  say(`${what}: ${faults.length === 0 ? 'no leftovers' : faults.join('; ')}`)
  wrong.push(...faults.map(fault => `${what}: ${fault}`))
  if (trial % cleanEvery !== 0 && trial !== times) continue
  const clean = start(
    'ssm/power-loss-of-the-standby',
    { folder: join(scratch, `clean-${trial}`), log: `clean-${trial}` },
    ['--rerun', '4'],
  )
  const code = await clean.ended
  if (interrupted.aborted) break
  say(`clean run after ${trial}: exit ${code}`)
  if (code !== 0) wrong.push(`the clean run after trial ${trial} exited with ${code}: ${clean.log}`)
}
if (wrong.length > 0) say(`${wrong.length} failed:\n  ${wrong.join('\n  ')}\nlogs and runs: ${scratch}`)
else {
  say(interrupted.aborted ? 'interrupted' : `${times} of ${times} left nothing behind`)
  rmSync(scratch, { recursive: true })
}
process.exitCode = interrupted.aborted ? exitCodes.interrupted : Math.min(wrong.length, 1)

async function runTrial(trial: number, scenario: string, plan: Trial): Promise<string[]> {
  const disk = join(scratch, `disk-${trial}`)
  mkdirSync(disk)
  // A small tmpfs is quick to fill.
  await $`mount -t tmpfs -o size=${diskMiB}m haywire-crash-test ${disk}`
  try {
    const faults = await struck(start(scenario, { folder: join(disk, 'run'), log: `trial-${trial}` }), trial, plan)
    if (faults.length > 0) cpSync(disk, join(scratch, `trial-${trial}`), { recursive: true })
    return faults
  } finally {
    await $`umount ${disk}`
  }
}

async function struck(run: Run, trial: number, plan: Trial): Promise<string[]> {
  const trouble = troubles[plan.trouble] as Trouble
  const before = new Set(readdirSync(tmpdir()))
  const hit = await strikeAt(plan, run, () => trouble.strike(run, pick))
  const code = await Promise.race([run.ended, pause(endsWithinMs, undefined, { ref: false }).then(() => undefined)])
  const faults: string[] = []
  if (code === undefined) faults.push('the command never exited')
  say(`  ${hit ?? 'nothing to hit'}; the command exited with ${code}`)
  if (hit === undefined) faults.push('nothing was hit, so the trial proves nothing')
  else if (code === 0 && !trouble.mayPass) faults.push('the run passed although it was disrupted')
  if (code === exitCodes.failed) faults.push('the run blamed the cluster for a fault in Haywire')
  if (trouble.interrupts && plan.since === 'the first fault' && code !== null) {
    if (code !== exitCodes.interrupted) faults.push(`expected exit ${exitCodes.interrupted}, got ${code}`)
    for (const report of ['run.json', 'junit.xml', 'report.html'])
      if (!existsSync(join(run.folder, report))) faults.push(`${report} was not written`)
  }
  // Give the guardian time to heal.
  for (const limit = Date.now() + endsWithinMs; processesOf(run.context).length > 0 && Date.now() < limit;)
    await pause(200)
  faults.push(...processesOf(run.context).map(pid => `process ${pid} is left: ${commandOf(pid)}`))
  // `haywire heal` would hide these, because it removes the twin.
  if (!trouble.needsHeal) faults.push(...faultsInForce(run).map(kind => `${kind} was not healed`))
  // Free the space, as a user would after a disk-full error.
  rmSync(join(run.folder, '..', 'full'), { force: true })
  const heal = start('heal', { folder: '', log: `heal-${trial}` })
  const healed = await heal.ended
  if (healed !== 0) faults.push(`heal exited with ${healed}: ${readFileSync(heal.log, 'utf8').trim()}`)
  // Look up the engine again: it may have died while its containers survived.
  const engine = await openEngine(() => undefined)
  faults.push(
    ...[...(await engine.containers({})), ...(await engine.networks({}))].map(({ name }) => `${name} is left`),
  )
  return [
    ...faults,
    ...readdirSync(tmpdir())
      .filter(name => !before.has(name) && /browser|chromium|playwright/i.test(name))
      .map(name => `${join(tmpdir(), name)} is left`),
  ]
}

function start(scenario: string, { folder, log: name }: { folder: string; log: string }, more: string[] = []): Run {
  const path = join(scratch, `${name}.log`)
  const args = scenario === 'heal' ? ['heal'] : ['run', scenario, '--out', folder, ...more]
  const child = spawn(process.execPath, [join(projectRoot, 'app/cli/main.ts'), ...args], {
    cwd: projectRoot,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  const harness = identityOf(child.pid ?? 0)
  if (!harness) throw new Error('Haywire could not be started')
  const originals = originalsOf({ contextPath: sharedContextPath({ runDir: folder }), harness })
  const outputs = [child.stdout, child.stderr]
  for (const output of outputs) output.on('data', (text: Buffer) => appendFileSync(path, text))
  if (scenario !== 'heal') handSignalsOn(child)
  return {
    pid: child.pid ?? 0,
    folder,
    log: path,
    context: join(originals, 'context.json'),
    journal: join(originals, 'journal.jsonl'),
    isOver: () =>
      interrupted.aborted || (child.exitCode ?? child.signalCode) !== null || existsSync(join(folder, 'run.json')),
    closeOutput: () => outputs.forEach(output => output.destroy()),
    ended: once(child, 'close').then(([code]) => code as number | null),
  }
}

function pick<T>(from: T[]): T {
  return from[Math.floor(random() * from.length)] as T
}

/** Tommy Ettinger's generator: small, and the same numbers from the same seed everywhere. */
function mulberry32(from: number): () => number {
  let state = from
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), state | 1)
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61)
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296
  }
}

function say(line: string): void {
  process.stderr.write(`${line}\n`)
}
