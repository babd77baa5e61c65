// Verifies that the nodes' networks are bonded as the manual says. It injects no fault, so it also runs without bonds.
import { expectBonds, plainScenario } from 'haywire/zstack'

export default plainScenario(
  'zstack/bonds',
  {
    title: 'Bonds of a healthy cluster: each network has an LACP bond of two links',
    covers: ['ZST-03', 'ZST-04'],
    checks: ['console-as-documented'],
    limits: {},
    limit: '5min',
    needs: ['root-shell', 'own-kernel'],
  },
  expectBonds,
)
