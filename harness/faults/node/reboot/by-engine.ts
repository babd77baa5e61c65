// Reboots a container by stopping and starting it. No command runs in it, because a `reboot` could reach its host.
import { AccessError, type Access, type Restarter } from '../../../access.ts'
import { requireRestorable } from '../../on-node.ts'
import { acceptsLogins, type RebootMethod } from './method.ts'

export const byEngine: RebootMethod = {
  every: '200ms',
  proof: { proven: true, evidence: 'the engine has stopped its container, and started it again' },
  async inspect(node, { access, signal }) {
    if ((await access.power(node).status(signal)) !== 'on') throw new Error(`the container of ${node} does not run`)
    await requireRestorable(node, access.power(node), signal)
    return restarterOf(node, access).startedAt()
  },
  async request(_before, node, { access, signal, stopped }) {
    await restarterOf(node, access).stop(stopped, signal)
    await access.power(node).on(signal)
  },
  async finish(before, node, context) {
    const { access, signal, unproven, mayBeLate } = context
    if ((await restarterOf(node, access).startedAt()) !== before.boot) return
    // The engine goes on with a stop whose client has died.
    if (unproven === 'interrupted' && !mayBeLate) await restarterOf(node, access).stop(undefined, AbortSignal.abort())
    await access.power(node).on(signal)
  },
  async stateOf({ boot }, node, context) {
    if (!(await acceptsLogins(node, context))) return 'down'
    return (await restarterOf(node, context.access).startedAt()) === boot ? 'unchanged' : 'rebooted'
  },
  plan: node => ({
    do: [`with the container engine: stop the container of ${node} gracefully, and start it at once`],
    proof: ['the container has another start time'],
  }),
}

function restarterOf(node: string, access: Access): Restarter {
  const { restarter } = access.power(node)
  if (!restarter) throw new AccessError('missing', `no container engine controls ${node}`)
  return restarter
}
