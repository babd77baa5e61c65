// The checks of a scenario that takes one node away for long enough that the others settle without it.

/** With these promises the survivors are read before the scenario heals the loss, which takes a few seconds. */
export const nodeLossChecks = ['survivors-answer', 'lost-nodes-are-told', 'service-clock-is-right']
