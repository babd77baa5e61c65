// The checks of a scenario that takes one node away for long enough that the others settle without it.

/** With these checks, the surviving nodes are read before the loss is healed, which takes a few seconds. */
export const nodeLossChecks = ['survivors-answer', 'lost-nodes-are-told', 'service-clock-is-right']
