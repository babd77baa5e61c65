// Starts a twin and waits until its cluster has formed. A formed cluster is saved as images of its nodes, so that the
// next start is faster.
import { existsSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { stripVTControlCharacters } from 'node:util'
import { ensureBase, type BaseImage } from '../harness/engine/base.ts'
import { labels, type Engine } from '../harness/engine/engine.ts'
import type { InjectedFile } from '../harness/engine/archives.ts'
import { ensureImage, imageOf, type ImagePlan } from '../harness/engine/images.ts'
import { removeFrom } from '../harness/engine/open.ts'
import { dockerContainers } from '../harness/engine/power.ts'
import { weigh } from '../harness/engine/share.ts'
import type { ProcessIdentity } from '../harness/host/process-identity.ts'
import type { PowerDriver, Target } from '../harness/target/target.ts'
import { explainBootFailure, requireNoneDead } from './boot-failure.ts'
import { applied, applyFile, applyNow, defectFiles, defectsOn, type TwinDefect } from './twin-defects.ts'
import { addressIn, certify, contentsOf, variantOf, makeKeys, makeNetworks, unbuilt } from './twin-lab.ts'
import { DidNotForm, shortName, type Forming, type Lab, type TwinNode, type SmallMachine, type Twin } from './twin.ts'

export interface TwinOptions {
  /** the name of this instance, which prefixes its containers, networks and volumes */
  name: string
  /** the folder for its keys, certificates and passwords; created and removed with the twin */
  dir: string
  image: ImagePlan
  defects: TwinDefect[]
  demonstration: string
  /** the requested extras and power driver, which it gets if the twin supports them */
  wanted: ReadonlySet<string>
  /** the process whose exit ends the twin; absent for a persistent twin */
  owner?: ProcessIdentity
  say(line: string): void
  signal: AbortSignal
}

/** An extra of every twin: its nodes offer only the access that the product's administrator has. */
export const asAppliance = 'as-appliance'
/** sshd uses the first value of a setting, and reads these files in the order of their names. */
const noRootLogin: InjectedFile = {
  path: '/etc/ssh/sshd_config.d/0-appliance.conf',
  content: 'PermitRootLogin no\n',
  mode: 0o644,
}

/** An extra of every twin: each node gets its own memory limit. */
const ownMemory = 'own-memory'
const memoryMiB = 1024

/** How often to check whether the cluster has formed. */
const pollEveryMs = 250
/** How often to print what the cluster still lacks. Most have formed before the first message. */
const reportEveryMs = 30_000
/** How long to wait for a serving twin with a planted defect to become healthy, which it may never do. */
const defectiveLimitMs = 30_000
/** The timeout for stopping a node before it is saved as an image. */
const stopLimitS = 30

/** The image of a twin's containers, built if it does not exist yet. */
export async function ensureTwinImage(engine: Engine, twin: Twin, say: (line: string) => void): Promise<ImagePlan> {
  const ensure = async (name: string, folder: string, base: BaseImage): Promise<ImagePlan> => {
    const image = imageOf(name, folder, base)
    await ensureImage(engine, image, say)
    return image
  }
  const debian = await ensureBase(engine, say)
  if (twin.builtOn === undefined) return ensure(shortName(twin), twin.folder, debian)
  const { tag, content } = await ensure(basename(twin.builtOn), twin.builtOn, debian)
  const nodes = await ensure(shortName(twin), twin.folder, { tag, id: content })
  // The prefix keeps these images out of the nodes' family, which each build prunes.
  return twin.guests
    ? ensure(`vm-${shortName(twin)}`, twin.guests.folder, { tag: nodes.tag, id: nodes.content })
    : nodes
}

/** The twin as a target, as far as that is known before it is up. */
export function describedTarget(twin: Twin, variant: string): Target {
  const lab = unbuilt(twin, variant)
  return {
    ...twin.target(lab),
    ownMemory: true,
    power: twin.guests?.power(lab) ?? { driver: 'engine', socket: '', containers: {} },
  }
}

/**
 * Starts a twin and waits until it has formed. Otherwise it removes whatever it started and throws `DidNotForm`.
 */
export async function upTwin(engine: Engine, twin: Twin, options: TwinOptions): Promise<Target> {
  try {
    return await start(engine, twin, options)
  } catch (error) {
    const explained = options.signal.aborted
      ? error
      : await explainBootFailure(engine, options.name, error).catch(() => error)
    await downTwin(engine, options)
    throw explained
  }
}

/** Removes a twin. `asked` is true if a user requested that, and false after a run. */
export async function downTwin(
  engine: Engine,
  { name, dir, say, asked = false }: Pick<TwinOptions, 'name' | 'dir' | 'say'> & { asked?: boolean },
): Promise<string[]> {
  const removed = await removeFrom(engine, { [labels.lab]: name }, { asked, say })
  rmSync(dir, { recursive: true, force: true })
  return removed
}

async function start(engine: Engine, twin: Twin, options: TwinOptions): Promise<Target> {
  const { name, image, defects, say, signal } = options
  signal.throwIfAborted()
  const { nodes } = variantOf(twin, options.demonstration)
  const keptAs = new Map(nodes.map(node => [node, keptTag(twin, options, node)]))
  const kept = twin.rest !== undefined && (await hasAll(engine, [...keptAs.values()]))
  const toBeKept = twin.rest !== undefined && !kept
  if (toBeKept && defects.length > 0) {
    // A cluster with a defect is never saved. Save a clean one first, or every defect would start from scratch.
    await start(engine, twin, { ...options, defects: [], wanted: new Set() })
    await downTwin(engine, options)
    return start(engine, twin, options)
  }
  const lab = await makeLab(engine, twin, options)
  const own = ownLabels(options)
  const plantedOn = (machine: string): InjectedFile[] => [
    applyFile,
    ...defectsOn(machine, defects, 'before-start').flatMap(defect =>
      defectFiles(twin, lab, defect, defects.indexOf(defect)),
    ),
  ]
  const filesOf = (node: string, of: Lab): InjectedFile[] => [
    ...contentsOf(of, twin.node(of, node).files),
    ...(of.wants(asAppliance) ? [noRootLogin] : []),
    ...plantedOn(node),
  ]
  // Save the cluster without extras, as later twins that start from it may want other ones.
  const first = toBeKept ? { ...lab, wants: () => false } : lab
  const members = nodes.map(node => twin.node(lab, node))
  const around = (twin.around?.(lab) ?? []).map(machine =>
    machine.planted ? { ...machine, files: [...machine.files, ...plantedOn(machine.name)] } : machine,
  )
  await makeVolumes(engine, lab, members, own)
  await settled(
    members.map(async node => {
      const given = filesOf(node.name, first)
      const needs = { ...node.needs, ...(lab.wants(ownMemory) ? { memoryMiB } : {}) }
      const container = (await twin.guests?.host(lab, node.name, given)) ?? { needs, files: given }
      await create(engine, lab, (kept && keptAs.get(node.name)) || image.tag, { ...node, ...container }, own)
    }),
  )
  say(
    kept
      ? 'starting the saved cluster'
      : `setting up a new cluster in ${twin.guests ? 'virtual machines' : 'containers'}`,
  )
  await settled([
    ...nodes.map(node => engine.start(`${name}-${node}`)),
    ...around.map(machine => startAround(engine, lab, image.tag, machine, own)),
  ])
  weigh()
  await twin.guests?.boot(lab, inContainer(engine, name), say)
  for (const machine of [...nodes, ...around.flatMap(({ name, planted }) => (planted ? name : []))])
    await applied(lab, machine, defectsOn(machine, defects, 'before-start').length)
  await formed(engine, lab, twin.forming(lab, { kept }), { defective: defects.length > 0, say })

  if (toBeKept) {
    say('saving the formed cluster for the next start')
    await twin.rest?.(lab)
    await keep(engine, options, keptAs)
    await Promise.all(nodes.map(node => engine.putFiles(`${name}-${node}`, filesOf(node, lab))))
    await Promise.all(nodes.map(node => engine.start(`${name}-${node}`)))
    await formed(engine, lab, twin.forming(lab, { kept: true }), { defective: false, say })
  }
  await plantNow(engine, twin, lab, defects)
  signal.throwIfAborted()
  const lacking = (await twin.lacking?.(lab)) ?? new Map<string, string>()
  for (const [extra, why] of lacking) say(`the twin has no ${extra}: ${why}`)
  const given = { ...lab, wants: (extra: string) => lab.wants(extra) && !lacking.has(extra) }
  const containers = Object.fromEntries(nodes.map(node => [node, `${name}-${node}`]))
  const [, power] = Object.entries(twin.powers ?? {}).find(([driver]) => given.wants(driver)) ?? []
  const byEngine: PowerDriver = { driver: 'engine', socket: engine.socket, containers }
  const target = {
    ...twin.target(given),
    ...(given.wants(ownMemory) ? { ownMemory: true } : {}),
    power: twin.guests?.power(given) ?? power?.(given) ?? byEngine,
  }
  return target
}

async function makeLab(engine: Engine, twin: Twin, options: TwinOptions): Promise<Lab> {
  const { name, demonstration, dir, signal, wanted } = options
  const described = variantOf(twin, demonstration)
  const { hostKey, password } = makeKeys(dir)
  const address = addressIn(described, await makeNetworks(engine, name, described, ownLabels(options)))
  const lab: Lab = {
    name,
    demonstration,
    dir,
    password,
    signal,
    wants: extra => wanted.has(extra),
    address,
    ssh: (machine, user) => ({
      host: address(machine),
      port: 22,
      user,
      hostKey,
      privateKey: `file:${join(dir, 'id')}`,
    }),
    execute: (machine, command) =>
      twin.guests && described.nodes.includes(machine)
        ? twin.guests.execute(lab, machine, command)
        : inContainer(engine, name)(machine, command),
  }
  await certify(twin, lab)
  return lab
}

function inContainer({ socket }: Engine, lab: string): Lab['execute'] {
  return async (machine, command) => {
    if (!existsSync(socket)) throw new DidNotForm(`the container engine at ${socket} is gone`)
    return dockerContainers(socket).execute(`${lab}-${machine}`, command)
  }
}

async function create(
  engine: Engine,
  lab: Lab,
  image: string,
  { name, networks, needs, files }: Omit<TwinNode, 'files'> & { files: InjectedFile[] },
  own: Record<string, string>,
): Promise<void> {
  const container = `${lab.name}-${name}`
  const plan = {
    name: container,
    hostname: name,
    image,
    networks: networks.map(network => ({ name: `${lab.name}-${network}`, address: lab.address(name, network) })),
    needs: { ...needs, volumes: inLab(lab, needs.volumes ?? {}) },
  }
  await engine.createContainer(plan, own)
  await engine.putFiles(container, files)
}

async function startAround(
  { socket }: Engine,
  lab: Lab,
  image: string,
  { name, network, capabilities = [], files, switches = false, mounts = [], fedWith, ...machine }: SmallMachine,
  own: Record<string, string>,
): Promise<void> {
  // Import on demand, as testcontainers takes half a second to load and most commands start no twin.
  const { startSmall } = await import('../harness/engine/small.ts')
  const plan = {
    ...machine,
    name: `${lab.name}-${name}`,
    hostname: name,
    image,
    network: `${lab.name}-${network}`,
    address: lab.address(name, network),
    capabilities,
    files: contentsOf(lab, files),
    switches,
    mounts,
  }
  await startSmall(socket, plan, { ...own, ...(fedWith === undefined ? {} : { [labels.mains]: fedWith }) })
}

function inLab({ name }: Lab, volumes: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(volumes).map(([volume, path]) => [`${name}-${volume}`, path]))
}

async function makeVolumes(engine: Engine, lab: Lab, machines: TwinNode[], own: Record<string, string>): Promise<void> {
  const names = new Set(machines.flatMap(({ needs }) => Object.keys(inLab(lab, needs.volumes ?? {}))))
  for (const name of names) await engine.createVolume(name, own)
}

/** Waits until the cluster has formed. With a planted defect, it is enough that it serves. */
async function formed(
  engine: Engine,
  lab: Lab,
  { expected, limitMs, inspect }: Forming,
  { defective, say }: { defective: boolean; say(text: string): void },
): Promise<void> {
  const started = performance.now()
  let reportedAt = started
  let servesSince: number | undefined
  for (;;) {
    lab.signal.throwIfAborted()
    const { state, seen } = await inspect()
    if (state === 'formed') return
    if (state !== 'serves' && !defective) await requireNoneDead(engine, lab.name)
    if (state === 'serves') {
      servesSince ??= performance.now()
      if (defective && performance.now() - servesSince > defectiveLimitMs) return
    }
    if (performance.now() - started > limitMs)
      throw new DidNotForm(
        `the twin ${lab.name} did not form within ${limitMs / 1000} s: expected ${expected}; last seen ${seen}`,
      )
    if (performance.now() - reportedAt > reportEveryMs) {
      reportedAt = performance.now()
      say(`still forming after ${Math.round((reportedAt - started) / 1000)} s: ${stripVTControlCharacters(seen)}`)
    }
    await pause(pollEveryMs, undefined, { signal: lab.signal })
  }
}

/** Applies the defects meant for a formed cluster. The `before-start` ones have been applied already. */
async function plantNow(engine: Engine, twin: Twin, lab: Lab, defects: TwinDefect[]): Promise<void> {
  for (const node of variantOf(twin, lab.demonstration).nodes) {
    const late = defectsOn(node, defects, 'formed')
    if (late.length === 0) continue
    const files = late.flatMap(defect => defectFiles(twin, lab, defect, defects.indexOf(defect)))
    await (twin.guests?.putFiles(lab, node, files) ?? engine.putFiles(`${lab.name}-${node}`, files))
    await applyNow(lab, node)
    await applied(lab, node, late.length + defectsOn(node, defects, 'before-start').length)
  }
}

/** Stops the nodes and saves an image of each. They are left stopped. */
async function keep(engine: Engine, { name, image }: TwinOptions, keptAs: Map<string, string>): Promise<void> {
  await Promise.all([...keptAs.keys()].map(node => engine.stop(`${name}-${node}`, stopLimitS)))
  await Promise.all(
    [...keptAs].map(([node, tag]) => engine.commit(`${name}-${node}`, tag, { [labels.content]: image.content })),
  )
}

/** The tag includes the cluster's size, as a node of a pair differs from a node of three. */
function keptTag(twin: Twin, { demonstration, image }: TwinOptions, node: string): string {
  const { nodes } = variantOf(twin, demonstration)
  return `haywire/${shortName(twin)}-kept:${image.content}-${node}-of-${nodes.length}`
}

async function hasAll(engine: Engine, tags: string[]): Promise<boolean> {
  return (await Promise.all(tags.map(tag => engine.hasImage(tag)))).every(Boolean)
}

/** The labels by which a lab's parts are found, and removed if their owner has died. */
export function ownLabels({ name, owner }: Pick<TwinOptions, 'name' | 'owner'>): Record<string, string> {
  // Always set the process label, or a container would inherit the stale one from its saved image.
  return { [labels.lab]: name, [labels.process]: owner ? `${owner.pid} ${owner.startTime}` : '' }
}

/** Waits for all before it throws, so that nothing is still being created when a failed twin is removed. */
async function settled(work: Promise<void>[]): Promise<void> {
  const failed = (await Promise.allSettled(work)).find(result => result.status === 'rejected')
  if (failed) throw failed.reason
}
