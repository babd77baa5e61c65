// How a peer announces a factory reset, what that leaves of it, and what it must not.
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { quote } from '../../access.ts'
import type { ClusterNode } from '../../cluster.ts'
import { hasRoot } from '../../faults/cut/ports.ts'
import type { ExpectedLine } from '../../logs.ts'
import { message } from '../../message.ts'
import type { ExpectOptions } from '../expectations.ts'
import { commandOn } from '../titles.ts'
import type { Expressway } from './expectations.ts'
import type { XStatus } from './parse/xstatus.ts'
import { deniedOn, peerAddresses } from './settings.ts'
import { systemUnit } from './system-unit.ts'

/** The log lines that are expected when a peer does a factory reset. */
export const resetTold: ExpectedLine[] = [
  {
    program: 'alarm',
    pattern: 'Id="150(?:09|13)"',
    why: 'the scenario asked for the factory reset that has begun, or failed',
    excusesBadNews: true,
  },
]

interface Before {
  optionKeys: string[]
  /** names and addresses that its owner gave it: of itself, its cluster, its DNS and NTP servers and its SIP domains */
  names: string[]
  /** by its fingerprint */
  certificate: string
  /** authorities, by their subjects */
  trusted: string[]
  /** software before X12.6 leaves both to it */
  keepsCertificates: boolean
}

/** All that a reset keeps or deletes, and that can be compared afterwards. */
export async function beforeReset(expressway: Expressway, node: ClusterNode): Promise<Before> {
  const { story } = expressway
  return {
    optionKeys: await optionKeysOf(expressway, node, story.signal),
    names: await namesOf(expressway, node, story.signal),
    certificate: await expressway.certificate(node, story.signal),
    trusted: await expressway.pagesOf(node).trusted(story.signal),
    keepsCertificates: keepsCertificates(await systemUnit(expressway, node, 'Version', story.signal)),
  }
}

/** Whether a factory reset does. A version that is not told is taken for a current one. */
export function keepsCertificates(version = ''): boolean {
  const [major, minor = 0] = (/\d+(?:\.\d+)*/.exec(version)?.[0] ?? '').split('.').map(Number)
  return major !== undefined && major > 0 && (major < 12 || (major === 12 && minor < 6))
}

/** Whether its pages say that the next restart resets it. */
export async function expectAnnounced(
  expressway: Expressway,
  node: ClusterNode,
  { isThere, ...options }: ExpectOptions & { isThere: boolean },
): Promise<void> {
  // The document has the banner without its words.
  const words = /factory[ -](?:reset|setting|default)/i
  await expressway.story.expect(message('step.what-pages-announce', 'what the pages of {node} announce', { node }), {
    check: 'gui-as-documented',
    expected: `${isThere ? 'a' : 'no'} factory reset`,
    within: '10s',
    ...options,
    every: '500ms',
    look: async signal => {
      const overview = await expressway.pagesOf(node).overview(signal)
      const found = words.test(overview)
      return { value: overview, satisfied: found === isThere, observed: found ? 'a factory reset' : 'none' }
    },
  })
}

/** Where a reset looks for the software with which it sets the machine up, by the document. */
const imageFolder = '/mnt/harddisk/factory-reset'
/** That much of a file of gigabytes is in hand at a time, in bytes. */
const pieceBytes = 3_000_000

/** The package of the target is in that folder, as somebody puts it there who has root's shell. */
export async function putImage(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { cluster, story } = expressway
  const { file = '' } = cluster.target.upgrade ?? {}
  const there = quote(`${imageFolder}/${basename(file)}`)
  await story.expect(
    message('step.put-into', 'put {file} into {folder} of {node}', { file: basename(file), folder: imageFolder, node }),
    {
      check: 'console-as-documented',
      expected: 'the whole file is there',
      acts: true,
      ...options,
      look: async signal => {
        await expressway.enterAsRoot(node, `mkdir -p ${imageFolder} && : > ${there}`, signal)
        for await (const piece of createReadStream(file, { highWaterMark: pieceBytes }))
          await expressway.enterAsRoot(node, `base64 -d >> ${there}`, signal, {
            stdin: (piece as Buffer).toString('base64'),
          })
        const size = Number(await expressway.enterAsRoot(node, `wc -c < ${there}`, signal))
        return { value: size, satisfied: size === (await stat(file)).size, observed: `${size} bytes` }
      },
    },
  )
}

/** Where a peer of a twin has none it is given one, of the form that they have. A real one keeps those that were bought. */
export async function haveOptionKey(expressway: Expressway, node: ClusterNode): Promise<void> {
  const { cluster, console, story } = expressway
  if (!cluster.target.twin || (await optionKeysOf(expressway, node, story.signal)).length > 0) return
  await story.step(commandOn('xCommand OptionKeyAdd', node), () =>
    console.enter(node, 'xCommand OptionKeyAdd Key: "116341E00-1-AAAAAAAA"', story.signal),
  )
}

/**
 * Console, pages and root's shell answer at the old address, to the old passwords and with the old host key, and the
 * option keys are still there. Nothing is left of the cluster, its configuration, the peer's own settings and LAN 2.
 */
export async function expectReset(
  expressway: Expressway,
  node: ClusterNode,
  {
    before,
    change,
    set,
    rows = [],
  }: { before: Before; change: string; set?: { path: string; value: string }; rows?: string[] },
): Promise<void> {
  const { cluster, console, timeouts, story } = expressway
  await story.expect(message('step.what-has-after-reset', 'what {node} has after the reset', { node }), {
    check: 'console-as-documented',
    expected:
      'its logins, the address of LAN 1 and its option keys, and no LAN 2, no name, no peer, no setting of the cluster',
    rows: ['EXP-50', ...rows],
    within: timeouts.whole,
    every: '500ms',
    look: async signal => {
      if (hasRoot(cluster.target)) await expressway.enterAsRoot(node, 'true', signal)
      const addresses = addressesIn(await console.status(node, 'NetworkInterface', signal))
      const keys = await optionKeysOf(expressway, node, signal)
      const names = await namesOf(expressway, node, signal)
      const wrong = [
        ...(peerAddresses(await console.settings(node, 'Alternates', signal)).length > 0 ? ['addresses of peers'] : []),
        ...((await deniedOn(console, node, signal)).some(({ name }) => name === change)
          ? [`the setting ${change}`]
          : []),
        ...(keys.join() === before.optionKeys.join() ? [] : [`the option keys ${keys.join(', ') || 'none'}`]),
        ...(addresses.join() === node.address('public') ? [] : [`the addresses ${addresses.join(', ') || 'none'}`]),
        ...names.filter(name => before.names.includes(name)).map(name => `the name ${name}`),
        ...(set && (await console.settings(node, set.path, signal)).some(({ value }) => value === set.value)
          ? [`${set.path}: ${set.value}`]
          : []),
      ]
      return { value: wrong, satisfied: wrong.length === 0, observed: wrong.join(', ') || 'just that' }
    },
  })
  await story.expect(message('step.certificates-after-reset', 'the certificates of {node} after the reset', { node }), {
    check: 'gui-as-documented',
    expected: before.keepsCertificates
      ? 'pages over HTTPS, with the same certificate as before, and all authorities that it trusted'
      : 'pages over HTTPS, with another certificate than before, and none of the authorities that it trusted',
    rows: ['EXP-50', 'EXP-51'],
    within: timeouts.whole,
    every: '500ms',
    look: async signal => {
      const isSame = (await expressway.certificate(node, signal)) === before.certificate
      const trusted = await expressway.pagesOf(node).trusted(signal)
      const wrong = [
        ...(isSame === before.keepsCertificates ? [] : [isSame ? 'the same certificate' : 'another certificate']),
        ...before.trusted
          .filter(subject => trusted.includes(subject) !== before.keepsCertificates)
          .map(subject => `${before.keepsCertificates ? 'no longer ' : ''}the authority ${subject}`),
      ]
      return { value: wrong, satisfied: wrong.length === 0, observed: wrong.join(', ') || 'just that' }
    },
  })
}

async function optionKeysOf({ console }: Expressway, node: ClusterNode, signal: AbortSignal): Promise<string[]> {
  const settings = await console.settings(node, 'Option', signal)
  return settings.flatMap(({ path, value }) => (/key$/i.test(path.join(' ')) && value !== '' ? [value] : [])).sort()
}

async function namesOf({ console }: Expressway, node: ClusterNode, signal: AbortSignal): Promise<string[]> {
  const settings = [
    ...(await console.settings(node, 'SystemUnit Name', signal)),
    ...(await console.settings(node, 'Alternates Cluster Name', signal)),
    ...(await console.settings(node, 'DNS Server', signal)),
    ...(await console.settings(node, 'NTP Server', signal)),
    ...(await console.settings(node, 'SIP Domain', signal)),
  ]
  return settings.flatMap(({ value }) => (value === '' ? [] : [value]))
}

/** IPv4 addresses of the network cards in `xStatus NetworkInterface`. */
function addressesIn(status: XStatus): string[] {
  return Object.entries(status).flatMap(([name, value]) => {
    if (typeof value === 'string') return []
    const { Address: address } = value
    return /^ipv4$/i.test(name) ? (typeof address === 'string' && address !== '' ? [address] : []) : addressesIn(value)
  })
}
