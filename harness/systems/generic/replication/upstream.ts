// Asks a node what it replicates from, and finds that name or address in the target file.
import { isIP } from 'node:net'
import { AccessError, quote, type Access } from '../../../access.ts'
import { sayEnded } from '../../../host/commands.ts'
import { normalized } from '../../../text/ip-address.ts'
import { warningLines } from '../../../text/word-lists.ts'
import { isOnEachNode } from '../endpoint.ts'
import { askAbout, oneLine, runOnNode, type Ran } from '../on-nodes.ts'
import { leastTimeoutMs } from '../sampler/pace.ts'
import type { GenericTarget } from '../target.ts'
import type { Upstream } from './direction.ts'
import type { Reads } from '../sampler/ask-source.ts'
import { lacksShell } from '../../../own-commands.ts'
import { withoutNamespace } from '../../../kubernetes/member-names.ts'
import { namesOf } from '../../../target/target.ts'
import { timedOut } from '../../../text/no-answer.ts'

const keptCharacters = 120

export async function upstreamOf(
  access: Access<GenericTarget>,
  node: string,
  signal: AbortSignal,
  timeoutMs = leastTimeoutMs,
  reads: Reads = new Map(),
): Promise<Upstream> {
  const command = access.target.onNodes.replicatesFrom ?? ''
  const ran = await askAbout(access, node, command, {
    about: 'upstream',
    reads,
    signal,
    timeoutMs,
    name: 'replicatesFrom',
  })
  return upstreamFrom(ran, access, node, signal)
}

/** Rejects if the command failed. Exit code 1 with nothing but warnings means "no upstream", as it does for `grep`. */
export async function upstreamFrom(
  { code, stdout, stderr, problem }: Ran,
  access: Access<GenericTarget>,
  node: string,
  signal: AbortSignal,
): Promise<Upstream> {
  const { target } = access
  if (code === timedOut) throw new AccessError('timeout', `\`replicatesFrom\` timed out on ${node}`)
  if (problem !== undefined) throw new Error(`\`replicatesFrom\` on ${node} ${problem}`)
  const [printed, errors] = [plain(stdout), plain(stderr.replaceAll(warningLines, ''))]
  if (code !== 0 && (code !== 1 || printed + errors !== '')) {
    const advice = code === 1 && printed === '' ? ' (if that message is harmless, add `2>/dev/null`)' : ''
    const ended = sayEnded({ code, stdout, printed: errors || printed })
    throw new Error(`\`replicatesFrom\` failed on ${node}: ${ended}${advice}`)
  }
  if (printed === '') return { kind: 'none' }
  const host = hostIn(printed)
  const unknown: Upstream = { kind: 'unknown', name: printed }
  const known = find([host], target, node)
  if (known || !/^[a-z\d][\w.-]*$/.test(host) || isIP(host)) return known ?? unknown
  if (lacksShell(target, node)) return find([host.split('.')[0] ?? host], target, node) ?? unknown
  // The node's own resolver decides what the name means.
  const resolved = await runOnNode(access, node, `getent ahosts ${quote(host)}`, {
    signal,
    timeoutMs: leastTimeoutMs,
    name: `address of ${host}`,
    readsOutput: true,
  })
  if (resolved.code === timedOut) throw new AccessError('timeout', `${node} could not resolve ${host} in time`)
  return find(resolved.stdout.match(/^\S+/gm) ?? [], target, node) ?? unknown
}

function plain(output: string): string {
  return oneLine(output).slice(0, keptCharacters)
}

/** Drops a port (`db-1:5432`, `db-1|5432`, `[2001:db8::1]:5432`) or a prefix length. */
function hostIn(printed: string): string {
  const host = isIP(printed) ? printed : printed.replace(/[:|/, ]\d+$/, '')
  return normalized(host.replace(/^\[(.*)\]$|\.$/, '$1').toLowerCase())
}

/** An address that several nodes share identifies none of them. */
function find(hosts: string[], target: GenericTarget, asked: string): Upstream | undefined {
  const { nodes, doors: endpoints, services = {} } = target
  const forms = (host: string): string[] => [host, withoutNamespace(host, target)]
  const isMeant = (host: string): boolean => forms(hostIn(host)).some(form => hosts.flatMap(forms).includes(form))
  const [node, ...others] = nodes.filter(one => [...namesOf(one), one.ssh?.host ?? one.name].some(isMeant))
  if (node) return others.length === 0 ? { kind: 'node', name: node.name } : undefined
  // The primary is that of the node's service, or else of the first. Each has the endpoints that no service lists.
  const all = Object.values(services)
  const own = (all.find(service => service.nodes?.includes(asked)) ?? all[0])?.endpoints ?? []
  const name = Object.entries(endpoints)
    .filter(([key]) => own.includes(key) || !all.some(service => service.endpoints.includes(key)))
    .flatMap(
      ([, endpoint]) => ('url' in endpoint && !isOnEachNode(endpoint) && URL.parse(endpoint.url)?.hostname) || [],
    )
    .find(isMeant)
  return name === undefined ? undefined : { kind: 'endpoint', name }
}
