// Assertions about a factory reset: how a peer announces it, what it must keep, and what it must delete.
import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { quote } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { hasRoot } from '../../../faults/network/partition/ports.ts'
import type { ExpectedLine } from '../../../logs.ts'
import { message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { commandOn } from '../../../scenario/titles.ts'
import type { Expressway } from './expectations.ts'
import type { XStatus } from '../parse/xstatus.ts'
import { clusterSettingsOn, deniedOn } from '../access/settings.ts'
import { systemUnit } from '../access/system-unit.ts'
import { notChecked, Unreadable } from '../../../unreadable.ts'
import { isBefore } from '../facts/machine.ts'
import { blocksIn, plain, valuesCalled } from '../parse/wording.ts'
import { isDistrust } from '../../../access/http/trust.ts'
import { messageOf } from '../../../text/error-text.ts'

/** The log lines that are expected when a peer does a factory reset. */
export const factoryResetLines: ExpectedLine[] = [
  {
    program: 'alarm',
    pattern: 'Id="150(?:09|13)"',
    why: 'the scenario requested this factory reset',
    excusesBadNews: true,
  },
]

interface Before {
  optionKeys: string[]
  /** configured names and addresses: of the peer, its cluster, its DNS and NTP servers and its SIP domains */
  names: string[]
  /** the server certificate's fingerprint */
  certificate: string
  /** the subjects of the trusted CAs */
  trusted: string[]
  /** before X12.6, a reset keeps the certificate and the trusted CAs */
  keepsCertificates: boolean
}

/** Records what a factory reset keeps or deletes, for `expectReset` to compare. */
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

/** Whether a factory reset of this version keeps the certificates. An unknown version counts as a current one. */
export function keepsCertificates(version = ''): boolean {
  return isBefore(version, 12, 6) ?? false
}

/** Expects the web UI to announce a factory reset at the next restart, or not to if `isThere` is false. */
export async function expectAnnounced(
  expressway: Expressway,
  node: ClusterNode,
  { isThere, ...options }: ExpectOptions & { isThere: boolean },
): Promise<void> {
  const { target } = expressway.cluster
  // Cisco's document mentions the banner but not its wording, so a real peer may use other words.
  const words = /factory[ -](?:reset|setting|default)/i
  await expressway.story.expect(message('step.what-pages-announce', 'what the web UI of {node} announces', { node }), {
    check: 'gui-as-documented',
    expected: `${isThere ? 'a' : 'no'} factory reset`,
    within: '10s',
    ...options,
    every: '500ms',
    look: async signal => {
      const overview = await expressway.pagesOf(node).overview(signal)
      const found = words.test(overview)
      if (isThere && !found && !target.twin) throw notChecked('Status > Overview does not mention a factory reset')
      return { value: overview, satisfied: found === isThere, observed: found ? 'a factory reset' : 'none' }
    },
  })
}

/** The folder in which a factory reset expects the software image, according to Cisco's document. */
const imageFolder = '/mnt/harddisk/factory-reset'
/** The image can be gigabytes, so it is sent in chunks of this many bytes. */
const pieceBytes = 3_000_000

/** Copies the target's upgrade package into the peer's factory reset folder, through the root shell. */
export async function putImage(expressway: Expressway, node: ClusterNode, options: ExpectOptions): Promise<void> {
  const { cluster, story } = expressway
  const { file = '' } = cluster.target.upgrade ?? {}
  const there = quote(`${imageFolder}/${basename(file)}`)
  await story.expect(
    message('step.put-into', 'copy {file} to {folder} on {node}', { file: basename(file), folder: imageFolder, node }),
    {
      check: 'console-as-documented',
      expected: 'the complete file is there',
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

/** Adds a dummy option key to a twin's peer that has none. A real peer keeps the keys that were bought for it. */
export async function haveOptionKey(expressway: Expressway, node: ClusterNode): Promise<void> {
  const { cluster, console, story } = expressway
  if (!cluster.target.twin || (await optionKeysOf(expressway, node, story.signal)).length > 0) return
  await story.step(commandOn('xCommand OptionKeyAdd', node), () =>
    console.enter(node, 'xCommand OptionKeyAdd Key: "116341E00-1-AAAAAAAA"', story.signal),
  )
}

/**
 * Expects the state after a factory reset. The console, web UI and root shell answer at the old address with the old
 * passwords and host key, and the option keys remain. The cluster, its configuration, the peer's own settings and LAN 2
 * are gone.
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
  const title = message('step.what-has-after-reset', 'the configuration of {node} after the reset', { node })
  const asserted = await story.expect(title, {
    check: 'console-as-documented',
    expected: 'its logins, LAN 1 address and option keys; no LAN 2, names, peers or cluster settings',
    rows: ['EXP-50', ...rows],
    within: timeouts.healthy,
    every: '500ms',
    look: async signal => {
      if (hasRoot(cluster.target)) await expressway.enterAsRoot(node, 'true', signal)
      const addresses = addressesIn(await console.statusOrNone(node, 'NetworkInterface', signal))
      const keys = await optionKeysOf(expressway, node, signal)
      const names = await namesOf(expressway, node, signal)
      const wrong = [
        ...((await clusterSettingsOn(console, node, signal)).peers.length > 0 ? ['peer addresses'] : []),
        ...((await deniedOn(console, node, signal)).some(({ name }) => name === change)
          ? [`the setting ${change}`]
          : []),
        ...(keys.join() === before.optionKeys.join() ? [] : [`the option keys ${keys.join(', ') || 'none'}`]),
        ...(addresses.length === 0 || addresses.join() === node.address('public')
          ? []
          : [`the addresses ${addresses.join(', ')}`]),
        ...names.filter(name => before.names.includes(name)).map(name => `the name ${name}`),
        ...(set && (await console.settings(node, set.path, signal)).some(({ value }) => value === set.value)
          ? [`${set.path}: ${set.value}`]
          : []),
      ]
      if (wrong.length === 0 && addresses.length === 0)
        throw new Unreadable('`xStatus NetworkInterface` shows no IPv4 Address')
      const kept = `no peers, the address ${addresses.join()}, and the same ${keys.length} option keys`
      return { value: wrong, satisfied: wrong.length === 0, observed: wrong.join(', ') || kept }
    },
  })
  // If the check is left out, nothing shows that the test data is gone.
  if (asserted) expressway.wasReset(node)
  await story.expect(message('step.certificates-after-reset', 'the certificates of {node} after the reset', { node }), {
    check: 'gui-as-documented',
    expected: before.keepsCertificates
      ? 'the web UI over HTTPS, with the same certificate and trusted CAs as before'
      : 'the web UI over HTTPS, with a new certificate and none of the previously trusted CAs',
    rows: ['EXP-50', 'EXP-51'],
    within: timeouts.healthy,
    every: '500ms',
    look: async signal => {
      const isSame = (await expressway.certificate(node, signal)) === before.certificate
      const trusted = await expressway
        .pagesOf(node)
        .trusted(signal)
        .catch((error: unknown) => {
          if (isSame || before.keepsCertificates || hasRoot(cluster.target) || !isDistrust(messageOf(error)))
            throw error
          throw notChecked('only a root shell can verify the new certificate, so Haywire did not log in to the web UI')
        })
      const wrong = [
        ...(isSame === before.keepsCertificates ? [] : [isSame ? 'the same certificate' : 'a new certificate']),
        ...before.trusted
          .filter(subject => trusted.includes(subject) !== before.keepsCertificates)
          .map(subject => `${before.keepsCertificates ? 'no longer' : 'still'} trusts ${subject}`),
      ]
      const seen = `${isSame ? 'the same' : 'a new'} certificate; trusted CAs: ${trusted.join(', ') || 'none'}`
      return { value: wrong, satisfied: wrong.length === 0, observed: wrong.join(', ') || seen }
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
  return blocksIn(status).flatMap(([name, block]) => (plain(name) === 'ipv4' ? valuesCalled(block, ['Address']) : []))
}
