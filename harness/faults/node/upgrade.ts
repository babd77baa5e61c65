// Upgrades or rolls back one node with the user's own command, while the others serve.
import { AccessError, quote } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import { bootLimitMs } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { runFor } from '../../own-commands.ts'
import { untilEnded } from '../../running-actions.ts'
import type { OwnCommand, OwnUpgrade } from '../../target/target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'
import { stoppingAtFailure } from '../../text/strict-script.ts'

/** In ms. An upgrade may download and unpack gigabytes, and migrate a database. */
export const upgradeLimitMs = 3_600_000

/** A service that has just started may have to be asked for its version again. */
const toldWithin = '60s'

interface Upgrade extends OwnUpgrade {
  /** a rollback: the node gets its former version */
  backwards?: true
  /** the version before the change, set by `prepare` */
  former?: string
}

export function upgrade(node: NodeLike, how: OwnUpgrade): Fault<Upgrade> {
  return {
    kind: 'upgrade',
    node: nameOf(node),
    parameters: how,
    title: message('fault.upgrade-node', 'upgrade {node}', { node: nameOf(node) }),
  }
}

export function downgrade(node: NodeLike, how: OwnUpgrade): Fault<Upgrade> {
  return {
    kind: 'upgrade',
    node: nameOf(node),
    parameters: { ...how, backwards: true },
    title: message('fault.give-its-former-version-back', 'roll {node} back to its former version', {
      node: nameOf(node),
    }),
  }
}

export const upgradeKind: FaultKind<Upgrade> = {
  name: 'upgrade',
  what: 'Upgrades a node with the command from the target file.',
  details:
    'Proven when the node reports a different version. Healing does not undo it; `upgrade.rollback` does, if set.',
  effect: () => 'upgraded',
  needs: ['upgrade'],
  lastsMs: upgradeLimitMs,

  async prepare(parameters, node, context) {
    return { ...parameters, former: await versionOf(node, parameters.version, context) }
  },

  async inject({ command, version, back, backwards }, node, context) {
    const [called, wanted] = backwards && back !== undefined ? ['rollback', back] : ['command', command]
    await install(node, { called, command: wanted, version }, context)
  },

  prove: ({ version, former }, node, context) =>
    proofOf(
      eventually(
        `${node} runs a different version`,
        async signal => {
          const is = await versionOf(node, version, { ...context, signal })
          const observed = is === former ? `it runs ${is}, as before` : `it runs ${is}; before: ${former}`
          return { value: is, satisfied: is !== former, observed }
        },
        { within: toldWithin, every: '500ms', signal: context.signal },
      ),
    ),

  heal: ({ command, back, backwards }, node, context) =>
    untilInstalled(node, backwards ? (back ?? command) : command, context),

  proveHealed: async ({ version }, node, context) => ({
    proven: true,
    evidence: `${node} runs ${await versionOf(node, version, context)}`,
  }),

  plan: ({ command, back = command, backwards, version }, node) => ({
    do: [sayCommand(backwards ? back : command, node)],
    proof: [sayCommand(version, node), `it prints another version within ${toldWithin}`],
    undo: ['wait until that command has ended'],
  }),

  undo: ({ back, backwards }, node) =>
    back === undefined
      ? `it cannot be undone: ${node} keeps its new version`
      : backwards
        ? `nothing to undo on ${node}`
        : sayCommand(back, node),
}

/** Runs a command that installs a version; `called` is its key below `upgrade`. */
export async function install(
  node: string,
  { called, command, version }: { called: string; command: OwnCommand; version: OwnCommand },
  context: FaultContext,
): Promise<void> {
  // The lease's name among the arguments identifies the command in the process list.
  const findable = changed(
    command,
    text =>
      `sh -c ${quote(`${stoppingAtFailure(text, { namesLine: true })}\nexit $?`)} haywire-upgrade-${context.lease}`,
  )
  try {
    await runFor(node, `upgrade.${called}`, findable, { ...context, limitMs: upgradeLimitMs, mustFinish: true })
  } catch (error) {
    if (!(error instanceof AccessError) || error.kind !== 'broken') throw error
    // The node is rebooting into its new version, which closed the connection.
    const answers = async (signal: AbortSignal): Promise<PollResult<string>> => {
      const is = await versionOf(node, version, { ...context, signal })
      return { value: is, satisfied: true, observed: is }
    }
    const within = `${bootLimitMs(context.access.target)}ms` as const
    await eventually(`${node} answers again`, answers, { within, every: '1s', signal: context.signal })
  }
}

/** The lease's command may outlive the run that started it. Nothing else may be installed until it ends. */
export async function untilInstalled(node: string, command: OwnCommand, context: FaultContext): Promise<void> {
  const waits = changed(command, () => untilEnded('upgrade', context.lease))
  await runFor(node, 'upgrade', waits, { ...context, limitMs: upgradeLimitMs })
}

function changed(command: OwnCommand, change: (text: string) => string): OwnCommand {
  return typeof command === 'string' ? change(command) : { ...command, here: change(command.here) }
}

/** The version that the node reports. Rejects if it reports none. */
export async function versionOf(
  node: string,
  command: OwnCommand,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string> {
  const said = await runFor(node, 'upgrade.version', command, context)
  if (said === '') throw new Error(`\`upgrade.version\` prints nothing for ${node}`)
  return said.replaceAll(/\s+/g, ' ')
}

export function sayCommand(command: OwnCommand, node: string): string {
  return typeof command === 'string' ? `on ${node}: ${command}` : `here, with HAYWIRE_NODE=${node}: ${command.here}`
}
