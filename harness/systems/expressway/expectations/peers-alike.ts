// Asserts what all peers must have in common: option keys, call routing and the bandwidth in use. Changes nothing.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { expectIfApplicable, unless, type Finding } from '../../../scenario/steps/if-applicable.ts'
import type { Expressway } from './expectations.ts'
import type { XStatus } from '../parse/xstatus.ts'
import { listsIn } from '../readings/console.ts'
import { systemUnit } from '../access/system-unit.ts'
import { blocksIn, isBlank, plain, valuesCalled } from '../parse/wording.ts'

/** Expects all peers to share their options, zones, search rules, FindMe settings and bandwidth usage. */
export async function expectPeersAlike(expressway: Expressway, primary: ClusterNode): Promise<void> {
  const { story, timeouts } = expressway
  await expectIfApplicable(story, message('step.same-option-keys', 'all peers have the same option keys'), {
    check: 'console-as-documented',
    expected: 'the same options, apart from call and registration licences',
    rows: ['EXP-11'],
    find: signal => findOptions(expressway, signal),
  })
  const replicated = { check: 'configuration-follows-the-primary', within: timeouts.copy, every: '2s' } as const
  await expectIfApplicable(
    story,
    message('step.same-routing', 'all peers have the zones, search rules and FindMe settings of {node}', {
      node: primary,
    }),
    {
      ...replicated,
      expected: 'the same in xConfiguration',
      rows: ['EXP-78'],
      find: signal => findRouting(expressway, primary, signal),
    },
  )
  await expectIfApplicable(
    story,
    message('step.shared-bandwidth', 'each peer counts the bandwidth that the others use'),
    {
      ...replicated,
      expected: 'ClusterUsage is above LocalUsage in a zone that another peer uses',
      rows: ['EXP-84'],
      find: signal => findBandwidth(expressway, signal),
    },
  )
}

/** The licences that Cisco's document lets differ between peers. */
const licences = /traversal calls?|rich media|\broom\b|\bdesktop\b/i

/**
 * A key is issued for one serial number, so peers are compared by the descriptions of their keys. Since X14.2, licences
 * come only from Smart Licensing, and equal keys say nothing about them.
 */
async function findOptions({ cluster, console }: Expressway, signal: AbortSignal): Promise<Finding> {
  if (cluster.target.twin) return { inapplicable: 'a twin’s option keys enable nothing' }
  const peers = await Promise.all(
    cluster.nodes.map(async node => {
      const status = await console.statusOrNone(node, 'Options', signal)
      const keys = blocksIn(status).flatMap(([, block]) => (valuesCalled(block, ['Key']).length > 0 ? [block] : []))
      const options = keys.map(key => valuesCalled(key, ['Description'])[0] ?? '')
      return { node, options: options.length === 0 && !isBlank(status) ? [''] : options }
    }),
  )
  const all = new Set(peers.flatMap(({ options }) => options))
  if (all.size === 0) return { inapplicable: 'no peer has an option key' }
  if (all.has('')) return { unreadable: '`xStatus Options` does not describe every key' }
  const common = [...all].filter(option => !licences.test(option))
  const unshared = common.filter(option => peers.some(({ options }) => !options.includes(option)))
  // Licences come in quantities.
  if (unshared.length > 0 && unshared.every(option => /^\d+\s/.test(option)))
    return { unreadable: `the peers differ in ${unshared.join(', ')}, which may be licences` }
  return unless(
    peers.flatMap(({ node, options }) =>
      common.filter(option => !options.includes(option)).map(option => `${node} lacks ${option}`),
    ),
    common.join(', ') || 'only keys for licences, which are not compared',
  )
}

const routing = { zone: 'Zones Zone ', 'search rule': 'Policy SearchRules ', 'FindMe setting': 'Policy FindMe ' }

async function findRouting(
  { cluster, console }: Expressway,
  primary: ClusterNode,
  signal: AbortSignal,
): Promise<Finding> {
  const routingOf = async (node: ClusterNode): Promise<Record<string, string>> => {
    const all = (await console.settings(node, '', signal)).map(({ path, value }) => ({ path: path.join(' '), value }))
    // Each peer may encrypt a password differently.
    const shared = all.filter(({ path }) => !/password/i.test(path))
    return listsIn(shared.filter(({ path }) => Object.values(routing).some(start => path.startsWith(start))))
  }
  const wanted = await routingOf(primary)
  const [lacking] =
    Object.entries(routing).find(([, start]) => !Object.keys(wanted).some(path => `${path} `.startsWith(start))) ?? []
  if (lacking !== undefined) return { inapplicable: `${primary} has no ${lacking}` }
  const differences = await Promise.all(
    cluster.nodes
      .filter(node => node !== primary)
      .map(async node => {
        const own = await routingOf(node)
        const other = Object.keys({ ...wanted, ...own }).filter(path => sorted(own[path]) !== sorted(wanted[path]))
        return other.map(path => `${node} differs in ${path}`)
      }),
  )
  return unless(differences.flat(), Object.keys(wanted).join(', '))
}

/** Peers may number the entries of a list differently. Search rules are ordered by their own Priority. */
function sorted(entries = ''): string {
  return entries.split('\n').toSorted().join('\n')
}

/** With `sip`, the probes hold a call through each peer. Calls come and go, so the figures are not added up. */
async function findBandwidth(expressway: Expressway, signal: AbortSignal): Promise<Finding> {
  const { cluster, console } = expressway
  const [first] = cluster.nodes
  if (cluster.target.twin) return { inapplicable: 'a twin does not count bandwidth' }
  // The document's table of ports has bandwidth management for Expressway-C only.
  if (first && (await systemUnit(expressway, first, 'Expressway', signal)) === 'True')
    return { inapplicable: 'the peers are Expressway-E' }
  const peers = await Promise.all(
    cluster.nodes.map(async node => ({ node, zones: usageIn(await console.statusOrNone(node, 'Zones', signal)) })),
  )
  if (peers.some(({ zones }) => zones.length === 0 || zones.some(({ local, all }) => Number.isNaN(local + all))))
    return { unreadable: '`xStatus Zones` shows no bandwidth' }
  const used = peers.flatMap(({ node, zones }) => zones.filter(({ local }) => local > 0).map(zone => ({ node, zone })))
  if (used.length === 0) return { unreadable: 'no call uses bandwidth (with `sip`, Haywire places calls)' }
  return unless(
    peers.flatMap(({ node, zones }) =>
      used
        .filter(other => other.node !== node)
        .filter(({ zone }) => !zones.some(({ name, local, all }) => name === zone.name && all > local))
        .map(other => `${node} does not count what ${other.node} uses in ${other.zone.name}`),
    ),
    used.map(({ node, zone }) => `${node} uses ${zone.local} of ${zone.all} kbps in ${zone.name}`).join(', '),
  )
}

/** The names are those of a published /status.xml of X8.11. */
function usageIn(status: XStatus): { name: string; local: number; all: number }[] {
  return blocksIn(status).flatMap(([name, zone]) => {
    const [, bandwidth] = Object.entries(zone).find(([part]) => plain(part) === 'bandwidth') ?? []
    if (typeof bandwidth !== 'object') return []
    const usage = (label: string): number => Number(valuesCalled(bandwidth, [label])[0])
    return { name: valuesCalled(zone, ['Name'])[0] ?? name, local: usage('LocalUsage'), all: usage('ClusterUsage') }
  })
}
