// Which servers the High Availability page and the consoles of an SSM cluster show as working.
import { showingAsWorking, type LossReportFacts } from '../../../checks/status/lost-nodes-reported.ts'
import { isRecord, nodesOf, readingsOf } from '../../../checks/analysis/evidence.ts'
import { haPagesOf } from './readings.ts'

export const lostServer: LossReportFacts = {
  statement:
    'Neither the High Availability page nor ha_status shows a lost server as working for longer than the limit.',
  bound: 'viewsAgreeMs',
  tellers: view => [
    {
      surface: 'the GUI',
      readings: showingAsWorking(haPagesOf(view).readings, ({ cluster, active }) =>
        cluster === 'Normal' ? nodesOf(view) : [active ?? ''],
      ),
    },
    ...nodesOf(view).map(node => ({
      surface: `the console of ${node}`,
      node,
      readings: readingsOf(view, { probe: 'console', node }, onlineIn).readings,
    })),
  ],
}

/** The servers under PCSD Status; undefined if the console printed no such list. */
function onlineIn(value: unknown): string[] | undefined {
  const servers = isRecord(value) && isRecord(value.pcsd) ? Object.entries(value.pcsd) : []
  return servers.length === 0 ? undefined : servers.flatMap(([name, state]) => (state === 'Online' ? [name] : []))
}
