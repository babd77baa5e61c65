// The active server loses every network at once in every way networks can be lost, and runs on: it lets go of
// everything, and the other takes over.
import { message } from 'haywire'
import { cardTaken, cutsOfTheActive, giveUp, guardGivesUp, unplannedOutage } from 'haywire/ssm'

// The documents are silent on it. However it is cut off, an operator demands what ssm/isolation-of-the-active proves
// for the silent cut: it holds nothing any more after T1, also while it still hears, or is still heard; for nobody can
// tell it that another took over. T2 is not demanded here: a server that is still heard says that it has let go, and
// then nobody has to wait. There is no way with the links down: by one of them we reach the server.
export default cutsOfTheActive('ssm/all-networks-cuts', {
  title:
    'However the active server loses all its networks, half of them included, it lets go within T1 and the other serves',
  networks: ['public', 'heartbeat'],
  outage: unplannedOutage,
  giveUp,
  other: message('step.survivor-alone', 'the survivor, alone'),
  expectedLines: [...guardGivesUp, ...cardTaken],
})
