// Steps that read each server's role from `ha_status`.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { shows, type Partially } from '../../../scenario/steps/matching.ts'
import type { HaStatus, Lag, Standby } from '../parse/ha-status.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { SsmParts } from './parts.ts'
import { markJudged } from '../../../scenario/steps/notes.ts'
import { linesAbout, roleLine, sayStatus } from './status-words.ts'
import { changed, told } from '../facts/values.ts'
import { ifReadable } from '../../../unreadable.ts'

export async function activeServer(ssm: SsmParts, among = ssm.cluster.nodes): Promise<ClusterNode> {
  const roles = await Promise.all(
    among.map(async node => ({
      node,
      role: (await ssm.console.haStatus(node, ssm.story.signal)).status.replication?.role,
    })),
  )
  const masters = roles.filter(({ role }) => role === 'master')
  const [only, ...more] = masters
  if (!only || more.length > 0)
    throw new Error(
      'expected exactly one replication master; ' +
        roles.map(({ node, role }) => `${node} says ${role ?? 'that HA is not enabled'}`).join(', '),
    )
  return only.node
}

export async function expectStatus(
  ssm: SsmParts,
  node: ClusterNode,
  expected: Partially<HaStatus>,
  wait: ExpectOptions = {},
): Promise<HaStatus | undefined> {
  return ssm.story.expect(commandOn('ha_status', node), {
    check: 'console-as-documented',
    expected: sayStatus(expected),
    every: '500ms',
    ...wait,
    look: async signal => {
      const { status } = await ssm.console.haStatus(node, signal)
      markJudged(linesAbout(expected))
      const found = shows(withPlainLags(status), expected)
      return { ...found, observed: ifReadable(() => sayStatus(found.value, expected)) || found.observed }
    },
  })
}

export function statusNow(ssm: SsmParts, node: ClusterNode): Promise<HaStatus | undefined> {
  return ssm.story.step(commandOn('ha_status', node), async () => {
    if (ssm.story.dryRun) return undefined
    return (await ssm.console.haStatus(node, ssm.story.signal).catch(() => undefined))?.status
  })
}

export async function expectMasterDespite(
  ssm: SsmParts,
  survivor: ClusterNode,
  early: HaStatus | undefined,
): Promise<void> {
  // The document says that these may happen, so each is verified only if it did.
  const happened = {
    'SSM-16': failuresIn(early).length > 0,
    'SSM-17': ifReadable(() => early && early.replication?.role !== 'master'),
  }
  await ssm.story.expect(
    message('step.master-despite', '{node} is master, despite failed actions or an outdated role line', {
      node: survivor,
    }),
    {
      check: 'console-as-documented',
      expected: 'replication master',
      rows: Object.entries(happened).flatMap(([id, did]) => (did || ssm.story.dryRun ? id : [])),
      look: async signal => {
        const { status } = await ssm.console.haStatus(survivor, signal)
        const { replication } = status
        markJudged([roleLine])
        const failed = [...failuresIn(early), ...failuresIn(status)]
        return {
          value: replication,
          satisfied: replication?.role === 'master',
          observed:
            `role ${replication?.role ?? 'none'}; right after the stop: ${told(() => early?.replication?.role ?? 'not read')}; ` +
            `failed actions: ${[...new Set(failed)].join(', ') || 'none'}`,
        }
      },
    },
  )
}

/** They only explain the result, so unreadable ones are left out. */
function failuresIn(status: HaStatus | undefined): string[] {
  const actions = ifReadable(() => status?.failedActions) ?? []
  return actions.map(({ operation, node, reason }) => `${operation} on ${node} (${reason})`)
}

/**
 * Normalizes lags. Some releases report them as durations, empty while idle. An empty lag or one below a second
 * corresponds to 0 bytes in other releases.
 */
function withPlainLags(status: HaStatus): HaStatus {
  const plain = (lag: Lag): Lag => (lag === null || (typeof lag === 'string' && lag.startsWith('00:00:00')) ? 0 : lag)
  const plainLags = (standby: Standby): Standby =>
    changed(standby, { writeLag: plain, flushLag: plain, replayLag: plain })
  return changed(status, {
    replication: replication => replication && changed(replication, { toStandby: all => all.map(plainLags) }),
  })
}
