// The power of the workers, through any driver. The driver never sees a worker outside `kubernetes.workers`.
import { AccessError, type Access, type Power } from '../../access.ts'
import { membersOf } from '../../kubernetes/members.ts'
import { kubeletAnswers } from '../../kubernetes/workers.ts'
import { isPod } from '../../target/target.ts'
import { openPower } from '../power/index.ts'

export function powerOfPods(access: Access): Pick<Access, 'power' | 'workerPower'> {
  const { target } = access
  // A driver may keep a login, or remember what a person has done.
  const opened = new Map<string, Power>()

  function workerPower(worker: string): Power | undefined {
    if (!target.power || !target.kubernetes?.workers?.includes(worker)) return undefined
    const power =
      opened.get(worker) ??
      openPower(target.power, worker, async wait =>
        (await kubeletAnswers(target, worker, wait)) ? 'accepts' : 'silent',
      )
    opened.set(worker, power)
    return power
  }

  /** The power of the worker that the member is on now. Without one, the member is not known to be off. */
  function memberPower(node: string): Power {
    const current = async (signal: AbortSignal): Promise<Power | undefined> =>
      workerPower((await membersOf(target).podOf(node, signal))?.worker ?? '')
    return {
      status: async signal => (await current(signal))?.status(signal) ?? 'on',
      requireReturn: async signal => (await current(signal))?.requireReturn?.(signal),
      on: async signal => (await current(signal))?.on(signal),
      // The pod may move meanwhile, and only that fault journals which worker it has to power on again.
      off: () => Promise.reject(new AccessError('missing', `only powerOff() may switch off the worker of ${node}`)),
    }
  }

  return { workerPower, power: name => (isPod(target, name) ? memberPower(name) : access.power(name)) }
}
