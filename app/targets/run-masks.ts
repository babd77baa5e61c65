// Says how the secrets of a target are masked in each kind of file that a run writes.
import { allSecretsOf } from '../../harness/access/secrets.ts'
import type { Masks } from '../../harness/history/masks.ts'
import type { Target } from '../../harness/target/target.ts'
import { isDistinctive } from '../../harness/text/secrets-in-text.ts'
import { redactBytes, redactJson, redactor } from '../../reports/redact.ts'
import { namesIn } from './secret-names.ts'

/** The fields of an event that no check compares. */
const sentences = new Set([
  'title',
  'expected',
  'observed',
  'seenLast',
  'detail',
  'why',
  'short',
  'details',
  'told',
  'messages',
])

/** A password such as `primary` may also be a role or a node, so it stays in the data that the run still judges. */
export function masksOf(target: Target): Masks {
  const secrets = allSecretsOf(target)
  const isName = namesIn(target)
  const text = redactor(secrets)
  const inData = redactor(secrets.filter(secret => isDistinctive(secret) && !isName(secret)))
  const field = ([key, value]: [string, unknown]): [string, unknown] => [
    key,
    JSON.parse(redactJson(JSON.stringify(value), sentences.has(key) ? text : inData)),
  ]
  return {
    text,
    bytes: content => redactBytes(content, secrets),
    line: json =>
      text(json) === json
        ? json
        : `${JSON.stringify(Object.fromEntries(Object.entries(JSON.parse(json) as object).map(field)))}\n`,
  }
}
