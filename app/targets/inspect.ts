// Tests each part of a target without injecting a fault: logins, root, power, web UI, client, commands and health.
import { messageOf, textOf } from '../../harness/text/error-text.ts'
import { AccessError, type Access } from '../../harness/access.ts'
import { KeptBrowser } from '../../harness/access/browser/browser.ts'
import { inspectDisks } from '../../harness/faults/disk/data-disks.ts'
import { hazardsOn } from '../../harness/systems/hazards.ts'
import { versionOf } from '../../harness/faults/node/upgrade.ts'
import { openHealth } from '../../harness/systems/shared/health.ts'
import { accessTo, systemOf } from '../../harness/systems/index.ts'
import { dataNodesOf, hasRootShell, type Hazard, type Target } from '../../harness/target/target.ts'
import { aborted, limited } from '../../harness/time/deadline.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import { currentPath } from '../input/renamed.ts'
import { whileWaiting } from '../../reports/terminal/waiting.ts'
import { tapedTest } from './saved-check/taped-tests.ts'
import { targetAliases } from './target-file.ts'
import { advice, withoutRoot } from './reachable.ts'
import { describePrograms, lackingOnNode, inspectAsRoot } from './inspect-as-root.ts'
import { versionOn } from '../../harness/source.ts'
import { inspectPower } from '../../harness/faults/node/power-off.ts'
import { Unreadable, unreadOf, type Unread } from '../../harness/unreadable.ts'
import { KubectlError } from '../../harness/host/kubectl.ts'

/** The result of testing one thing that the target file configures. */
export interface TargetFinding {
  /** one of these, or the path of a key in the target, such as `upgrade.version` */
  what:
    | 'console'
    | 'root'
    | 'power'
    | 'pages'
    | 'client'
    | 'health'
    | 'dataDirectories'
    | 'versionCommand'
    | `${string}.${string}`
  node?: string
  works: boolean
  /** a replay lacks an answer that it needs, so it is not known to work or to fail */
  notRecorded?: true
  /** what was seen, or why it does not work */
  told: string
  /** the tools on the node that Haywire can use */
  programs?: string[]
  /** faults that a root shell found to be unsafe on the node */
  hazards?: Hazard[]
  /** it fails only because Haywire does not understand the product's answer */
  unreadable?: Unread
}

type Seen = string | (Pick<Required<TargetFinding>, 'programs'> & Pick<TargetFinding, 'hazards'>)

/** A user's commands have timeouts of their own, which say more, so their limit only ends a test that is stuck. */
const limitsMs = { access: 40_000, commands: 300_000 }
const ofAccess = new Set(['console', 'root', 'power', 'pages', 'client'])
/** Costly commands would make each other time out. With two, one that hangs does not hold up the rest. */
const commandsAtOnce = 2

export interface InspectOptions {
  /** gets each result as soon as it is known */
  found(finding: TargetFinding): void
  /** gets reminders of the tests that are still running */
  say?(line: string): void
  signal: AbortSignal
}

export function inspectTarget(target: Target, options: InspectOptions): Promise<TargetFinding[]> {
  const running = new Set<string>()
  const awaited = (): string => `these tests: ${[...running].join(', ')}`
  return whileWaiting(runTests(target, running, options), awaited, line => options.say?.(line))
}

export function findingName({ what, node }: Pick<TargetFinding, 'what' | 'node'>): string {
  const name = currentPath(what.split('.'), targetAliases).join('.')
  return node === undefined ? name : `${name} of ${node}`
}

async function runTests(
  target: Target,
  running: Set<string>,
  { found, signal }: InspectOptions,
): Promise<TargetFinding[]> {
  const access = accessTo(target)
  const browser = new KeptBrowser()
  const { introduce, page } = systemOf(target).setup
  const test = async (subject: Subject, see: Test['see']): Promise<TargetFinding> => {
    const limitMs = ofAccess.has(subject.what) ? limitsMs.access : limitsMs.commands
    using limit = limited(limitMs, signal)
    // The advice is for logins to nodes; power drivers give their own.
    const reason = subject.what === 'power' ? (error: unknown) => (error as Error).message : explainError
    // A browser that hangs while it starts ignores the abort signal.
    return await Promise.race([see(limit.signal), aborted(limit.signal)]).then(
      seen => ({
        ...subject,
        works: true,
        ...(typeof seen === 'string' ? { told: seen } : { told: describePrograms(seen.programs), ...seen }),
      }),
      (error: unknown) => ({
        ...subject,
        works: false,
        ...(error instanceof Lacking ? { programs: error.programs } : {}),
        ...(error instanceof Unreadable && { unreadable: unreadOf(error) }),
        told: limit.expired ? `no answer within ${limitMs / 1000} s` : reason(error),
      }),
    )
  }
  const inspect = async (subject: Subject, see: Test['see']): Promise<TargetFinding> => {
    const name = findingName(subject)
    running.add(name)
    const finding = await tapedTest(subject, name, () => test(subject, see))
    running.delete(name)
    found(finding)
    return finding
  }
  try {
    const findings = await Promise.all([
      ...target.nodes.flatMap(({ name: node, ...logins }) => [
        inspect({ what: 'console', node }, async signal => (await introduce(access, node, signal)).role),
        ...(hasRootShell(logins)
          ? [inspect({ what: 'root', node }, signal => inspectRoot(target, access, node, signal))]
          : []),
        ...(target.power ? [inspect({ what: 'power', node }, signal => inspectPower(node, access, signal))] : []),
      ]),
      ...(page ? [inspect({ what: 'pages' }, signal => page(target, browser, signal))] : []),
      ...(target.client ? [inspect({ what: 'client' }, signal => inspectClient(access, signal))] : []),
    ])
    // The remaining tests would only repeat that failure.
    if (!findings.every(({ works }) => works)) return findings
    const waiting = commandTestsOf(target, access).entries()
    const ofCommands: TargetFinding[] = []
    await Promise.all(
      Array.from({ length: commandsAtOnce }, async () => {
        for (const [index, { see, ...subject }] of waiting) ofCommands[index] = await inspect(subject, see)
      }),
    )
    return [...findings, ...ofCommands, await inspect({ what: 'health' }, signal => healthOf(access, browser, signal))]
  } finally {
    await browser.close()
    await access.close()
  }
}

type Subject = Pick<TargetFinding, 'what' | 'node'>

interface Test extends Subject {
  see: (signal: AbortSignal) => Promise<Seen>
}

function commandTestsOf(target: Target, access: Access): Test[] {
  const { upgrade, nodes, versionCommand, dataDirectories } = target
  const tests = (systemOf(target).setup.looks?.(target) ?? []).map(({ key, see }): Test => ({
    what: key,
    see: signal => see(access, signal),
  }))
  if (dataDirectories) tests.push({ what: 'dataDirectories', see: () => inspectDataDisks(access) })
  if (versionCommand !== undefined)
    for (const { name: node } of dataNodesOf(nodes))
      tests.push({ what: 'versionCommand', node, see: signal => versionOn(node, versionCommand, { access, signal }) })
  if (upgrade && 'command' in upgrade && lackingFor(target, { needs: ['upgrade'] }) === undefined)
    for (const { name: node } of nodes.filter(({ role }) => role !== 'proxy'))
      tests.push({ what: 'upgrade.version', node, see: signal => versionOf(node, upgrade.version, { access, signal }) })
  return tests
}

/** The error's message, with advice if there is any. */
export function explainError(error: unknown): string {
  if (error instanceof KubectlError || error instanceof Unreadable) return error.message
  // Reading a source rethrows every failure as `broken`, whose advice would blame the network.
  if (error instanceof AccessError && error.cause instanceof AccessError && error.cause.message === error.message)
    return explainError(error.cause)
  if (error instanceof AccessError) return `${error.message}. ${advice[error.kind]}`
  return textOf(error)
}

async function inspectRoot(target: Target, access: Access, node: string, signal: AbortSignal): Promise<Seen> {
  const found = await inspectAsRoot(access.root(node), signal).catch((error: unknown) => {
    throw new Error(`${explainError(error)}${target.kubernetes ? '' : withoutRoot}`, { cause: error })
  })
  const lacking = lackingOnNode(target, found)
  if (lacking !== undefined) throw new Lacking(lacking, found)
  const hazards = await hazardsOn(node, access, signal)
  return { programs: found, ...(hazards.length > 0 ? { hazards } : {}) }
}

/** The root shell works, but the node lacks a tool that the target file relies on. */
class Lacking extends Error {
  readonly programs: string[]

  constructor(message: string, programs: string[]) {
    super(message)
    this.programs = programs
  }
}

const rawSocket = `import socket, sys
if sys.version_info < (3, 6): sys.exit("it is older than 3.6")
socket.socket(socket.AF_PACKET, socket.SOCK_RAW)`

/** The client's probes need Python 3.6 and raw sockets. Packets are captured if it has tcpdump. */
async function inspectClient(access: Access, signal: AbortSignal): Promise<Seen> {
  const shell = access.client()
  if (!shell) throw new Error('the target has no client')
  const found = await inspectAsRoot(shell, signal)
  const { code, stderr } = await shell.run(`python3 -c '${rawSocket}'`, { signal })
  if (code !== 0) throw new Error(`Python 3 cannot open a raw socket: ${stderr.trim().split('\n').at(-1)}`)
  return { programs: found }
}

async function healthOf(access: Access, browser: KeptBrowser, signal: AbortSignal): Promise<string> {
  const system = systemOf(access.target)
  await using opened = await openHealth(system, { access, browser })
  try {
    const { satisfied, observed } = await opened.health(signal)
    if (!satisfied) throw new Error(observed)
    return observed
  } catch (cause) {
    const diagnosis = await system.diagnose?.(access, signal).catch(() => undefined)
    throw diagnosis ? new Error(diagnosis, { cause }) : cause
  }
}

/** Directories that only a preset suggested are no mistake of the target file. */
function inspectDataDisks(access: Access): Promise<string> {
  return inspectDisks(access).catch((error: unknown) => {
    if (!access.target.inheritsDataDirectories) throw error
    return `warning: durability will not be tested: ${messageOf(error)}`
  })
}
