// Checks that at most one management VM runs, using the nodes' flight records and the responses at the VM's address.
import type { PrimaryFacts } from '../../../checks/primary/no-split-brain.ts'
import { evidenceOf, lacks } from '../../../checks/analysis/evidence.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { apiAnswersOf, secondCopies, startsTold, vmPrimaries } from './readings.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const oneManagementVm: PrimaryFacts = {
  name: storedId('check', 'no-split-brain', 'zstack'),
  statement: 'At most one copy of the management VM runs at any moment, as seen on the nodes and by clients.',
  holder: 'running management VM',
  witnesses: () => ['api-http'],
  door: "the VM's address",
  applies: view => ['flight', 'api-http'].some(probe => evidenceOf(view).samples.has(probe)),
  claimed(view) {
    const { held, ...more } = vmPrimaries(view)
    return [
      {
        what: `their ${lacks(view, 'recorder') ? 'consoles' : 'flight records'} show that both ran a copy`,
        held: new Map([...held, ...secondCopies(view)]),
        skewMs: clockSkew(view),
        ...more,
      },
    ]
  },
  seen: view => [
    {
      what: "both responded in turn at the VM's address",
      deeds: [
        ...startsTold(view),
        ...apiAnswersOf(view).flatMap(({ readings }) =>
          readings.flatMap(({ t, end, value }) =>
            value?.ok && value.server ? [{ t, end, who: `management node ${value.server.slice(0, 8)}` }] : [],
          ),
        ),
      ],
    },
  ],
}
