// Finds the services that ran on a node before a scenario, and have neither come back nor moved to another node.
import { linesOf, surplus } from './moved-state.ts'
import type { Audit } from './node-state.ts'

/** Empty for old histories, which do not list services. */
export function lostServices(audits: Audit[], of: Audit): string[] {
  const [lost, gained] = [audits.flatMap(lostOn), audits.flatMap(gainedOn)]
  const notMoved = surplus(lost.map(templateOf), gained.map(templateOf))
  return lostOn(of).filter(unit => notMoved.includes(templateOf(unit)))
}

function lostOn({ before, after }: Audit): string[] {
  return after?.fields.services ? surplus(linesOf(before, 'services'), presentIn(after)) : []
}

function gainedOn({ before, after }: Audit): string[] {
  return before ? surplus(presentIn(after), presentIn(before)) : []
}

/** The cluster may have recovered before a node has finished its boot. */
function presentIn(state: Audit['after']): string[] {
  return [...linesOf(state, 'services'), ...linesOf(state, 'startingServices')]
}

/** An instance may be named after its node or its network device. */
function templateOf(unit: string): string {
  return unit.replace(/@.*/, '@')
}
