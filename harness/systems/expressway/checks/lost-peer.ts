// Which other peers the console and the Clustering page of each Expressway peer show as working.
import { showingAsWorking, type LossReportFacts } from '../../../checks/status/lost-nodes-reported.ts'
import { hasRead, nodeCalled, surfacesOf } from './readings.ts'

export const lostPeer: LossReportFacts = {
  statement: 'Neither the console nor the Clustering page shows a lost peer as active for longer than the limit.',
  bound: 'alarmsMs',
  tellers: view =>
    surfacesOf(view).map(({ name, node, readings }) => ({
      surface: name,
      node,
      readings: showingAsWorking(readings, sample =>
        hasRead(sample, 'peers')
          ? Object.keys(sample.peers).flatMap(address => (sample.peers[address] && nodeCalled(view, address)) || [])
          : undefined,
      ),
    })),
}
