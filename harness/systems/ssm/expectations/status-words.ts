// Says in words what `ha_status` must show and what it showed, and names the lines that show it.
import { say, type Partially } from '../../../scenario/steps/matching.ts'
import type { HaStatus, Replication } from '../parse/ha-status.ts'

export const roleLine = /^\s*(?:Database is currently|(?:Database|DB) service not)/i

const clusterWords: Record<string, string> = {
  running: 'the cluster is running',
  stopped: 'the cluster is not running on this node',
  'not-enabled': 'HA is not enabled',
}

/** Says only the parts that `asked` has. */
export function sayStatus(status: Partially<HaStatus>, asked = status): string {
  const { cluster, pcsd, daemons, failedActions } = status
  const [replication, wanted] = [fieldsOf(status.replication), fieldsOf(asked.replication)]
  return [
    ...(wanted && replication ? sayReplication(replication, wanted) : []),
    asked.cluster && (clusterWords[String(cluster)] ?? say(cluster)),
    asked.pcsd && `PCSD status: ${say(pcsd) || 'none'}`,
    asked.daemons && `daemons: ${say(daemons) || 'none'}`,
    asked.failedActions && `failed actions: ${say(failedActions)}`,
  ]
    .filter(part => part !== undefined)
    .join('; ')
}

/** The lines from which the expected parts are read, whatever they say. */
export function linesAbout({ pcsd, daemons, failedActions, replication }: Partially<HaStatus>): RegExp[] {
  return [
    /^\s*(?:Error: |HA is not enabled)/,
    replication ? roleLine : undefined,
    fieldsOf(replication)?.toStandby && /^[\s|]*[\da-f]*[.:][\da-f.:]+\s*\||^\s*\(0 rows\)/,
    pcsd && /^\s*\S+(?: \(\S+\))?: (?:Online|Offline|Unable)/,
    daemons && /^\s*\S+: [a-z-]+\/[a-z-]+\s*$/,
    failedActions && /^\s*Failed (?:Resource )?Actions:/,
  ].filter(pattern => pattern !== undefined)
}

function sayReplication(
  { role, peer, toStandby = [], replayLocation }: Partially<Replication>,
  asked: Partially<Replication>,
): (string | undefined)[] {
  if (role === 'down') return ['the database is not running']
  const { name, address } = fieldsOf(peer) ?? {}
  const other = [name, address && `(${say(address)})`].filter(Boolean).join(' ')
  const direction = other && `, replicating ${role === 'slave' ? 'from' : 'to'} ${other}`
  const standbys = toStandby.map(({ clientAddr, state, writeLag, flushLag, replayLag } = {}) => {
    const lags = [writeLag, flushLag, replayLag].filter(lag => lag !== undefined)
    return ['standby', clientAddr, state, lags.length > 0 && `with lags ${lags.join(', ')}`].filter(Boolean).join(' ')
  })
  const replayed =
    replayLocation instanceof RegExp ? 'a replay location' : `replay location ${replayLocation ?? 'none'}`
  return [
    `replication${role === undefined ? '' : ` ${say(role)}`}${direction}`,
    asked.toStandby && (standbys.join(', ') || (role === 'slave' ? undefined : 'no standby connected')),
    asked.replayLocation === undefined ? undefined : replayed,
  ]
}

function fieldsOf<T>(part: T | RegExp): T | undefined {
  return part instanceof RegExp ? undefined : part
}
