// The health check: all consoles agree that every node is up and one runs the VM, and all hosts are connected.
import type { Cluster } from '../../cluster.ts'
import { unlike } from '../../scenario/steps/matching.ts'
import { namesError } from '../../text/word-lists.ts'
import type { PollResult } from '../../time/eventually.ts'
import type { ZstackApi } from './access/api.ts'
import { lacking } from './checks/health.ts'
import { askConsole, type ZshaWord } from './access/console.ts'
import { hostOf, hostsIn } from './access/hosts.ts'
import type { ZstackTarget } from './target.ts'

export async function health(
  { nodes, access, target }: Cluster<ZstackTarget>,
  api: ZstackApi,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  const words: (ZshaWord & { node: string })[] = []
  // A twin's nodes share this host's CPUs. Asking them all at once would stall the management VM for over a second.
  for (const together of target.twin ? nodes.map(node => [node]) : [nodes]) {
    const answers = await Promise.all(
      together.map(async node => ({ node: node.name, ...(await askConsole(access, node, signal)) })),
    )
    const why = answers.map(word => objection(word.node, word, nodes.length)).find(Boolean)
    if (why) return unlike(undefined, why)
    words.push(...answers)
  }
  const [first, ...others] = words
  const [primary] = first?.runsOn ?? []
  const other = others.find(({ runsOn }) => runsOn[0] !== primary)
  if (other)
    return unlike(
      undefined,
      `${first?.node} says that the VM runs on ${primary}, but ${other.node} says ${other.runsOn[0]}`,
    )
  const hosts = (await hostsIn(api, signal)).map(host => hostOf(target, host))
  const away = nodes.find(({ name }) => !hosts.some(host => host.node === name && host.status === 'Connected'))
  if (away) return unlike(undefined, `the platform does not show ${away} as connected`)
  return { value: primary, satisfied: true, observed: `${primary} runs the management VM, and all hosts are connected` }
}

function objection(node: string, word: ZshaWord, nodes: number): string | undefined {
  const why = lacking(word, nodes)
  if (why) return `the console of ${node} ${why}`
  if (word.hostIo === null || word.hostIo === 'done.') return undefined
  const reported = `${node} reports the shared volume as: ${word.hostIo}`
  if (namesError.test(word.hostIo)) return reported
  return `${reported}. If that means that it works, add \`labels: { hostIoWorks: … }\` to the target file`
}
