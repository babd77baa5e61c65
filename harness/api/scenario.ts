// `scenario()`, with the type of `t` for each product.
import type { ScenarioContext } from '../scenario/context.ts'
import type { ScenarioDefinition, ScenarioOptions } from '../scenario/define.ts'
import type { ProductDefinition, ProductOptions } from '../scenario/product-scenario.ts'
import type { Expressway } from '../systems/expressway/expectations/expectations.ts'
import type { Ssm } from '../systems/ssm/expectations/expectations.ts'
import type { Zstack } from '../systems/zstack/expectations/expectations.ts'

/** Each product's own actions and assertions, by the name of its system. */
export interface Products {
  ssm: Ssm
  zstack: Zstack
  expressway: Expressway
}

/** The `t` of a scenario for one product: the usual members, and `t.ssm`, `t.zstack` or `t.expressway`. */
export type ProductContext<Name extends keyof Products> = Omit<ScenarioContext, 'cluster'> &
  Pick<Products[Name], 'cluster'> &
  Pick<Products, Name>

/**
 * Defines a scenario that runs on any cluster. Haywire first calls `body` for a dry run, in which nothing is injected
 * or awaited. If the body has side effects of its own, skip them while `t.dryRun` is true.
 *
 * @example
 * export default scenario({ title: 'A standby takes over', needs: ['power'] }, async t => {
 *   const primary = await t.primary()
 *   await using fault = await t.cluster.inject(powerOff(primary))
 *   await t.expectServed(othersThan(primary, t.cluster))
 *   await fault.heal()
 *   await t.expectHealthy()
 * })
 */
export function scenario(options: ScenarioOptions, body: ScenarioDefinition['body']): ScenarioDefinition
/**
 * Defines a scenario for one product, whose own actions and assertions it can use too.
 *
 * @example
 * export default scenario({ system: 'ssm', title: 'The standby takes the VIP', needs: ['power'] }, async t => {
 *   const active = await t.primary()
 *   await using fault = await t.cluster.inject(powerOff(active))
 *   await t.ssm.expectVipServedBy(t.cluster.otherThan(active), { within: t.ssm.timeouts.takeover })
 *   await fault.heal()
 *   await t.expectHealthy()
 * })
 */
export function scenario<Name extends keyof Products>(
  options: ProductOptions<Name>,
  body: (t: ProductContext<Name>) => Promise<void>,
): ProductDefinition
export function scenario(options: object, body: unknown): object {
  return { options, body }
}
