// Asserts that the nodes are set up as the manual says: bonds, packages, time servers, shared folders and logs.
import { quote } from '../../../access.ts'
import { longTimeouts } from '../../../access/http/exchange.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { expectIfApplicable, unless, type Finding } from '../../../scenario/steps/if-applicable.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import { nodeAt } from '../access/console.ts'
import type { Zstack } from './expectations.ts'
import { hostAt, hostsIn } from '../access/hosts.ts'
import { wordingFor } from '../labels.ts'

const check = 'console-as-documented'

/** Expects the switch to speak LACP on every connected port of each node's LACP bonds. */
export async function expectLacp(zstack: Zstack): Promise<void> {
  await expectIfApplicable(zstack.story, message('step.lacp', 'the switch ports of each bond use LACP'), {
    check,
    expected: 'every connected link is aggregated, with an LACP partner',
    rows: ['ZST-06'],
    async find(signal) {
      const printed = await onEach(zstack, 'grep -H . /proc/net/bonding/* 2>/dev/null', signal)
      const bonds = printed.flatMap(({ node, stdout }) => lacpBonds(node, stdout))
      if (bonds.length === 0) return { inapplicable: 'no node has a connected LACP bond' }
      const silent = bonds.find(({ text }) => !text.includes('Partner Mac Address'))
      if (silent) return { unreadable: `${silent.name} does not show its LACP partner` }
      return unless(
        bonds.flatMap(({ name, text }) => withoutLacp(text).map(why => `${name}: ${why}`)),
        bonds.map(({ name }) => name).join(', '),
      )
    },
  })
}

/** Expects the packages, time servers, shared folders and logs that the manual describes. Changes nothing. */
export async function expectNodeSetup(zstack: Zstack, configuration: ClusterConfiguration): Promise<void> {
  const { story, cluster } = zstack
  await expectIfApplicable(story, message('step.ha-log-folder', 'the logs of the HA suite on each node'), {
    check,
    expected: `a file in ${logFolder} that is not empty`,
    rows: ['ZST-50'],
    find: signal => findLogs(zstack, signal),
  })
  await expectIfApplicable(story, message('step.virtualization-packages', 'the virtualization packages on each node'), {
    check,
    expected: wordingFor(cluster.target).virtualizationPackages[0],
    rows: ['ZST-10'],
    find: signal => findPackages(zstack, signal),
  })
  await expectIfApplicable(story, message('step.time-sources', 'the time sources of the nodes that are time servers'), {
    check,
    expected: 'no time server lists itself in chronyc sources',
    rows: ['ZST-22'],
    find: signal => findTimeSources(zstack, configuration, signal),
  })
  await expectIfApplicable(
    story,
    message('step.storages-mounted', 'the folders for images and VM disks on each node'),
    {
      check,
      expected: 'both are mounted',
      rows: ['ZST-87'],
      find: signal => findMounts(zstack, signal),
    },
  )
}

/** Splits the output of `grep -H` by file, and keeps the connected bonds in mode 802.3ad. */
function lacpBonds(node: ClusterNode, printed: string): { name: string; text: string }[] {
  const lines = Array.from(printed.matchAll(/^\/proc\/net\/bonding\/([^:]+):(.*)$/gm))
  return Array.from(
    Map.groupBy(lines, ([, bond]) => bond),
    ([bond, own]) => ({ name: `${bond} of ${node}`, text: own.map(([, , line]) => line).join('\n') }),
  ).filter(({ text }) => /^Bonding Mode: IEEE 802\.3ad/m.test(text) && /^MII Status: up/m.test(text))
}

/** The format is that of Linux, Documentation/networking/bonding.rst. A link that is down has no partner. */
function withoutLacp(bond: string): string[] {
  const [active = '', ...links] = bond.split(/^Slave Interface: /m)
  const aggregator = (text: string): string | undefined => /Aggregator ID: (\d+)/.exec(text)?.[1]
  if (/Partner Mac Address: (?:00:){5}00/.test(active)) return ['the switch does not answer LACP']
  return links
    .filter(link => /^MII Status: up/m.test(link) && aggregator(link) !== aggregator(active))
    .map(link => `${link.split('\n')[0]} is not aggregated with the other link`)
}

const logFolder = '/var/log/z/'

async function findLogs(zstack: Zstack, signal: AbortSignal): Promise<Finding> {
  const [logs] = wordingFor(zstack.cluster.target).haLogs
  if (!logs.startsWith(logFolder)) return { inapplicable: `the target file says that the logs are ${logs}` }
  const found = await onEach(zstack, `find ${logFolder} -type f -size +0 | sort | tail -n 3`, signal)
  return unless(
    found.flatMap(({ node, stdout }) => (stdout === '' ? `${node} has none` : [])),
    found.map(({ node, stdout }) => `${node}: ${stdout.replaceAll('\n', ', ')}`).join('; '),
  )
}

async function findPackages(zstack: Zstack, signal: AbortSignal): Promise<Finding> {
  const { target } = zstack.cluster
  if (target.twin) return { inapplicable: 'a twin runs Debian, whose packages have other names' }
  const [names] = wordingFor(target).virtualizationPackages
  const found = await onEach(zstack, `LC_ALL=C rpm -q ${names.split(/\s+/).map(quote).join(' ')}`, signal)
  const without = found.find(({ stdout }) => stdout === '')
  if (without) return { unreadable: `rpm printed nothing on ${without.node}: ${without.stderr}` }
  const missing = found.flatMap(({ node, code, stdout }) =>
    code === 0 ? [] : `${node}: ${(stdout.match(/^.*not installed$/gm) ?? [stdout]).join(', ')}`,
  )
  const hint = 'if your release has other packages, list them in `labels.virtualizationPackages`'
  return unless(missing.length > 0 ? [...missing, hint] : [], found[0]?.stdout.replaceAll('\n', ', ') ?? '')
}

async function findTimeSources(
  zstack: Zstack,
  { ChronyServers }: ClusterConfiguration,
  signal: AbortSignal,
): Promise<Finding> {
  const { target, nodes } = zstack.cluster
  if (target.twin) return { inapplicable: "a twin's nodes use their host's clock" }
  const listed = ((ChronyServers ?? []) as string[]).map(server => server.trim())
  const servers = nodes.filter(({ name }) => listed.some(server => server === name || nodeAt(target, server) === name))
  if (servers.length === 0) return { inapplicable: 'no node is in ChronyServers' }
  const found = await onEach(zstack, 'chronyc -n sources', signal, servers)
  const silent = found.find(({ code }) => code !== 0)
  if (silent) return { unreadable: `chronyc failed on ${silent.node}: ${silent.stdout || silent.stderr}` }
  // `^` marks a server and `=` a peer; the next character is its state (chronyc(1), "sources").
  const sources = found.map(({ node, stdout }) => ({ node, all: stdout.match(/(?<=^[\^=].\s+)\S+/gm) ?? [] }))
  return unless(
    sources.flatMap(({ node, all }) =>
      all
        .filter(source => ['127.0.0.1', '::1', ...Object.values(node.addresses)].includes(source))
        .map(source => `${node} synchronizes with its own address ${source}`),
    ),
    sources.map(({ node, all }) => `${node}: ${all.join(', ') || 'no source'}`).join('; '),
  )
}

/** The fields of the API's storage inventories that say where a storage must be mounted. */
interface Storage {
  uuid: string
  url?: string
  type?: string
  attachedClusterUuids?: string[]
}

async function findMounts(zstack: Zstack, signal: AbortSignal): Promise<Finding> {
  const { api, cluster } = zstack
  if (cluster.target.twin) return { inapplicable: 'a twin keeps its disks on a volume of the container engine' }
  const list = (path: string): Promise<Storage[]> => api.readAll<Storage>(path, { patience: longTimeouts, signal })
  const isExport = ({ url = '' }: Storage): boolean => /^\S+:\/(?!\/)/.test(url)
  const hosts = await hostsIn(api, signal)
  const images = (await list('/backup-storage')).filter(isExport)
  const disks = (await list('/primary-storage')).filter(each => isExport(each) || each.type === 'SharedMountPoint')
  const mounted = await onEach(zstack, 'cat /proc/mounts', signal)
  const wanted = mounted.map(({ node, stdout }) => {
    const { clusterUuid = '' } = hostAt(cluster.target, hosts, node.name)
    return { node, stdout, own: disks.filter(each => each.attachedClusterUuids?.includes(clusterUuid)) }
  })
  if (images.length === 0 || wanted.some(({ own }) => own.length === 0))
    return { inapplicable: 'the image server and the primary storage are not both on a shared file system' }
  // Other zones may have image servers of their own, so one of them is enough.
  return unless(
    wanted.flatMap(({ node, stdout, own }) => {
      const isMissing = ({ url = '' }: Storage): boolean => !isMounted(url, stdout)
      const missing = [...(images.every(isMissing) ? images : []), ...own.filter(isMissing)]
      return missing.map(({ url }) => `${node} has not mounted ${url}`)
    }),
    [...new Set([...images, ...wanted.flatMap(({ own }) => own)])].map(({ url }) => url).join(', '),
  )
}

/** `url` is an export, whose server a node may know by another name, or the local folder of a shared mount point. */
function isMounted(url: string, mounts: string): boolean {
  const folder = (path = ''): string => path.replace(/^\S+:(?=\/)/, '').replace(/\/*$/, '/')
  return mounts.split('\n').some(line => {
    const [source = '', place] = line.split(' ')
    return url.startsWith('/')
      ? folder(url) === folder(place) || (source.includes(':/') && folder(url).startsWith(folder(place)))
      : source.includes(':/') && folder(source) === folder(url)
  })
}

function onEach(
  { cluster }: Zstack,
  command: string,
  signal: AbortSignal,
  nodes: readonly ClusterNode[] = cluster.nodes,
): Promise<{ node: ClusterNode; code: number | null; stdout: string; stderr: string }[]> {
  return Promise.all(
    nodes.map(async node => {
      const { code, stdout, stderr } = await cluster.access
        .console(node.name)
        .run(command, { signal, timeoutMs: 20_000 })
      return { node, code, stdout: stdout.replaceAll('\r', '').trim(), stderr: stderr.trim() }
    }),
  )
}
