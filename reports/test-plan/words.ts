// The results that a case or a numbered step can have, and their words in every output.
import { message } from '../../harness/message.ts'
import { checkWords, type Tone } from '../html/words.ts'
import { count } from '../say.ts'

const planResults = ['pass', 'fail', 'inconclusive', 'not run', 'not applicable'] as const
export type PlanResult = (typeof planResults)[number]

export const resultWords: Record<PlanResult, string> = {
  pass: checkWords.pass,
  fail: checkWords.fail,
  inconclusive: checkWords.unknown,
  'not run': checkWords.none,
  'not applicable': message('result.not-applicable', 'Not applicable'),
}

export const resultTones = {
  pass: 'pass',
  fail: 'fail',
  inconclusive: 'unknown',
  'not run': 'none',
  'not applicable': 'none',
} as const satisfies Record<PlanResult, Tone>

/** `5 cases: 3 passed, 1 failed, 1 not run` */
export function sayCases({ cases }: { cases: { result: PlanResult }[] }): string {
  const counts = planResults.flatMap(result => {
    const number = cases.filter(one => one.result === result).length
    return number === 0 ? [] : `${number} ${resultWords[result].toLowerCase()}`
  })
  return `${count(cases.length, 'case')}: ${counts.join(', ')}`
}

/** `5.10 An account survives the failback` */
export function caseName({ id, title }: { id: string; title: string }): string {
  return title === id ? id : `${id} ${title}`
}

export function sayAttested({ by }: { by: string }): string {
  return message('case.attested-by', 'Attested by {by}, not measured', { by })
}
