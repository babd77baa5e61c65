// Starts and removes twins (test clusters in containers), by the names that `--target` takes.
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { allTwins } from '../../containers/index.ts'
import { describedTarget, downTwin, ensureTwinImage, upTwin } from '../../containers/twin-up.ts'
import { DidNotForm, firstVariant, shortName, type Twin } from '../../containers/twin.ts'
import { libvirtDriver, sharedFolder } from '../../containers/vm/hypervisor.ts'
import type { Power } from '../../harness/access.ts'
import { enginePower } from '../../harness/access/power/engine.ts'
import { openPower } from '../../harness/access/power/index.ts'
import { labels, type Engine } from '../../harness/engine/engine.ts'
import { dockerContainers } from '../../harness/engine/power.ts'
import { findEngine, openEngine } from '../../harness/engine/open.ts'
import { joinEngine } from '../../harness/engine/share.ts'
import { EngineUnfit } from '../../harness/engine/unfit.ts'
import { identityOf, isAlive } from '../../harness/host/process-identity.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { stateDir } from '../../harness/host/state.ts'
import type { Target } from '../../harness/target/target.ts'
import { hasScript, withDefectiveClients, type Defect } from '../catalogue/defect.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { forgetRun } from './redaction.ts'
import { clusterIn } from './cluster-folder.ts'
import { withProvenDisks } from './data-disks.ts'
import { exampleClusters } from './example-clusters.ts'
import { dropDeadHold } from './lock.ts'
import { requireVmHost } from './vm-host.ts'
import { displayId, displayIds } from '../../harness/history/stored-ids.ts'

interface TwinUpOptions {
  defects: Defect[]
  say(text: string): void
  signal: AbortSignal
  /** the lab's name; by default a new one, so that several twins can run at once */
  name?: string
  /** keep the twin after this process exits */
  keep?: boolean
  /** the variant; by default the first */
  demonstration?: string | undefined
  /** the capabilities that select its extras (default: none) and its power driver */
  wanted?: readonly string[]
}

interface UpTwin {
  target: Target
  down(): Promise<void>
}

export interface TwinKind extends Pick<Twin, 'name' | 'system' | 'extras' | 'uses' | 'describe'> {
  /** the names of its variants, the default first */
  demonstrations: readonly string[]
  /** whether its nodes are virtual machines */
  inVms: boolean
  /** its power drivers, the default first */
  powers: readonly string[]
  /**
   * What is known before the twin is up; it gets its addresses when it starts. Throws ExitError 2 if the twin has no
   * such variant.
   */
  described(variant?: string): Target
  up(options: TwinUpOptions): Promise<UpTwin>
  /** Builds its image, unless that exists. */
  prepare(engine: Engine, say: (text: string) => void): Promise<unknown>
}

/** The twins of the three products. */
export const twins: Readonly<Record<string, TwinKind>> = Object.fromEntries(
  allTwins.map(twin => [twin.name, kindOf(twin)]),
)

/** Everything that can be started by name. Other cluster folders are started by path. */
export const startable: readonly string[] = [...Object.keys(twins), ...exampleClusters]

/** Undefined if there is no such twin or cluster folder. Throws ExitError 2 if the folder is invalid. */
export function findTwin(nameOrPath: string, { asVms = false } = {}): TwinKind | undefined {
  const twin = twins[nameOrPath]
  if (twin && asVms)
    throw new ExitError(
      exitCodes.usage,
      `--vm works only with a cluster folder, such as ${exampleClusters.join(', ')}; ${nameOrPath} runs in containers`,
    )
  if (twin) return twin
  const cluster = clusterIn(nameOrPath, { asVms })
  return cluster && kindOf(cluster)
}

/** Throws ExitError 2 if there is none. */
export function knownTwin(nameOrPath: string, options?: { asVms?: boolean }): TwinKind {
  const twin = findTwin(nameOrPath, options)
  if (!twin)
    throw new ExitError(
      exitCodes.usage,
      `there is no twin called ${JSON.stringify(nameOrPath)}, and no cluster folder with a target.yaml; ` +
        `available: ${startable.join(', ')}`,
    )
  return twin
}

/** The twin of a system; throws ExitError 2 if there is none. */
export function twinOf(system: string): TwinKind {
  const found = Object.values(twins).find(twin => twin.system === system)
  if (!found)
    throw new ExitError(
      exitCodes.usage,
      `there is no twin of ${JSON.stringify(displayId('system', system))}; systems with a twin: ${Object.values(twins)
        .map(twin => twin.system)
        .join(', ')}`,
    )
  return found
}

/**
 * The system whose twin is used if no target is named: the one that was asked for, or by default the first. Throws
 * ExitError 2 if several were asked for.
 */
export function systemMeant(asked: string[], option: string): string {
  const [first = allTwins[0]?.system ?? '', ...more] = new Set(asked)
  if (more.length === 0) return first
  throw new ExitError(
    exitCodes.usage,
    `these belong to several systems (${displayIds('system', asked).join(', ')}): ` +
      `run one at a time, or choose with ${option}`,
  )
}

const leftoverAdvice = 'Run `haywire heal` to remove its leftovers; the next run also does that.'

/** Throws ExitError 2 for a name that would lead to another folder, because removing a lab deletes this one. */
export function labDir(name: string): string {
  if (/^\.{0,2}$|\//.test(name))
    throw new ExitError(
      exitCodes.usage,
      `${JSON.stringify(name)} is not the name of a lab. Run \`haywire lab status\` to list the labs.`,
    )
  return join(stateDir(), 'labs', name)
}

/** Random, not a timestamp: two twins may start in the same millisecond. */
function newName(twin: Twin): string {
  return `${shortName(twin)}-${randomBytes(4).toString('hex')}`
}

function kindOf(twin: Twin): TwinKind {
  const { label, system, extras, uses, demonstrations, powers = {}, describe } = twin
  return {
    name: label ?? twin.name,
    system,
    extras,
    uses,
    demonstrations: Object.keys(demonstrations),
    inVms: twin.guests !== undefined,
    powers: twin.guests ? ['libvirt'] : [...Object.keys(powers), 'engine'],
    describe,
    described: name => ({ ...describedTarget(twin, variantOf(twin, name)), ...(label && { name: label }) }),
    up: options => up(twin, options),
    prepare: (engine, say) => ensureTwinImage(engine, twin, say),
  }
}

function variantOf(twin: Twin, name = firstVariant(twin)): string {
  if (name in twin.demonstrations) return name
  throw new ExitError(
    exitCodes.usage,
    `there is no variant ${JSON.stringify(name)}; available: ${Object.keys(twin.demonstrations).join(', ')}`,
  )
}

async function up(
  twin: Twin,
  { defects, say, signal, name = newName(twin), keep = false, demonstration, wanted = [] }: TwinUpOptions,
): Promise<UpTwin> {
  if (twin.guests) requireVmHost()
  const engine = await openEngine(say)
  joinEngine()
  for (const lab of await abandonedLabs())
    say(`removed the leftovers of an earlier run: ${(await removeLab(lab, { say })).join(', ')}`)
  const image = await ensureTwinImage(engine, twin, say)
  const options = {
    name,
    dir: labDir(name),
    image,
    defects: defects.filter(hasScript),
    demonstration: variantOf(twin, demonstration),
    wanted: new Set([...wanted, ...(twin.alwaysWanted ?? [])]),
    ...(keep ? {} : { owner: identityOf(process.pid) }),
    say,
    signal,
  }
  const started = performance.now()
  try {
    const target = await withProvenDisks(await upTwin(engine, twin, options), say)
    const took = ((performance.now() - started) / 1000).toFixed(1)
    say(`the test cluster ${name} is up after ${took} s`)
    return { target: withDefectiveClients(target, defects), down: () => down(engine, options) }
  } catch (error) {
    if (error instanceof DidNotForm) throw new ExitError(exitCodes.unfit, error.message, { cause: error })
    if (await isGone(engine, error)) {
      throw new ExitError(
        exitCodes.unfit,
        `the container engine at ${engine.socket} stopped while the twin ${name} was starting. ${leftoverAdvice}`,
        { cause: error },
      )
    }
    // The engine itself refused: no disk space, no memory, or a capability that this machine lacks.
    if (typeof (error as { statusCode?: unknown }).statusCode === 'number')
      throw new ExitError(
        exitCodes.unfit,
        `the container engine at ${engine.socket} could not create the twin ${name}: ${(error as Error).message}`,
        { cause: error },
      )
    throw error
  }
}

/** Throws ExitError 5 if the engine has stopped. */
async function down(engine: Engine, options: Parameters<typeof downTwin>[1]): Promise<void> {
  try {
    await downTwin(engine, options)
    forgetRuns(options.name)
  } catch (error) {
    if (!(await isGone(engine, error))) throw error
    throw new ExitError(
      exitCodes.unhealed,
      `the container engine at ${engine.socket} stopped before the twin ${options.name} was removed. ${leftoverAdvice}`,
      { cause: error },
    )
  }
}

/** Whether the error means that the engine has stopped, rather than that it refused a request. */
async function isGone(engine: Engine, error: unknown): Promise<boolean> {
  return (
    ['ECONNREFUSED', 'ECONNRESET', 'EPIPE', 'ENOENT'].includes(String((error as NodeJS.ErrnoException).code)) &&
    engine.containers({}).then(
      () => false,
      () => true,
    )
  )
}

/** Faults that this process could not heal are gone with the twin. */
function forgetRuns(lab: string): void {
  for (const run of registeredRuns()) if (run.target === lab && run.harness.pid === process.pid) forgetRun(run)
}

/** Switches the mains power of a lab's node, including its BMC. Throws ExitError 2 if there is no such node. */
export async function powerOf(lab: string, node: string): Promise<Pick<Power, 'status' | 'on' | 'off'>> {
  const engine = await findEngine()
  const machines = (await engine?.containers({ [labels.lab]: lab })) ?? []
  if (!engine || !machines.some(({ name }) => name === `${lab}-${node}`))
    throw new ExitError(
      exitCodes.usage,
      machines.length === 0
        ? `no lab is called ${lab}; \`haywire lab status\` lists the labs`
        : `the lab ${lab} has no node ${node}; ` +
            `its nodes: ${machines.map(({ name }) => name.slice(lab.length + 1)).join(', ')}`,
    )
  const fed = machines.filter(({ labels: { [labels.mains]: mains } }) => mains === node).map(({ name }) => name)
  const ofContainer = (name: string): Power => enginePower(dockerContainers(engine.socket), name)
  return together([vmPowerOf(lab, node) ?? ofContainer(`${lab}-${node}`), ...fed.map(ofContainer)])
}

/** Undefined if the node is not a virtual machine. */
function vmPowerOf(name: string, node: string): Power | undefined {
  const lab = { name, dir: labDir(name) }
  return existsSync(sharedFolder(lab, node)) ? openPower(libvirtDriver(lab, [node]), node) : undefined
}

/** Switches all machines together. The status is that of the first. */
function together(machines: Power[]): Pick<Power, 'status' | 'on' | 'off'> {
  const all = (to: 'on' | 'off') => async (signal: AbortSignal) => {
    await Promise.all(machines.map(machine => machine[to](signal)))
  }
  return { status: async signal => (await machines[0]?.status(signal)) ?? 'off', on: all('on'), off: all('off') }
}

/** Removes a lab's containers, networks and keys. Returns what was removed. */
export async function removeLab(
  name: string,
  { say, asked = false }: { say(text: string): void; asked?: boolean },
): Promise<string[]> {
  const dir = labDir(name)
  const engine = await findEngine()
  dropDeadHold(name)
  return engine ? downTwin(engine, { name, dir, say, asked }) : []
}

/**
 * The labs whose process exited without removing them, except those that still have faults to heal.
 */
export async function abandonedLabs(): Promise<string[]> {
  // Without a usable container engine there are no twins.
  const engine = await findEngine().catch((error: unknown) => {
    if (error instanceof EngineUnfit) return undefined
    throw error
  })
  if (!engine) return []
  const unhealed = registeredRuns().map(({ target }) => target)
  const parts = [...(await engine.containers({})), ...(await engine.networks({})), ...(await engine.volumes({}))]
  const abandoned = parts.filter(part => {
    const [pid, startTime = ''] = (part.labels[labels.process] ?? '').split(' ')
    return pid && !isAlive({ pid: Number(pid), startTime })
  })
  return [...new Set(abandoned.flatMap(part => part.labels[labels.lab] ?? []))].filter(lab => !unhealed.includes(lab))
}

/** The existing labs, and whether their containers are running. A hypervisor counts only if its guest runs. */
export async function labsUp(): Promise<{ name: string; containers: { name: string; running: boolean }[] }[]> {
  const containers = (await (await findEngine())?.containers({})) ?? []
  const byLab = Map.groupBy(
    containers.filter(container => container.labels[labels.lab] !== undefined),
    container => container.labels[labels.lab] ?? '',
  )
  const { signal } = new AbortController()
  const stateOf = async (lab: string, { name, running }: { name: string; running: boolean }) => {
    const guest = vmPowerOf(lab, name.slice(lab.length + 1))
    // The libvirt of a lab that is starting, or whose start was killed, may not know its domain yet.
    return { name, running: running && (!guest || (await guest.status(signal).catch(() => 'off')) === 'on') }
  }
  return Promise.all(
    [...byLab].map(async ([name, members]) => ({
      name,
      containers: await Promise.all(members.map(member => stateOf(name, member))),
    })),
  )
}
