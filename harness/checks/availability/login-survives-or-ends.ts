// A login from before the first fault still works after the recovery, or has ended cleanly if the product may end it.
import type { Check, ScenarioView, Verdict } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { loginChecks, loginName } from '../../workload/held-login.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord } from '../analysis/evidence.ts'
import { sinceFault } from '../analysis/faults.ts'
import { conclude, finding, type Finding } from '../analysis/findings.ts'
import { operationsOn, revisitedSessionsOf, type RevisitedSession } from '../analysis/sessions.ts'
import { atTime } from '../analysis/format.ts'
import { always } from '../rules.ts'

const expiredLogin: Tolerance = {
  name: 'expired-login',
  allows: 'a login that has ended after the lifetime that the product gave it',
  reason: 'A scenario may last longer than a session does.',
}

const common = { bounds: [], applies: (view: ScenarioView) => operationsOn(view, loginName, 'take').length > 0 }

/** For a product whose documentation does not say which of the two happens. */
export const loginWorksOrEnds: Check = {
  ...common,
  name: loginChecks.worksOrEnds,
  title: 'Sessions survive or end cleanly',
  topic: 'login sessions',
  judges: always,
  statement: 'A login from before the first fault still works at the end, or has ended cleanly and a new one works.',
  judge: view => judgeLogin(view, { mayEnd: true }),
}

export const loginSurvives: Check = {
  ...common,
  name: loginChecks.survives,
  title: 'Sessions survive',
  topic: 'login sessions',
  judges: always,
  statement: 'A login from before the first fault still works at the end.',
  tolerances: [expiredLogin],
  judge: view => judgeLogin(view, { mayEnd: false }),
}

function judgeLogin(view: ScenarioView, { mayEnd }: { mayEnd: boolean }): Verdict {
  const { pairs, missing } = revisitedSessionsOf(view, loginName, () => 'the login')
  const broken: Finding[] = []
  const seen: string[] = []
  let expired = false
  for (const pair of pairs) {
    const { value, completed: t } = pair.revisited
    const { state, observed } = isRecord(value) ? value : {}
    const login = `the login from ${sayMs(pair.taken.completed)}`
    const answer = `${atTime(t)} (${String(observed)}; ${sinceFault(view, t)})`
    if (state === 'works') seen.push(`${login} still worked ${atTime(t)}`)
    else if (state === 'ended' && (mayEnd || hasExpired(pair))) {
      expired ||= !mayEnd
      seen.push(`${login} had ended ${atTime(t)}, and a new one worked`)
    } else if (state === 'ended') broken.push(finding(`expected ${login} to survive; it had ended ${answer}`, t))
    else if (state === 'broken')
      broken.push(finding(`expected ${login} to work${mayEnd ? ' or to end cleanly' : ''}; it failed ${answer}`, t))
    else missing.push(finding(`the history does not say what happened to ${login}`, t))
  }
  return conclude({
    broken,
    missing,
    tolerated: [expired && expiredLogin],
    seen: () => finding(seen.join('; '), ...pairs.map(({ revisited }) => revisited.completed)),
  })
}

function hasExpired({ taken, revisited }: RevisitedSession): boolean {
  const lastsMs = isRecord(taken.value) ? taken.value.lastsMs : undefined
  return typeof lastsMs === 'number' && revisited.completed - taken.invoked >= lastsMs
}
