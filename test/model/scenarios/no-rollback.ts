// A user's scenario that leaves the rollback of its upgrades to the final heal.
import { scenario } from 'haywire'

export default scenario({ title: 'Upgrade', needs: ['upgrade'], disruption: { failure: 'upgrade' } }, async t => {
  await t.expectPrimaryStays(await t.primary())
  for (const node of await t.upgradeOrder()) await t.upgrade(node)
})
