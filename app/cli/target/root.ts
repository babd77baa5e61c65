// Finds a way to get a root shell that works on all nodes, and detects their capabilities.
import { ExitError, exitCodes } from '../../exit.ts'
import { explainError } from '../../targets/inspect.ts'
import { basicNft, describePrograms, inspectAsRoot, onEach } from '../../targets/inspect-as-root.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { RootAccess, SshNode, Target, TargetNode } from '../../../harness/target/target.ts'
import { limited } from '../../../harness/time/deadline.ts'
import type { Answers } from './answers.ts'
import { loginOf } from './login.ts'

/** Timeout for trying one way on all nodes. */
const limitMs = 20_000

type Way = Omit<RootAccess, 'host' | 'port' | 'hostKey'>

/** `asked` is the value of --root. Throws ExitError 3 if that way does not work. */
export async function findRoot(
  answers: Answers,
  asked: string | undefined,
  say: (line: string) => void,
): Promise<void> {
  if (asked === 'none') return
  const nodes = answers.get('nodes') as SshNode[]
  for await (const way of waysToRoot(answers, asked)) {
    const withRoot = nodes.map(node => {
      const { host, port, hostKey } = node.ssh
      return { ...node, root: { host, port, hostKey, ...way } }
    })
    try {
      await detectCapabilities(answers, withRoot, say)
      answers.set('nodes', withRoot)
      return
    } catch (error) {
      if (asked !== undefined) throw new ExitError(exitCodes.unfit, explainError(error), { cause: error })
    }
  }
  say('No root shell was found. Scenarios that need one will be skipped.')
}

/** Rejects if the root shell of one of these nodes does not work. */
export async function detectCapabilities(
  answers: Answers,
  nodes: TargetNode[],
  say: (line: string) => void,
): Promise<void> {
  const found = await foundOn(answers, nodes)
  countOn(answers, [...found.values()])
  for (const { name, root } of nodes)
    say(`${name}: a root shell${root?.sudo ? ' by sudo' : ''}, ${describePrograms(found.get(name) ?? [])}`)
}

async function* waysToRoot(answers: Answers, asked: string | undefined): AsyncGenerator<Way> {
  const [first] = answers.get('nodes') as SshNode[]
  if (!first) return
  const { host: _host, port: _port, hostKey: _hostKey, ...login } = first.ssh
  const root = { user: 'root', key: 'root_password', answers }
  if (asked !== undefined && asked !== 'sudo') return yield { user: 'root', ...(await loginOf(asked, root)) }
  if (login.user === 'root') return yield login
  yield { ...login, sudo: true }
  if (asked !== undefined) return
  if (login.password === undefined) yield { ...login, user: 'root' }
  if (await answers.asker?.confirm('Can root log in with a password?'))
    yield { user: 'root', ...(await loginOf('password', root)) }
}

async function foundOn(answers: Answers, nodes: TargetNode[]): Promise<Map<string, string[]>> {
  const access = accessTo({ ...answers.content, nodes } as unknown as Target)
  using limit = limited(limitMs)
  try {
    return new Map(
      await Promise.all(
        nodes.map(async ({ name }): Promise<[string, string[]]> => [
          name,
          await inspectAsRoot(access.root(name), limit.signal),
        ]),
      ),
    )
  } finally {
    await access.close()
  }
}

/** Enables the capabilities that every node has, unless a flag has set them. */
function countOn(answers: Answers, found: string[][]): void {
  const has = (program: string): boolean => onEach(found)?.includes(program) ?? false
  const abilities = {
    nft: has('nft') || (has(basicNft) && has('iptables')),
    iptables: has('iptables'),
    recorder: has('python'),
    sql: false,
  }
  for (const [ability, there] of Object.entries(abilities))
    if (answers.get(`capabilities.${ability}`) === undefined) answers.set(`capabilities.${ability}`, there)
}
