// Only one SSM server is active: by its own record, by SQL, on the wire and to clients.
import type { PrimaryFacts } from '../../../checks/one-holder-at-a-time.ts'
import { evidenceOf, lacks } from '../../../checks/analysis/evidence.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { heldBy } from '../../../checks/analysis/roles.ts'
import { accounts } from '../writes.ts'
import { activeServers, databasesOf, gapMs, vipAnswersOf, vipClaimsOf } from './readings.ts'

export const activeServer: PrimaryFacts = {
  name: 'one-active-at-a-time',
  statement:
    'At most one server is active at any moment, by its own record, by SQL, on the wire and to clients. One that was frozen may claim to be for a moment after its thaw, and acknowledges nothing.',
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
          : 'by their own flight records both held the VIP, took writes or were primary',
        skewMs: clockSkew(view),
        ...activeServers(view),
      },
      {
        what: 'by SQL neither database was in recovery',
        held: heldBy(new Map(sql.map(({ node, readings }) => [node, readings])), ({ inRecovery }) => !inRecovery),
        limitMs: gapMs.sql,
        missing: sql.flatMap(({ odd }) => odd),
      },
    ]
  },
  seen: view => [
    {
      what: 'on the wire the VIP was claimed by both in turn',
      deeds: vipClaimsOf(view).readings.flatMap(({ t, value }) => (value ? [{ t, end: t, who: value.owner }] : [])),
    },
    {
      what: 'clients at the VIP were answered by both in turn',
      deeds: vipAnswersOf(view).flatMap(({ readings }) =>
        readings.flatMap(({ t, end, value }) => (value?.ok && value.server ? [{ t, end, who: value.server }] : [])),
      ),
    },
    {
      what: 'accounts were acknowledged by both in turn',
      deeds: attemptsOf(view, accounts).flatMap(({ outcome, node, invoked, completed }) =>
        outcome === 'ok' && node ? [{ t: invoked, end: completed, who: node }] : [],
      ),
      never: true,
    },
  ],
}
