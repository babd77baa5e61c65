// Defines tolerances: deviations that a check deliberately accepts. Each has a name, so that verdicts can list it.

/**
 * A check lists the tolerances that it may apply in `Check.tolerances`, and its verdict names those that it applied.
 * `test/harness/checks/tolerances/` shows for each one that a defect just outside it fails.
 */
export interface Tolerance {
  /** a stable id: `lost-packet` */
  name: string
  /** what is not counted, with its size: `a request that gets no answer for at most 1.5 s` */
  allows: string
  /** why a healthy cluster needs it, as a sentence */
  reason: string
}

/** The only tolerance that every check may apply. */
export const overloadedHost: Tolerance = {
  name: 'overloaded-host',
  allows:
    'a missed time limit counts as unknown if it was missed by no more than the time for which the probes, ' +
    'or a node on the test host, stood still meanwhile; so does an error that is not fatal and was logged then',
  reason:
    'Probes and twins run late on an overloaded host. This never produces a pass, and never explains a wrong result.',
}
