// A fault in SSM's external dependency: Cisco Software Central is slow, refuses requests, is down, or signs
// certificates that expire quickly.
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, optional, takes } from '../../../fault-step.ts'
import { message } from '../../../message.ts'
import { rootRuns } from '../../../faults/planned.ts'

/**
 * `slow`: answers after `seconds`. `away`: its port is closed. `short-lived`: its certificates expire after `seconds`.
 */
export type Behaviour = { is: 'slow' | 'short-lived'; seconds: number } | { is: 'refuse' | 'away' }

/** The node name for this fault, which is not a node of the cluster. */
export const softwareCentral = 'software-central'

const commandLimitMs = 10_000

/** Makes Cisco Software Central slow, unreachable or refusing, or has it sign short-lived certificates. */
export function centralBehaviour(behaviour: Behaviour): Fault<Behaviour> {
  return {
    kind: 'central-behaviour',
    node: softwareCentral,
    parameters: behaviour,
    title: titleOf(behaviour),
  }
}

export const centralBehaviourKind: FaultKind<Behaviour> = {
  name: 'central-behaviour',
  what: 'Cisco Software Central answers slowly, refuses requests, is unreachable, or signs short-lived certificates.',
  details: 'Affects only the simulated Cisco Software Central that comes with a twin.',
  effect: () => 'unharmed',
  needs: ['surroundings'],
  step: faultStep({
    hits: 'nothing',
    parameters: { is: takes.oneOf('slow', 'short-lived', 'refuse', 'away'), time: optional(takes.milliseconds) },
    make: (_, { is, time }) => {
      if (is === 'refuse' || is === 'away') return centralBehaviour({ is })
      if (time === undefined) throw new Error(`${is} needs a \`time\``)
      return centralBehaviour({ is, seconds: time / 1000 })
    },
  }),

  async inject(behaviour, _node, context) {
    await ask(ordersFor(behaviour).begin, context)
  },

  prove: (behaviour, _node, context) => provenBy(ordersFor(behaviour), 'begun', context),
  inForce: (behaviour, _node, context) => provenBy(ordersFor(behaviour), 'begun', context),

  async heal(behaviour, _node, context) {
    await ask(ordersFor(behaviour).end, context)
  },

  proveHealed: (behaviour, _node, context) => provenBy(ordersFor(behaviour), 'ended', context),

  plan: behaviour => ({
    do: [rootRuns(softwareCentral, ordersFor(behaviour).begin)],
    proof: [`${softwareCentral} reports that behaviour`],
  }),

  undo: behaviour => `\`${ordersFor(behaviour).end}\` in a root shell of ${softwareCentral}`,
}

/**
 * The commands that start, end and verify a behaviour, and the expected output. If one request can reveal the
 * behaviour, the proof sends one. Otherwise it reads Central's own setting.
 */
interface Orders {
  begin: string
  end: string
  look: string
  begun: string
  ended: string
}

/** Sends an empty synchronization request, which normally gets a 400. curl exits 7 if the connection is refused. */
const asked =
  "curl -sk --max-time 5 -o /dev/null -w '%{http_code} %{exitcode}' -d '{}' https://127.0.0.1/api/synchronize || true"

function ordersFor(behaviour: Behaviour): Orders {
  switch (behaviour.is) {
    case 'short-lived':
      return {
        begin: `central certificates ${behaviour.seconds}`,
        end: 'central certificates default',
        look: 'central certificates',
        begun: String(behaviour.seconds),
        ended: 'default',
      }
    case 'slow':
      return {
        begin: `central behave slow ${behaviour.seconds}`,
        end: normal,
        look: 'central behaviour',
        begun: JSON.stringify({ behaviour: 'slow', seconds: behaviour.seconds }),
        ended: JSON.stringify({ behaviour: 'normal' }),
      }
    case 'refuse':
      return { begin: 'central behave refuse', end: normal, look: asked, begun: '403 0', ended: '400 0' }
    case 'away':
      return { begin: 'central behave away', end: normal, look: asked, begun: '000 7', ended: '400 0' }
  }
}

const normal = 'central behave normal'

function titleOf(behaviour: Behaviour): string {
  switch (behaviour.is) {
    case 'slow':
      return message('step.cisco-software-central-answers-after', 'Cisco Software Central answers after {time}', {
        time: `${behaviour.seconds} s`,
      })
    case 'short-lived':
      return message(
        'step.cisco-software-central-signs-certificates',
        'Cisco Software Central signs certificates that expire after {time}',
        { time: `${behaviour.seconds} s` },
      )
    case 'refuse':
      return message('step.cisco-software-central-refuses', 'Cisco Software Central refuses requests')
    case 'away':
      return message('step.cisco-software-central-away', 'Cisco Software Central is down')
  }
}

async function provenBy(orders: Orders, state: 'begun' | 'ended', context: FaultContext): Promise<Proof> {
  const output = await ask(orders.look, context)
  const found = output.startsWith('{') ? JSON.stringify(JSON.parse(output)) : output
  const source = orders.look.startsWith('curl') ? 'answers a request with' : 'reports'
  const says = `Cisco Software Central ${source} ${found}`
  return found === orders[state]
    ? { proven: true, evidence: says }
    : { proven: false, why: `${says}, not ${orders[state]}` }
}

async function ask(command: string, { access, signal }: Pick<FaultContext, 'access' | 'signal'>): Promise<string> {
  const { code, stdout, stderr } = await access
    .machine(softwareCentral)
    .run(command, { signal, timeoutMs: commandLimitMs })
  if (code !== 0) throw new Error(`${command} exited with code ${code}: ${stderr.trim()}`)
  return stdout.trim()
}
