// `npm test`: runs the code checks, unit tests and contract tests, then the smoke tests on each twin and on three
// generic clusters.
import { script } from './stages.ts'
import { gravest, type ExitCode } from '../app/exit.ts'
import { twins } from '../app/targets/twins.ts'
import { contractLabs } from './contract-labs.ts'
import {
  buildImages,
  checkCode,
  checkContracts,
  checkFleet,
  checkHistory,
  checkPackage,
  checkUnits,
  codeOf,
  fixMachine,
  installTestPrograms,
  run,
} from './steps.ts'
import { countScenarios, sum, type Counts } from './summary.ts'

const products = Object.keys(twins)
/** A generic cluster, for which Haywire has no product code. */
const example = { target: 'keepalived', asked: 'any/losses-in-a-row' }
/** A compose file whose image has no shell. */
const composed = { target: 'examples/compose/target.yaml', asked: 'any/loss-of-the-holder', yes: 'compose-etcd' }
/** It fences a node that is slow to answer, so nothing runs beside it. */
const fencing = { target: 'pacemaker', asked: 'any/cut-from-the-others' }

/** Chromium drops its requests when a container starts, so these contracts run with nothing beside them. */
const withBrowser = ['expressway']

/** The targets of the first stage with containers. */
const neededFirst = [
  ...new Set(Object.entries(contractLabs).flatMap(([name, twin]) => (withBrowser.includes(name) ? [] : (twin ?? [])))),
  example.target,
]
const neededLater = [
  ...new Set([...Object.values(contractLabs).flatMap(twin => twin ?? []), ...products, fencing.target]),
].filter(target => !neededFirst.includes(target))

await script(async () => {
  // Image builds use one CPU, so the tests run at the same time. Each finishes even if the other fails.
  const machine = installAll()
  const firstImages = buildAfter(machine, neededFirst)
  const laterImages = buildAfter(firstImages, neededLater)
  const works = [checkWithoutContainers(machine), firstImages] as const
  // It is awaited below, but an interrupt may reject it before that.
  laterImages.catch(() => undefined)
  await Promise.allSettled(works)
  const [checked, unfit] = await Promise.all(works)
  if (unfit) return { code: unfit, counts: checked }
  const codes: ExitCode[] = []
  const runOn = async (target: string, ...asked: string[]): Promise<Counts> => {
    const ran = await run(`scenarios on ${target}`, [...asked, '--json', '--target', target], { stdout: 'pipe' })
    codes.push(codeOf(ran) as ExitCode)
    return sum(countScenarios(ran.stdout, ran.exitCode), await checkHistory(target))
  }
  const onComposed = runOn(composed.target, composed.asked, '--yes', composed.yes)
  // The examples' scenarios mostly wait, and so do the contracts. That leaves one CPU for the remaining work.
  const together = [
    onComposed.then(async first => sum(first, await runOn(example.target, example.asked))),
    checkLabs(name => !withBrowser.includes(name)),
    // The package's Vitest example uses the same target, which only one run at a time may lock.
    Promise.all([laterImages, onComposed]).then(checkPackage),
  ]
  await Promise.allSettled(together)
  let counts = sum(checked, ...(await Promise.all(together)))
  const unbuilt = await laterImages
  if (unbuilt) return { code: unbuilt, counts }
  counts = sum(counts, await checkLabs(name => withBrowser.includes(name)), await checkFleet())
  counts = sum(counts, await runOn(fencing.target, fencing.asked))
  for (const twin of products) counts = sum(counts, await runOn(twin, '--short'))
  // Use the scenarios' most severe exit code. Any other failure exits 1.
  return { code: gravest(codes) || Math.min(counts.failed, 1), counts }
})

/** Resolves with 0, or the exit code of what failed. */
async function installAll(): Promise<number> {
  return (await fixMachine()) || installTestPrograms()
}

async function buildAfter(earlier: Promise<number>, targets: string[]): Promise<number> {
  return (await earlier) || buildImages(...targets)
}

/** Installs the test programs first, so that no unit test is skipped for a package that is still being installed. */
async function checkWithoutContainers(machine: Promise<number>): Promise<Counts> {
  const counts = await checkCode()
  return sum(counts, await checkUnits({ installed: (await machine) === 0 }))
}

async function checkLabs(wanted: (name: string) => boolean): Promise<Counts> {
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 }
  for (const [name, twin] of Object.entries(contractLabs))
    if (wanted(name)) counts = sum(counts, await checkContracts(name, twin))
  return counts
}
