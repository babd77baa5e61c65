// The file by which a peer's database knows its tables is unreadable, as after a failing disk, and its software restarts.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { asRoot } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { timeoutsFor } from '../limits.ts'
import { ExpresswayConsole, observeWhetherAway } from '../console.ts'
import { restartedKind } from './restarted.ts'

/** Mnesia, the database of these peers, calls it that wherever it lies. */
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
  what: `The file of a peer’s database that lists its tables (${file}) is overwritten, and its software restarts.`,
  details: 'Healing puts it back, unless the peer has a new one, and waits until its pages are back.',
  needs: ['root-shell'],

  async prepare(parameters, node, context) {
    const found = (await asRoot(node, `${places(file)} || :`, context)).split('\n').filter(path => path !== '')
    if (found.length > 1)
      throw new Error(`${node} has several files ${file}, and some may belong to a backup: ${found.join(', ')}`)
    return parameters
  },

  async inject(parameters, node, context) {
    const damage = `${places(file)} | while read -r it; do [ -e "$it.undamaged" ] || cp -p "$it" "$it.undamaged"; echo damaged > "$it"; echo "$it"; done`
    if ((await asRoot(node, damage, context)).trim() === '') throw new Error(`${node} has no ${file}`)
    await restartedKind.inject(parameters, node, context)
  },

  async heal(parameters, node, context) {
    // Only where its folder is still the one that was damaged: a reset deletes it, and a repair is not undone. The copy
    // goes last: until then whoever heals again does all of it.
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

  undo: (_parameters, node) =>
    `on ${node}, as root: put each ${kept} back in the place of the ${file} beside it, and restart its software`,
}

async function untilConsoleAnswers(node: string, { access, signal }: FaultContext): Promise<void> {
  const console = new ExpresswayConsole(access)
  await eventually(
    `the console of ${node} answers`,
    async until => {
      const away = await observeWhetherAway(console, node, until)
      return { ...away, satisfied: !away.satisfied }
    },
    { within: timeoutsFor(access.target).whole, signal },
  )
}
