// The evidence for the split-brain check: each server's flight record, SQL, ARP and the responses to clients.
import type { PrimaryFacts } from '../../../checks/primary/no-split-brain.ts'
import { evidenceOf, lacks } from '../../../checks/analysis/evidence.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { roleSamplesOf } from '../../../checks/analysis/roles.ts'
import { accounts } from '../workload/writes.ts'
import { activeServers, databasesOf, gapMs, vipAnswersOf, vipClaimsOf } from './readings.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const activeServer: PrimaryFacts = {
  name: storedId('check', 'no-split-brain', 'ssm'),
  statement:
    'At most one server is active at any time, according to flight records, SQL, ARP and client responses. A ' +
    'frozen server may briefly claim to be active after it resumes, but acknowledges nothing.',
  holder: 'active server',
  witnesses(view) {
    const seen = [...(lacks(view, 'sql') ? [] : ['sql']), ...(lacks(view, 'client') ? [] : ['vip-arp'])]
    return seen.length > 0 ? seen : ['own-tcp']
  },
  door: 'the VIP',
  applies: view => ['flight', 'sql', 'vip-arp'].some(probe => evidenceOf(view).samples.has(probe)),
  claimed(view) {
    const sql = databasesOf(view)
    return [
      {
        what: lacks(view, 'recorder')
          ? 'both served on their own addresses'
          : 'their flight records show that both had the VIP, accepted writes or were primary',
        skewMs: clockSkew(view),
        ...activeServers(view),
      },
      {
        what: 'SQL shows that neither database was in recovery',
        held: roleSamplesOf(
          new Map(sql.map(({ node, readings }) => [node, readings])),
          ({ inRecovery }) => !inRecovery,
        ),
        limitMs: gapMs.sql,
        missing: sql.flatMap(({ odd }) => odd),
      },
    ]
  },
  seen: view => [
    {
      what: 'both claimed the VIP alternately by ARP',
      deeds: vipClaimsOf(view).readings.flatMap(({ t, value }) => (value ? [{ t, end: t, who: value.owner }] : [])),
    },
    {
      what: 'both answered clients at the VIP alternately',
      deeds: vipAnswersOf(view).flatMap(({ readings }) =>
        readings.flatMap(({ t, end, value }) => (value?.ok && value.server ? [{ t, end, who: value.server }] : [])),
      ),
    },
    {
      what: 'both acknowledged accounts alternately',
      deeds: attemptsOf(view, accounts).flatMap(({ outcome, node, invoked, completed }) =>
        outcome === 'ok' && node ? [{ t: invoked, end: completed, who: node }] : [],
      ),
      never: true,
    },
  ],
}
