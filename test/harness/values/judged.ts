// Judges an output by a check as a user writes it.
import { parse } from 'yaml'
import { judge } from '../../../harness/sources/judge.ts'
import { namedCheck } from '../../../harness/sources/keys.ts'
import { trioWith } from '../systems/generic/trio.ts'
import { nodeOf } from '../../../harness/own-commands.ts'

export const target = trioWith('endpoints: { web: "http://127.0.0.1/" }')
export const place = { node: nodeOf(target, 'n2'), primary: nodeOf(target, 'n1') }

export const checkOf = keys => namedCheck.parse(parse(`{ command: status, ${keys} }`))

export function judged(keys, output, purpose = {}) {
  return judge(checkOf(keys), typeof output === 'string' ? { text: output } : output, { place, target, ...purpose })
}

/** `no: showed Link of ha1: down, expected up` */
export function said(keys, output, purpose) {
  const { answer, problem, exact } = judged(keys, output, purpose)
  return `${{ true: 'yes', false: 'no', null: 'unknown' }[String(answer)]}: ${problem ?? exact?.said}`
}
