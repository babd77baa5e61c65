// The certificate that SSM presents to products expires: new products cannot register, registered ones report why, and
// a synchronization renews it.
import { scenario } from 'haywire'
import { centralBehaviour, hostLate } from 'haywire/ssm'

const expired = /certificate verify failed.*certificate has expired/i
/** Just long enough to register a product. */
const shortLived = { is: 'short-lived', seconds: 20 } as const

export default scenario(
  {
    system: 'ssm',
    title: 'Product certificate expires: products cannot connect; a synchronization fixes it without re-registration',
    needs: ['accounts', 'surroundings'],
    disruption: 'procedure',
    checks: ['accounts-as-documented', 'licensing-as-documented', 'licences-add-up', 'every-fault-proven-and-healed'],
    limits: { hostLateMs: hostLate },
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const { licensing } = ssm
    const account = `EXPIRED ${ssm.unique}`
    const [registered, late] = [licensing.product('annanr-39'), licensing.product('pi37')]

    t.stage('steady')
    await ssm.createAccount({ name: account, virtualAccount: 'Default' })
    await ssm.expectAccount(account, 'Active')
    const token = await licensing.newToken(account, `products of ${ssm.unique}`)
    await licensing.setHostCommonName(cluster.vip)
    await licensing.synchronize(account)
    const usual = await licensing.expectSynchronized(account, { within: ssm.timeouts.page })
    for (const product of [registered, late]) await licensing.deregister(product)
    t.stage('fault')
    await using life = await cluster.inject(centralBehaviour(shortLived))
    const asked = performance.now()
    await licensing.synchronize(account)
    const before = await licensing.expectSynchronized(account, { after: usual, within: ssm.timeouts.page })
    await licensing.register(registered, token)
    if (performance.now() - asked > shortLived.seconds * 1000)
      throw new Error(`the registration took longer than the certificate's lifetime of ${shortLived.seconds} s`)
    await licensing.expectProduct(registered, { status: 'REGISTERED' })

    t.stage('observe')
    await licensing.expectReport(registered, expired, { within: '30s' })
    await licensing.expectNotRegistered(late, await licensing.register(late, token), { why: expired })
    // The licences stay in use, because the product never deregistered.
    await licensing.expectAddingUp(account, [registered])

    t.stage('heal')
    await life.heal()
    await licensing.synchronize(account)
    await licensing.expectSynchronized(account, { after: before, within: ssm.timeouts.page })
    t.stage('settle')
    await licensing.expectReport(registered, /^Report sent, contact /)
    await licensing.register(late, token)
    await licensing.expectProduct(late, { status: 'REGISTERED' })
    await licensing.expectAddingUp(account, [registered, late])
    for (const product of [registered, late]) await licensing.deregister(product)
  },
)
