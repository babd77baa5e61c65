// What a first evening with any cluster takes: a command for each thing that Haywire has to know, tried as it is typed.
import type { Access } from '../../access.ts'
import { caveatsOf } from '../../endpoint-caveats.ts'
import { messageOf } from '../../error-text.ts'
import type { Question, Setup } from '../setup.ts'
import { closedDoors } from './health.ts'
import { notedEndpoints } from './noted-endpoints.ts'
import { askNode, askNodes, withFailures, type NodeWord } from './on-nodes.ts'
import { Records } from './records.ts'
import { lookAtServices } from './services-look.ts'
import type { DescribedTarget } from './target.ts'

const nothing = (): string => ''
/** A record that is written and removed while a target file is made. One of an earlier try may still be there. */
const triedName = `haywire-tried-${Date.now().toString(36)}`

const asks: Question<DescribedTarget>[] = [
  {
    key: 'endpoints.service.url',
    asks: 'Where clients connect: a URL of http or https, tcp://HOST:PORT, or udp://HOST:53',
    unless: ['endpoints'],
    tried: ({ target }) => served(target),
  },
  {
    key: 'endpoints.service.expect',
    after: 'endpoints.service.url',
    asks: 'Text that every good answer contains, and an error page does not; or nothing',
    usual: nothing,
    tried: ({ target }) => served(target),
  },
  {
    key: 'onNodes.isPrimary',
    asks: 'Command for each node that ends with 0 where the service is, and with 1 elsewhere; or nothing',
    usual: nothing,
    tried: (access, signal) =>
      saidBy(access, 'holds', { right: 'one node alone', isRight: all => all.filter(Boolean).length === 1 }, signal),
  },
  {
    key: 'onNodes.healthCheck',
    asks: 'Command for each node that ends with 0 where nothing is missing; or nothing',
    usual: nothing,
    tried: (access, signal) =>
      saidBy(access, 'whole', { right: 'every node', isRight: all => all.every(Boolean) }, signal),
  },
  {
    key: 'onNodes.services',
    asks: 'Units of systemd, or names of processes, that may be killed and made to hang; or nothing',
    usual: nothing,
    tried: lookAtServices,
  },
  {
    key: 'onNodes.stop',
    asks: 'Command that stops a node in good order (not tried now); or nothing',
    usual: nothing,
  },
  { key: 'onNodes.start', asks: 'Command that starts a node again (not tried now); or nothing', usual: nothing },
  {
    key: 'clientCommands.setup',
    asks: 'Command of this host before the first record, as to make a table; or nothing',
    usual: nothing,
    async tried({ target }, signal) {
      await new Records(target).logIn(signal)
      return 'it ended with 0'
    },
  },
  {
    key: 'clientCommands.write',
    asks: 'Command of this host that writes a record called $HAYWIRE_NAME (one is written now); or nothing',
    usual: nothing,
    async tried({ target }) {
      const answer = await new Records(target).create(triedName)
      if (answer.phase !== 'ok') throw new Error(`it was not acknowledged: ${answer.error}`)
      return `${triedName} was acknowledged`
    },
  },
  {
    key: 'clientCommands.refused',
    after: 'clientCommands.write',
    asks: 'Pattern for what it prints where it fails and has surely written nothing: READONLY|refused; or nothing',
    usual: nothing,
  },
  {
    key: 'clientCommands.read',
    after: 'clientCommands.write',
    asks: 'Command of this host that prints the names of all records that begin with $HAYWIRE_PREFIX; or nothing',
    usual: nothing,
    async tried({ target }, signal) {
      const names = await new Records(target).names(triedName, signal)
      if (!names.includes(triedName)) throw new Error(`it did not print ${triedName}`)
      return `it printed ${names.join(', ')}`
    },
  },
  {
    key: 'clientCommands.remove',
    after: 'clientCommands.read',
    asks: 'Command of this host that removes all that begin with $HAYWIRE_PREFIX, or the one called $HAYWIRE_NAME; or nothing',
    usual: nothing,
    async tried({ target }, signal) {
      const { left, why } = await new Records(target).remove(triedName, signal)
      if (left > 0) throw new Error(`${triedName} is still there${why === undefined ? '' : `: ${why}`}`)
      return `${triedName} is gone`
    },
  },
]

export const setup: Setup<DescribedTarget> = {
  user: 'root',
  entries: [undefined],
  networks: ['public'],
  asks,
  looks: ({ doors, onNodes, onThisHost }) => [
    ...Object.entries(doors).map(([name, endpoint]) => ({
      key: `endpoints.${name}` as const,
      see: ({ target }: Access<DescribedTarget>) => served({ ...target, doors: { [name]: endpoint } }),
    })),
    ...(onNodes.services ? [{ key: 'onNodes.services', see: lookAtServices } as const] : []),
    ...(onThisHost.read === undefined ? [] : [{ key: 'onThisHost.read', see: readEnds } as const]),
  ],
  async introduce(access, node, signal) {
    const { stdout } = await access.console(node).run('uname -n', { signal })
    const name = stdout.trim().split('.')[0]
    // While the first node is being met nothing else is known of the cluster.
    const { holds, whole } = access.target.onNodes ?? {}
    const word = (holds ?? whole) === undefined ? {} : await askNode(access, node, signal)
    return { role: sayWord(word), ...(name ? { name } : {}), others: [] }
  },
}

/** Rejects if an endpoint gives no good answer; otherwise says what its probes will not notice. */
async function served(target: DescribedTarget): Promise<string> {
  const closed = await closedDoors(target)
  if (closed.length > 0) throw new Error(closed.join('; '))
  const caveats = caveatsOf(notedEndpoints(target)).map(({ says, remedy }) => `${says} (${remedy})`)
  return ['it answers', ...caveats].join('; ')
}

/** Before the first run there may be nothing to list, and `once` has not made it. */
async function readEnds({ target }: Access<DescribedTarget>, signal: AbortSignal): Promise<string> {
  try {
    await new Records(target).names(triedName, signal)
    return 'it ends with 0'
  } catch (error) {
    if (target.onThisHost.once === undefined) throw error
    return `not known before \`once\` has run, which changes the cluster; ${messageOf(error)}`
  }
}

function sayWord({ holds, whole }: NodeWord): string {
  const says = [
    ...(holds === undefined ? [] : [holds ? 'holds the service' : 'does not hold the service']),
    ...(whole === false ? ['finds something missing'] : []),
  ]
  return says.join(', ') || 'lets in'
}

/** What each node answers to that command; rejects where all of them together cannot be right. */
async function saidBy(
  access: Access<DescribedTarget>,
  command: keyof NodeWord,
  {
    right,
    isRight,
  }: {
    /** who has to say yes */
    right: string
    isRight(answers: NodeWord[keyof NodeWord][]): boolean
  },
  signal: AbortSignal,
): Promise<string> {
  const words = await askNodes(access, signal)
  const said = words.map(([node, { [command]: answer }]) => `${node} ${sayAnswer(answer)}`).join(', ')
  if (!isRight(words.map(([, word]) => word[command])))
    throw new Error(withFailures(`${said}; ${right} has to say yes`, words))
  return said
}

function sayAnswer(answer: boolean | null | undefined): string {
  return typeof answer === 'boolean' ? (answer ? 'yes' : 'no') : 'nothing'
}
