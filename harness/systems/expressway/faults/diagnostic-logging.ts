// All peers write a diagnostic log for a while, with what goes over the network, in place of their last one.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { withPages } from './with-pages.ts'

export const loggingPage = ['Maintenance', 'Diagnostics', 'Diagnostic logging']
const start = 'Start new log'
const stop = 'Stop logging'

type DiagnosticLogging = Record<string, never>

/** Started on the page of one peer. */
export function diagnosticLogging(node: NodeLike): Fault<DiagnosticLogging> {
  return {
    kind: 'diagnostic-logging',
    node: nameOf(node),
    parameters: {},
    title: message(
      'fault.start-diagnostic-logging-with-network-dump',
      'start diagnostic logging with a network dump on {node}, in place of the last log',
      { node: nameOf(node) },
    ),
  }
}

export const diagnosticLoggingKind: FaultKind<DiagnosticLogging> = {
  name: 'diagnostic-logging',
  what: 'All peers write a diagnostic log with a network dump, in place of their last one, until they are told to stop.',
  effect: () => 'unharmed',
  needs: [],

  async prepare(parameters, node, context) {
    const proof = await offers(start, node, context)
    if (!proof.proven) throw new Error(`${proof.why}: an administrator may be logging`)
    return parameters
  },

  async inject(_parameters, node, context) {
    await withPages(node, context, pages =>
      pages.administer(loggingPage, [{ tick: 'Take tcpdump while logging' }, { press: start }], context.signal),
    )
  },

  // Whether there is a log in the end is a promise of the product's.
  prove: (_parameters, node, context) => offers(stop, node, context),

  async heal(_parameters, node, context) {
    // The page of a peer that does not log need not have it.
    await withPages(node, context, async pages => {
      if (await pages.offers(loggingPage, stop, context.signal))
        await pages.administer(loggingPage, [{ press: stop }], context.signal)
    })
  },

  proveHealed: (_parameters, node, context) => offers(start, node, context),

  undo: (_parameters, node) => `on ${node}: ${loggingPage.join(' > ')}, ${stop}`,
}

async function offers(button: string, node: string, context: FaultContext): Promise<Proof> {
  const isThere = await withPages(node, context, pages => pages.offers(loggingPage, button, context.signal))
  const said = `the page of ${node} has ${isThere ? 'a' : 'no'} button ${button}`
  return isThere ? { proven: true, evidence: said } : { proven: false, why: said }
}
