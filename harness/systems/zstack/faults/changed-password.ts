// Root's password on some machine is another one for a while. Its old line of /etc/shadow waits beside that file: nothing
// of a password may come into a run's folder.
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
  /** `on nfs-1` */
  where(node: string): string
  /** as root, with that on its standard input; throws unless it ends with 0 */
  enter(command: string, node: string, context: FaultContext, given?: string): Promise<string>
  change(password: string): { command: string; given: string }
  /** shell commands that give root its old line of /etc/shadow, which is in `$line` */
  restore: string
  /** Who heals may come in anew, and nobody knows the other password. */
  byKey(node: string, context: FaultContext): boolean
}

export function changedPassword({
  where,
  enter,
  change,
  restore,
  byKey,
}: Machine): Required<
  Pick<FaultKind<ChangedPassword>, 'prepare' | 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed'>
> {
  const digest = async (node: string, context: FaultContext): Promise<string> =>
    createHash('sha256')
      .update((await enter(entry, node, context)).trim())
      .digest('hex')
  const is = (
    wanted: 'the old' | 'another',
    { before }: ChangedPassword,
    node: string,
    context: FaultContext,
    within: Duration = doneWithin,
  ): Promise<Proof> =>
    proofOf(
      eventually(
        `root has ${wanted} password ${where(node)}`,
        async () => {
          const found = before === undefined || (await digest(node, context)) === before ? 'the old' : 'another'
          return { value: found, satisfied: found === wanted, observed: `root has ${found} password` }
        },
        { within, every: '500ms', signal: context.signal },
      ),
    )

  return {
    async prepare(_parameters, node, context) {
      if (!byKey(node, context)) throw new Error(`root has to log in by a key ${where(node)}`)
      return { before: await digest(node, context) }
    },

    async inject(_parameters, node, context) {
      const { command, given } = change(`Hw1-${randomBytes(9).toString('base64url')}`)
      // It is on the disk before the change, so that a loss of power does not lose it.
      const keep = `${keptBy(context.lease)}; (umask 077; ${entry} > "$kept") && sync "$kept"`
      return enter(`${keep} && ${command}`, node, context, given)
    },

    prove: (parameters, node, context) => is('another', parameters, node, context),
    inForce: (parameters, node, context) => is('another', parameters, node, context, '10s'),

    async heal(_parameters, node, context) {
      const putBack = `line=$(cat "$kept")\n${restore} && sync && rm -f "$kept"`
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

/** What a person enters there to give root its old password. */
export function restoredByHand(lease: string): string {
  return `${keptBy(lease)}; [ -s "$kept" ] && usermod -p "$(cut -d : -f 2 "$kept")" root && rm "$kept"`
}

/** The management VM has its /etc/shadow on a disk that outlasts it. */
const keptBy = (lease: string): string => `kept=$(readlink -f /etc/shadow).haywire-${lease}`
