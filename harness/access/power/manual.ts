// The power driver that asks a person, and measures the result by whether the machine answers.
import { z } from 'zod'
import type { Power } from '../../access.ts'
import { askUntilSeen } from '../../by-hand.ts'
import { message } from '../../message.ts'
import { isAttended } from '../../person.ts'
import { eventually, NotObserved } from '../../time/eventually.ts'
import type { Driver, Knocker } from './driver.ts'
import { settleMs } from './switching.ts'

const schema = z.strictObject({
  driver: z.literal('manual').describe('`manual` asks the person who attends the run.'),
  settleMs,
})

/** Long enough for TCP to repeat a lost SYN. */
const silentForMs = 1500

export const manual = {
  schema,
  can: () => [],
  machineOf: (_, node) => node,
  plan: (_, node, action) =>
    action === 'off' || action === 'on' ? `by hand: ${tasksFor(node)[action]}` : `on this host: connect to ${node}`,
  open: manualPower,
} satisfies Driver<z.infer<typeof schema>>

function manualPower({ settleMs }: z.infer<typeof schema>, node: string, knock: Knocker | undefined): Power {
  if (!knock) throw new Error(`the manual power driver has no way to see whether ${node} answers`)
  const answers = async (signal: AbortSignal): Promise<boolean> =>
    (await knock({ withinMs: silentForMs, signal })) !== 'silent'
  const tasks = tasksFor(node)
  let wasSwitchedOff = false

  return {
    // A partitioned machine is silent too. If that counted as off, it would pass for fenced, and its faults for gone.
    status: async signal => (wasSwitchedOff && !(await answers(signal)) ? 'off' : 'on'),

    async off(signal) {
      if (await answers(signal)) await askUntilSeen(tasks.off, async until => !(await answers(until)), signal)
      else if (!wasSwitchedOff) await askUntilSeen(tasks.confirmOff, undefined, signal)
      wasSwitchedOff = true
    },

    async on(signal) {
      if (!isAttended()) await awaitAnswer(signal)
      else if (!(await answers(signal))) await askUntilSeen(tasks.on, answers, signal)
      wasSwitchedOff = false
    },
  }

  async function awaitAnswer(signal: AbortSignal): Promise<void> {
    const observe = async (until: AbortSignal) => ({ value: node, satisfied: await answers(until), observed: '' })
    await eventually(`${node} answers`, observe, { within: `${settleMs}ms`, every: '1s', signal }).catch(
      (cause: unknown) => {
        throw cause instanceof NotObserved ? new Error(`${node} does not answer yet`, { cause }) : cause
      },
    )
  }
}

function tasksFor(node: string): Record<'off' | 'confirmOff' | 'on', string> {
  return {
    off: message('fault.cut-power-by-hand', 'Cut the power of {node}, without a shutdown', { node }),
    confirmOff: message('fault.confirm-off-by-hand', 'Make sure that {node} is powered off', { node }),
    on: message('fault.power-on-by-hand', 'Power {node} on', { node }),
  }
}
