// Defines a healthy SSM cluster: one database streams to the other, the VIP answers, and the GUI shows Normal.
import type { Check, ScenarioView } from '../../../check.ts'
import { clusterConverges, type ConvergenceFacts } from '../../../checks/recovery/cluster-converges.ts'
import { lacks, type Readings } from '../../../checks/analysis/evidence.ts'
import { failedRequests, healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
import type { Problem } from '../../../checks/analysis/samples.ts'
import {
  consolesOf,
  databasesOf,
  gapMs,
  haPagesOf,
  receiving,
  streaming,
  vipAnswersOf,
  whyNoHaPages,
  type ConsoleClaim,
  type Sql,
} from './readings.ts'
import { marks } from '../facts/values.ts'

const statement =
  'Within the limit after each heal, and until the next fault, one server is active, the standby replicates, the ' +
  'VIP answers and the GUI shows Normal.'

const databases: ConvergenceFacts<Sql> = {
  statement,
  probe: 'sql',
  limitMs: gapMs.sql,
  wrongOn(node, sql) {
    if (!sql) return `the database of ${node} did not answer`
    if (sql.inRecovery) return receiving(sql) ? undefined : `${node} was not receiving replication`
    return streaming(sql) ? undefined : `${node} had no streaming standby`
  },
  wrong: latest => notOne(latest, ({ inRecovery }) => !inRecovery, { role: 'primary', of: 'database' }),
  looks: view => samplesOf(view, databasesOf(view)),
  isPrimary: ({ inRecovery }) => !inRecovery,
}

/** For targets without SQL access. */
const consoles: ConvergenceFacts<ConsoleClaim> = {
  statement,
  probe: 'console',
  limitMs: gapMs.console,
  wrongOn(node, said) {
    if (!said) return `the console of ${node} did not answer`
    if (said.role === 'master' && said.unread) return said.unread === marks.notChecked ? undefined : null
    if (said.role === 'master') return said.streaming ? undefined : `${node} had no streaming standby`
    return said.role === 'slave' ? undefined : `${node} was not replicating`
  },
  wrong: latest => notOne(latest, ({ role }) => role === 'master', { role: 'master', of: 'server' }),
  looks: view => samplesOf(view, consolesOf(view)),
  isPrimary: ({ role }) => role === 'master',
}

defineHealth('ssm', view => (lacks(view, 'sql') ? healthBy(consoles, view) : healthBy(databases, view)))

const byDatabases = clusterConverges(databases)
const byConsoles = clusterConverges(consoles)
const judgeOf = (view: ScenarioView): Check => (lacks(view, 'sql') ? byConsoles : byDatabases)

export const clusterIsHealthy: Check = {
  ...byDatabases,
  applies: view => judgeOf(view).applies(view),
  measure: view => judgeOf(view).measure?.(view) ?? {},
  judge: view => judgeOf(view).judge(view),
}

function notOne<T>(
  latest: [node: string, value: T | undefined][],
  hasRole: (value: T) => boolean,
  { role, of }: { role: string; of: string },
): Problem {
  if (latest.some(([, value]) => value === undefined)) return null
  const nodes = latest.flatMap(([node, value]) => (value && hasRole(value) ? node : []))
  if (nodes.length === 1) return undefined
  return nodes.length === 0 ? `no ${of} was ${role}` : `${nodes.join(' and ')} were ${role}`
}

function samplesOf<T>(
  view: ScenarioView,
  nodes: (Readings<T> & { node: string })[],
): ReturnType<ConvergenceFacts<T>['looks']> {
  const gui = haPagesOf(view)
  const wire = vipAnswersOf(view)
  const page = {
    absent: 'there is no sample of the GUI',
    places: [gui.readings],
    limitMs: gapMs.gui,
    objections: gui.readings.flatMap(({ t, end, value }) =>
      value ? [{ t, end, why: value.cluster === 'Normal' ? undefined : 'the GUI showed Degraded' }] : [],
    ),
  }
  return {
    nodes: new Map(nodes.map(({ node, readings }) => [node, readings])),
    odd: [gui, ...nodes, ...wire].flatMap(({ odd }) => odd),
    others: [
      ...(whyNoHaPages(view) === undefined ? [page] : []),
      {
        absent: 'there is no HTTPS response',
        places: wire.map(({ readings }) => readings),
        limitMs: gapMs['vip-https'],
        endpoint: 'shared',
        objections: wire.flatMap(({ from, readings }) =>
          failedRequests(readings, `requests to the VIP from ${from} failed`),
        ),
      },
    ],
  }
}
