// The health check: all consoles agree that every node is up and one runs the VM, and all hosts are connected.
import type { Cluster } from '../../cluster.ts'
import { unlike } from '../../scenario/steps/matching.ts'
import type { PollResult } from '../../time/eventually.ts'
import { attemptToRead, requireReadable, Unreadable } from '../../unreadable.ts'
import type { ZstackApi } from './access/api.ts'
import { lacking } from './checks/health.ts'
import { askConsole, type ZshaWord } from './access/console.ts'
import { hostOf, hostsIn } from './access/hosts.ts'
import { volumeWorks } from './facts/status.ts'
import { sampleOf } from './probes/console.ts'
import type { ZstackTarget } from './target.ts'

/** If nothing that it can read is wrong, it rejects with the first fact that it cannot read. */
export async function health(
  { nodes, access, target }: Cluster<ZstackTarget>,
  api: ZstackApi,
  signal: AbortSignal,
): Promise<PollResult<string | undefined>> {
  const words: { node: string; word: ZshaWord }[] = []
  // A twin's nodes share this host's CPUs. Asking them all at once would stall the management VM for over a second.
  for (const together of target.twin ? nodes.map(node => [node]) : [nodes]) {
    const answers = await Promise.all(
      together.map(async node => ({ node: node.name, word: await askConsole(access, node, signal) })),
    )
    const why = answers
      .map(({ node, word }) => attemptToRead(() => objection(node, word, nodes.length)))
      .find(found => typeof found === 'string')
    if (why) return unlike(undefined, why)
    words.push(...answers)
  }
  const [first, ...others] = words.map(({ node, word }) => ({ node, primary: vmNodeIn(word) }))
  const primary = first?.primary
  const other = others.find(one => one.primary !== primary)
  if (other)
    return unlike(
      undefined,
      `${first?.node} says that the VM runs on ${primary}, but ${other.node} says ${other.primary}`,
    )
  const hosts = (await hostsIn(api, signal)).map(host => hostOf(target, host))
  const away = nodes.find(({ name }) => !hosts.some(host => host.node === name && host.status === 'Connected'))
  if (away) return unlike(undefined, `the platform does not show ${away} as connected`)
  requireReadable(words)
  return { value: primary, satisfied: true, observed: `${primary} runs the management VM, and all hosts are connected` }
}

function objection(node: string, word: ZshaWord, nodes: number): string | undefined {
  const sample = sampleOf(word)
  const why = lacking(sample, nodes)
  if (why) return `the console of ${node} ${why}`
  if (sample.hostIo === null || sample.hostIo === volumeWorks) return undefined
  return `${node} reports the shared volume as: ${sample.hostIo}`
}

function vmNodeIn(word: ZshaWord): string | undefined {
  const runsOn = attemptToRead(() => word.runsOn)
  if (!(runsOn instanceof Unreadable)) return runsOn[0]
  if (!runsOn.isLeftOut) throw runsOn
  throw new Unreadable(`every scenario needs ${runsOn.fact}, but ${runsOn.message}. Give it an entry in \`readings\``)
}
