// Asks a node what it replicates from, and finds that name or address in the target file.
import { isIP } from 'node:net'
import { stripVTControlCharacters } from 'node:util'
import { quote, type Access } from '../../../access.ts'
import { sayEnded } from '../../../host/commands.ts'
import { userShellOn } from '../../../own-commands.ts'
import { isOnEachNode } from '../endpoint.ts'
import type { DescribedTarget } from '../target.ts'
import type { Upstream } from './direction.ts'

/** Timeout for each command on the node, in s. */
const answerWithinS = 5
const keptCharacters = 120

/** Rejects if the command fails. Exit code 1 without any output means "no upstream", as it does for `grep`. */
export async function upstreamOf(
  access: Access<DescribedTarget>,
  node: string,
  signal: AbortSignal,
): Promise<Upstream> {
  const { target } = access
  const run = (name: string, command: string) =>
    userShellOn(access, node).run(
      `$(command -v timeout >/dev/null && echo timeout ${answerWithinS}) sh -c ${quote(command)} </dev/null`,
      { signal, evidence: { name }, timeoutMs: (answerWithinS + 2) * 1000 },
    )
  const { code, stdout, stderr } = await run('replicatesFrom', target.onNodes.replicatesFrom ?? '')
  const [printed, errors] = [plain(stdout), plain(stderr)]
  if (code !== 0 && (code !== 1 || printed + errors !== ''))
    throw new Error(`\`replicatesFrom\` failed on ${node}: ${sayEnded({ code, stdout, printed: errors || printed })}`)
  if (printed === '') return { kind: 'none' }
  const host = hostIn(printed)
  const unknown: Upstream = { kind: 'unknown', name: printed }
  const known = find([host], target)
  if (known || !/^[a-z\d][\w.-]*$/.test(host) || isIP(host)) return known ?? unknown
  // The node's own resolver decides what the name means.
  const resolved = await run(`address of ${host}`, `getent ahosts ${quote(host)}`)
  return find(resolved.stdout.match(/^\S+/gm) ?? [], target) ?? unknown
}

function plain(output: string): string {
  return stripVTControlCharacters(output)
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(0, keptCharacters)
}

/** Drops a port (`db-1:5432`, `db-1|5432`, `[2001:db8::1]:5432`) or a prefix length. */
function hostIn(printed: string): string {
  const host = isIP(printed) ? printed : printed.replace(/[:|/, ]\d+$/, '')
  return host.replace(/^\[(.*)\]$|\.$/, '$1').toLowerCase()
}

/** An address that several nodes share identifies none of them. */
function find(hosts: string[], { nodes, doors: endpoints, services = {} }: DescribedTarget): Upstream | undefined {
  const isMeant = (host: string): boolean => hosts.includes(hostIn(host))
  const [node, ...others] = nodes.filter(({ name, addresses, ssh }) =>
    [name, ssh?.host ?? name, ...Object.values(addresses)].some(isMeant),
  )
  if (node) return others.length === 0 ? { kind: 'node', name: node.name } : undefined
  // The primary is that of the first service, which also has the endpoints that no service lists.
  const [own = [], ...foreign] = Object.values(services).map(service => service.endpoints)
  const name = Object.entries(endpoints)
    .filter(([key]) => own.includes(key) || !foreign.flat().includes(key))
    .flatMap(
      ([, endpoint]) => ('url' in endpoint && !isOnEachNode(endpoint) && URL.parse(endpoint.url)?.hostname) || [],
    )
    .find(isMeant)
  return name === undefined ? undefined : { kind: 'endpoint', name }
}
