// Verifies that the nodes' networks are bonded as the manual says. It injects no fault, so it also runs without bonds.
import { scenario } from 'haywire'
import { expectBonds } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Bonds of a healthy cluster: each network has an LACP bond of two links',
    needs: ['root-shell', 'own-kernel'],
    disruption: 'procedure',
    checks: ['console-as-documented'],
    covers: ['ZST-03', 'ZST-04'],
    timeout: '5min',
  },
  async t => {
    await expectBonds(t.zstack)
  },
)
