// A fault that turns on diagnostic logging with a packet capture on all peers. It replaces their previous log.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { withPages } from './with-pages.ts'

export const loggingPage = ['Maintenance', 'Diagnostics', 'Diagnostic logging']
const start = 'Start new log'
const stop = 'Stop logging'

type DiagnosticLogging = Record<string, never>

/** Starts diagnostic logging for all peers from the web UI of one. Healing stops it. */
export function diagnosticLogging(node: NodeLike): Fault<DiagnosticLogging> {
  return {
    kind: 'diagnostic-logging',
    node: nameOf(node),
    parameters: {},
    title: message(
      'fault.start-diagnostic-logging-with-network-dump',
      'start diagnostic logging with a packet capture on {node}, replacing the previous log',
      { node: nameOf(node) },
    ),
  }
}

export const diagnosticLoggingKind: FaultKind<DiagnosticLogging> = {
  name: 'diagnostic-logging',
  what: 'Starts diagnostic logging with a packet capture on all peers, replacing their previous log.',
  effect: () => 'unharmed',
  needs: [],
  step: { make: node => diagnosticLogging(node) },

  async prepare(parameters, node, context) {
    const proof = await offers(start, node, context)
    if (!proof.proven) throw new Error(`${proof.why}: an administrator may have started a log. Stop it first.`)
    return parameters
  },

  async inject(_parameters, node, context) {
    await withPages(node, context, pages =>
      pages.administer(loggingPage, [{ tick: 'Take tcpdump while logging' }, { press: start }], context.signal),
    )
  },

  // Whether a log is really written is for the scenario to check.
  prove: (_parameters, node, context) => offers(stop, node, context),

  async heal(_parameters, node, context) {
    // The button may be missing if the peer is not logging.
    await withPages(node, context, async pages => {
      if (await pages.offers(loggingPage, stop, context.signal))
        await pages.administer(loggingPage, [{ press: stop }], context.signal)
    })
  },

  proveHealed: (_parameters, node, context) => offers(start, node, context),

  plan: (_parameters, node) => ({
    do: [`on ${node}: ${loggingPage.join(' > ')}, with tcpdump, ${start}`],
    proof: [`the page offers ${stop}`],
  }),

  undo: (_parameters, node) => `on ${node}: ${loggingPage.join(' > ')}, ${stop}`,
}

async function offers(button: string, node: string, context: FaultContext): Promise<Proof> {
  const isThere = await withPages(node, context, pages => pages.offers(loggingPage, button, context.signal))
  const said = `the page of ${node} has ${isThere ? 'a' : 'no'} button ${button}`
  return isThere ? { proven: true, evidence: said } : { proven: false, why: said }
}
