// The waits for a fault that Haywire can neither prolong nor end, such as a reboot.
import type { Lease } from '../../harness/leases/lease.ts'
import { faultLimitMs } from '../../harness/leases/limits.ts'
import { message } from '../../harness/message.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'
import type { Target } from '../../harness/target/target.ts'
import { stopClocks } from '../../harness/time/deadline.ts'
import { overriding } from '../catalogue/overriding.ts'
import type { LiveView } from './live-view.ts'
import { hasFailedOver } from './reaction.ts'
import { doing } from '../../harness/history/activity.ts'
import type { Session } from './session.ts'

interface Parts {
  live: LiveView
  story: Pick<Story, 'step' | 'signal'>
  target: Target
  session: Pick<Session, 'history'>
}

/** The boot has a limit of its own, so these waits do not count against the scenario's timeout. */
export function selfEnding(lease: Lease, { live, story, target, session }: Parts): Lease {
  return overriding(lease, {
    async hold(length, signal, { until } = {}) {
      using _doing = doing(session.history, 'reboot')
      if (!until) return await lease.hold(length, signal)
      using _ = stopClocks(signal)
      await live.until(view => lease.isOver === true || hasFailedOver(view), { capMs: faultLimitMs(target), signal })
    },
    async heal() {
      if (lease.isOver || story.signal.aborted) return lease.heal()
      using _ = stopClocks(story.signal)
      const title = message('step.wait-for-boot', 'wait for {node} to come back', { node: lease.fault.node })
      await story.step(title, () => lease.heal())
    },
  })
}
