// HA is repeatedly stopped and started on the current active server, so the service moves back and forth.
import { scenario } from 'haywire'
import { failOverInTurn, haStop } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Three switchovers in a row: each within the usual limit, no data loss',
    disruption: { failure: 'graceful-stop' },
    long: true,
  },
  async t => {
    await failOverInTurn(t.ssm, { faults: [haStop, haStop, haStop] })
  },
)
