// Temporarily changes a machine's root password. The old /etc/shadow entry is saved on that machine, so that no
// password hash reaches the run folder.
import { createHash, randomBytes } from 'node:crypto'
import type { Duration } from '../../../time/duration.ts'
import type { FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { eventually } from '../../../time/eventually.ts'

const doneWithin = '60s'
const entry = "grep '^root:' /etc/shadow"

/** A digest of root's line of /etc/shadow. */
export type ChangedPassword = { before?: string }

interface Machine {
  /** The machine in a message, such as `on nfs-1`. */
  where(node: string): string
  /** Runs a command as root, with `given` as its standard input. Throws unless it exits 0. */
  enter(command: string, node: string, context: FaultContext, given?: string): Promise<string>
  change(password: string): { command: string; given: string }
  /** Shell commands that restore root's old /etc/shadow entry from `$line`. */
  restore: string
  /** Whether root logs in with a key. Healing may need a new connection, and the temporary password is not stored. */
  byKey(node: string, context: FaultContext): boolean
}

export function changedPassword({
  where,
  enter,
  change,
  restore,
  byKey,
}: Machine): Required<
  Pick<FaultKind<ChangedPassword>, 'prepare' | 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed' | 'plan'>
> {
  const digest = async (node: string, context: FaultContext): Promise<string> =>
    createHash('sha256')
      .update((await enter(entry, node, context)).trim())
      .digest('hex')
  const is = (
    wanted: 'the old' | 'a new',
    { before }: ChangedPassword,
    node: string,
    context: FaultContext,
    within: Duration = doneWithin,
  ): Promise<Proof> =>
    proofOf(
      eventually(
        `root has ${wanted} password ${where(node)}`,
        async () => {
          const found = before === undefined || (await digest(node, context)) === before ? 'the old' : 'a new'
          return { value: found, satisfied: found === wanted, observed: `root has ${found} password` }
        },
        { within, every: '500ms', signal: context.signal },
      ),
    )

  return {
    plan: (_parameters, node) => ({
      do: [
        `as root ${where(node)}: save root's entry of /etc/shadow; ${change('').command}, with a temporary password`,
      ],
      proof: [`as root ${where(node)}: ${entry}`],
      undo: [`as root ${where(node)}, with the saved entry as $line: ${restore}`],
    }),

    async prepare(_parameters, node, context) {
      if (!byKey(node, context))
        throw new Error(`root needs SSH key login ${where(node)} before its password can be changed`)
      return { before: await digest(node, context) }
    },

    async inject(_parameters, node, context) {
      const { command, given } = change(`Hw1-${randomBytes(9).toString('base64url')}`)
      // Sync the backup before the change, so that it survives a power loss.
      const keep = `${keptBy(context.lease)}; (umask 077; ${entry} > "$kept") && sync "$kept"`
      return enter(`${keep} && ${command}`, node, context, given)
    },

    prove: (parameters, node, context) => is('a new', parameters, node, context),
    inForce: (parameters, node, context) => is('a new', parameters, node, context, '10s'),

    async heal(_parameters, node, context) {
      const putBack = `line=$(cat "$kept") || exit 1\n${restore} && sync && rm -f "$kept"`
      await eventually(
        `root has the old password ${where(node)}`,
        async () => {
          await enter(`${keptBy(context.lease)}\nif [ -s "$kept" ]; then\n${putBack}\nfi`, node, context)
          return { value: undefined, satisfied: true, observed: 'written' }
        },
        { within: doneWithin, every: '1s', signal: context.signal },
      )
    },

    proveHealed: (parameters, node, context) => is('the old', parameters, node, context),
  }
}

/** The shell command with which an operator restores the old password. */
export function restoredByHand(lease: string): string {
  return `${keptBy(lease)}; [ -s "$kept" ] && usermod -p "$(cut -d : -f 2 "$kept")" root && rm "$kept"`
}

/** Follows symlinks, because the management VM keeps its /etc/shadow on a persistent disk. */
const keptBy = (lease: string): string => `kept=$(readlink -f /etc/shadow).haywire-${lease}`
