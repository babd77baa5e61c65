// Defines a healthy SSM cluster: one database streams to the other, the VIP answers, and the GUI shows Normal.
import type { Check, ScenarioView } from '../../../check.ts'
import { clusterConverges, type ConvergenceFacts } from '../../../checks/cluster-converges.ts'
import { lacks, type Readings } from '../../../checks/analysis/evidence.ts'
import { healthBy } from '../../../checks/analysis/health.ts'
import { defineHealth } from '../../../checks/analysis/phases.ts'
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

const statement =
  'Within the limit after each heal, and until the next fault, one server is active, the standby replicates, the ' +
  'VIP answers and the GUI shows Normal.'

const databases: ConvergenceFacts<Sql> = {
  statement,
  probe: 'sql',
  limitMs: gapMs.sql,
  wrong(latest) {
    const down = latest.find(([, sql]) => sql === undefined)
    if (down) return `the database of ${down[0]} did not answer`
    const primaries = latest.filter(([, sql]) => sql?.inRecovery === false)
    const [primary] = primaries
    if (!primary || primaries.length > 1)
      return primary ? `${primaries.map(([node]) => node).join(' and ')} were primary` : 'no database was primary'
    if (primary[1] && !streaming(primary[1])) return `${primary[0]} had no streaming standby`
    const idle = latest.find(([, sql]) => sql?.inRecovery === true && !receiving(sql))
    return idle ? `${idle[0]} was not receiving replication` : undefined
  },
  looks: view => samplesOf(view, databasesOf(view)),
  isPrimary: ({ inRecovery }) => !inRecovery,
}

/** For targets without SQL access. */
const consoles: ConvergenceFacts<ConsoleClaim> = {
  statement,
  probe: 'console',
  limitMs: gapMs.console,
  wrong(latest) {
    const silent = latest.find(([, said]) => said === undefined)
    if (silent) return `the console of ${silent[0]} did not answer`
    const masters = latest.filter(([, said]) => said?.role === 'master')
    const [master] = masters
    if (!master || masters.length > 1)
      return master ? `${masters.map(([node]) => node).join(' and ')} were master` : 'no server was master'
    if (!master[1]?.streaming) return `${master[0]} had no streaming standby`
    const idle = latest.find(([, said]) => said?.role !== 'master' && said?.role !== 'slave')
    return idle ? `${idle[0]} was not replicating` : undefined
  },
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
        servesClients: true,
        objections: wire.flatMap(({ from, readings }) =>
          readings.map(({ t, end, value }) => ({
            t,
            end,
            source: from,
            why: value?.ok ? undefined : `requests to the VIP from ${from} failed`,
          })),
        ),
      },
    ],
  }
}
