// The steps for a failure of one component or one node. The vendor's documents say little about these, so they
// expect what an operator would: the management VM stays or fails over once, and the node is healthy afterwards.
import type { ClusterNode } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { moveVm } from '../expectations/migration.ts'
import type { Zstack } from '../expectations/expectations.ts'

/** The options of `failComponent()`. */
export interface FailingComponent {
  /** The requirements that the scenario proves. */
  rows?: string[]
  fault: (node: ClusterNode) => Fault
  /** The node that the fault is injected on. */
  hits: 'the node of the VM' | 'another node'
  /** What must happen to the management VM. With `stays`, clients must not see an outage. */
  vm: 'moves' | 'stays' | 'starts again'
  /** Live-migrates the VM first, so that the fault hits a migrated VM. */
  afterAMove?: true
  /** The other nodes' consul must report the node as lost. */
  leavesConsul?: true
}

/** Makes one component of a node, or the whole node, fail for a while, and expects the cluster to recover. */
export async function failComponent(
  zstack: Zstack,
  { rows = [], fault, hits, vm, afterAMove, leavesConsul }: FailingComponent,
): Promise<void> {
  const { cluster, story, timeouts } = zstack
  const started = await zstack.primary()
  const [target] = zstack.othersThan(started)
  if (afterAMove) await moveVm(zstack, started, { to: target, by: 'address', rows: [] })
  const [first, other] = afterAMove ? [target, started] : [started, target]
  const [hit, asked] = hits === 'the node of the VM' ? [first, other] : [other, first]

  story.stage('steady')
  await zstack.expectHealthy(first)
  await zstack.expectHostsConnected()

  story.stage('fault')
  await using failure = await cluster.inject(fault(hit))
  story.stage('observe')
  const place = { moves: { notOn: first }, stays: { on: first }, 'starts again': {} }[vm]
  const primary = await zstack.expectRuns({ ...place, by: asked, rows })
  await zstack.expectAcknowledged(
    message('step.zones-acknowledged-while-it-lasts', 'the VM accepts new zones during the fault'),
    { rows },
  )
  if (leavesConsul) {
    const alive = zstack.othersThan(hit).map(({ name }) => name)
    await zstack.expectStatus(asked, { alive }, { within: timeouts.ended, rows })
  }
  if (vm === 'stays') await zstack.expectStaysOn(first, { for: timeouts.takenOver, rows })

  story.stage('heal')
  await failure.heal()
  story.stage('settle')
  await zstack.expectHealthy(primary, { by: hit, within: timeouts.rejoined, rows })
  await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows })
  await zstack.expectHostsConnected({ within: timeouts.hosts })
}
