// Upgrades one peer through its web UI, and checks its version and settings afterwards.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import type { SoftwarePackage } from '../../../target/target.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { haveOptionKey } from './factory-reset.ts'
import { installByPage, newSoftware } from '../faults/new-software.ts'
import { systemUnit } from '../access/system-unit.ts'

/** Upgrades a peer with the target's package, even if it already has that version, and waits until it answers again. */
export function upgrade(expressway: Expressway, node: ClusterNode, options: ExpectOptions = {}): Promise<void> {
  const { story } = expressway
  return expectUpgraded(expressway, node, options, async ({ file, version }) => {
    await story.step(message('fault.upgrade-node-to-version', 'upgrade {node} to {version}', { node, version }), () =>
      installByPage(expressway.pagesOf(node), file, story.signal),
    )
    await expressway.comesBack(node)
  })
}

/** Upgrades a peer as a fault, so that the checks on clients know why the peer is down. */
export function upgradeAsFault(expressway: Expressway, node: ClusterNode): Promise<void> {
  return expectUpgraded(expressway, node, {}, async software => {
    const rebooting = await expressway.cluster.inject(newSoftware(node, software), { for: '60min' })
    await rebooting.heal()
    await expressway.answers(node)
  })
}

/** Expects the peer to have the new version and all of its own settings after `install`. */
async function expectUpgraded(
  expressway: Expressway,
  node: ClusterNode,
  options: ExpectOptions,
  install: (software: SoftwarePackage) => Promise<void>,
): Promise<void> {
  const { cluster, story, timeouts } = expressway
  const { file = '', version = '' } = cluster.target.upgrade ?? {}
  // An upgrade cannot be undone, so it needs a state that was understood.
  story.requireNoDoubt()
  await haveOptionKey(expressway, node)
  await systemUnit(expressway, node, 'Version', story.signal)
  const before = await ownSettings(expressway, node, story.signal)
  await install({ file, version })
  // The reboot has ended the browser session.
  await expressway.pagesOf(node).close()
  await story.expect(message('step.version', 'the version of {node}', { node }), {
    check: 'console-as-documented',
    expected: version,
    within: timeouts.healthy,
    ...options,
    every: '500ms',
    look: async signal => {
      const found = await systemUnit(expressway, node, 'Version', signal)
      return { value: found, satisfied: found?.toLowerCase() === version.toLowerCase(), observed: found ?? 'none' }
    },
  })
  await story.expect(message('step.own-settings', 'the per-peer settings of {node}', { node }), {
    check: 'console-as-documented',
    expected: `unchanged: ${pathsOf(before)}`,
    ...options,
    look: async signal => {
      const found = await ownSettings(expressway, node, signal)
      const missing = before.filter(({ path, value }) => !found.some(now => now.path === path && now.value === value))
      return {
        value: missing,
        satisfied: missing.length === 0,
        observed: missing.length === 0 ? 'unchanged' : `changed or missing: ${pathsOf(missing)}`,
      }
    },
  })
}

interface OwnSetting {
  path: string
  value: string
}

/** The settings that do not replicate. Passwords are skipped, because an upgrade may encrypt them again. */
async function ownSettings({ console }: Expressway, node: ClusterNode, signal: AbortSignal): Promise<OwnSetting[]> {
  const settings: OwnSetting[] = []
  for (const part of ['SystemUnit Name', 'Option', 'DNS', 'NTP'])
    for (const { path, value } of await console.settings(node, part, signal))
      settings.push({ path: path.join(' '), value })
  return settings.filter(({ path, value }) => value !== '' && !/pass(phrase|word)/i.test(path))
}

/** Only the paths, because the values include option keys. */
function pathsOf(settings: OwnSetting[]): string {
  return settings.map(({ path }) => path).join(', ') || 'none'
}
