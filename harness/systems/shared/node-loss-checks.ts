// The checks of a scenario that takes one node away for long enough that the others settle without it.
import { storedId } from '../../history/stored-ids.ts'

/** With these checks, the surviving nodes are read before the loss is healed, which takes a few seconds. */
export const nodeLossChecks = ['survivors-answer', storedId('check', 'lost-nodes-reported'), 'service-clock-is-right']
