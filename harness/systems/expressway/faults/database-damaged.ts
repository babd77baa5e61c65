// A fault that corrupts the schema file of a peer's database, as a failing disk would, and restarts its software.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { asRoot } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { timeoutsFor } from '../limits.ts'
import { ExpresswayConsole, observeWhetherAway } from '../access/console.ts'
import { restartedKind } from './restarted.ts'
import { rootRuns } from '../../../faults/planned.ts'

/** The peers use Mnesia, which always gives its schema file this name. */
const file = 'schema.DAT'
const kept = `${file}.undamaged`
const places = (name: string): string =>
  `find / '(' -path /proc -o -path /sys ')' -prune -o -type f -name ${name} -print 2>/dev/null`

/** Corrupts the schema file of a peer's database and restarts the peer's software. */
export function databaseDamaged(node: NodeLike): Fault<Record<string, never>> {
  return {
    kind: 'database-damaged',
    node: nameOf(node),
    parameters: {},
    title: message('fault.damage-database', 'damage the database of {node}', { node: nameOf(node) }),
  }
}

export const databaseDamagedKind: FaultKind<Record<string, never>> = {
  ...restartedKind,
  name: 'database-damaged',
  mechanism: 'data-loss',
  what: `Overwrites the schema file of a peer’s database (${file}) and restarts its software.`,
  details: 'Healing restores the file, unless the peer has a new one, and waits until the web UI is back.',
  needs: ['root-shell'],
  step: { destroys: true, make: node => databaseDamaged(node) },

  async prepare(parameters, node, context) {
    const found = (await asRoot(node, `${places(file)} || :`, context)).split('\n').filter(path => path !== '')
    if (found.length > 1)
      throw new Error(`${node} has several files named ${file}, and some may belong to a backup: ${found.join(', ')}`)
    return parameters
  },

  async inject(parameters, node, context) {
    if ((await asRoot(node, damage, context)).trim() === '') throw new Error(`${node} has no ${file}`)
    await restartedKind.inject(parameters, node, context)
  },

  async heal(parameters, node, context) {
    // Restore only a file that is still damaged: a reset deletes the folder, and a repair must not be undone. Delete
    // the copy last, so that an interrupted heal is repeated in full.
    const restore = `${places(kept)} | while read -r it; do to="\${it%.undamaged}"; if [ "$(head -c 7 "$to")" = damaged ] || cmp -s "$it" "$to"; then cp -p "$it" "$to" && echo mended; fi; done`
    if ((await asRoot(node, restore, context)).trim() !== '') {
      // The restart that followed the damage may still be under way, and the console refuses commands meanwhile.
      await untilConsoleAnswers(node, context)
      await restartedKind.inject(parameters, node, context)
      const proof = await restartedKind.prove(parameters, node, context)
      if (!proof.proven) throw new Error(proof.why)
    }
    await asRoot(node, `${places(kept)} | while read -r it; do rm -f "$it"; done`, context)
  },

  plan: (_parameters, node) => ({
    do: [rootRuns(node, damage), `in the console of ${node}: xCommand Restart`],
    proof: [`${node} stops answering`],
  }),

  undo: (_parameters, node) =>
    `on ${node}, as root: copy each ${kept} over the ${file} beside it, and restart the software`,
}

async function untilConsoleAnswers(node: string, { access, signal }: FaultContext): Promise<void> {
  const console = new ExpresswayConsole(access)
  await eventually(
    `the console of ${node} answers`,
    async until => {
      const away = await observeWhetherAway(console, node, until)
      return { ...away, satisfied: !away.satisfied }
    },
    { within: timeoutsFor(access.target).healthy, signal },
  )
}

const damage = `${places(file)} | while read -r it; do
[ -e "$it.undamaged" ] || cp -p "$it" "$it.undamaged" || { rm -f "$it.undamaged"; exit 1; }
echo damaged > "$it"; echo "$it"; done`
