// Each server in turn is shut down gracefully, as for hardware maintenance, and powered on again.
import { scenario } from 'haywire'
import { shutDown } from 'haywire/faults'
import { failOverInTurn, unplannedOutage } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Each server shut down in turn: its peer takes over, and it rejoins as standby after booting',
    needs: ['power', 'root-shell'],
    disruption: { failure: 'graceful-stop' },
    limits: { outageMs: unplannedOutage },
    long: true,
  },
  async t => {
    await failOverInTurn(t.ssm, { faults: [shutDown, shutDown] })
  },
)
