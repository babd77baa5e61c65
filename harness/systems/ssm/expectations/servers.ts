// Steps that go below the product, to a server's Pacemaker, database or power driver.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { brokenByLinkDown } from '../corosync.ts'
import { query } from '../access/sql.ts'
import type { SsmParts } from './parts.ts'
import { storedId } from '../../../history/stored-ids.ts'

/** Pacemaker's exit code for a missing item: CRM_EX_NOSUCH, include/crm/common/results.h. */
const noSuchItem = 105

export async function forgetsFailures(ssm: SsmParts, node: ClusterNode): Promise<boolean> {
  const { code, stderr } = await ssm.cluster.access
    .root(node.name)
    .run('cibadmin --query --xpath "//rsc_defaults//nvpair[@name=\'failure-timeout\']"', {
      signal: ssm.story.signal,
    })
  if (code !== 0 && code !== noSuchItem)
    throw new Error(`cannot read the failure-timeout on ${node}: cibadmin exited with code ${code}: ${stderr.trim()}`)
  return code === 0
}

export async function comesBackFromLinkDown(ssm: SsmParts, node: ClusterNode): Promise<boolean> {
  const why = await brokenByLinkDown(node.name, { access: ssm.cluster.access, signal: ssm.story.signal })
  if (why !== undefined)
    await ssm.story.step(message('step.link-stays-up', 'the link stays up: {why}', { why: nested(why) }), () =>
      Promise.resolve(),
    )
  return why === undefined
}

export async function reinstall(ssm: SsmParts, node: ClusterNode): Promise<void> {
  ssm.story.requireNoDoubt()
  await ssm.story.step(message('step.newly-installed-server-in-place', 'reinstall {node}', { node }), async () => {
    const power = ssm.cluster.access.power(node.name)
    if (!power.reinstall) throw new Error(`the power driver of ${node} cannot reinstall it`)
    await power.reinstall(ssm.story.signal)
  })
}

export async function expectTakesWrites(ssm: SsmParts, node: ClusterNode): Promise<void> {
  await ssm.story.expect(message('step.database-takes-writes', 'the database of {node} accepts writes', { node }), {
    check: storedId('check', 'write-stall-within-limit'),
    expected: 'a running database that commits',
    look: async signal => {
      const lsn = await query(
        ssm.cluster.access.root(node.name),
        'postgres',
        "select pg_logical_emit_message(true, 'haywire', 'is anybody there')",
        signal,
      )
      return { value: lsn, satisfied: true, observed: `it has written up to ${lsn}` }
    },
  })
}
