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
  const [known, learnt] = [allSecretsOf(target), new Set<string>()]
  const isName = namesIn(target)
  let masks = masksFor(known, [], isName)
  return {
    text: text => masks.text(text),
    bytes: content => masks.bytes(content),
    line: json => masks.line(json),
    learn(secret) {
      if (!learnt.has(secret)) masks = masksFor(known, [...learnt.add(secret)], isName)
    },
  }
}

/** A `learnt` secret stays in the data too, which must still equal the data from before. */
function masksFor(known: string[], learnt: string[], isName: (secret: string) => boolean): Masks {
  const secrets = [...known, ...learnt]
  const text = redactor(secrets)
  const inData = redactor(known.filter(secret => isDistinctive(secret) && !isName(secret)))
  const inOutput = redactor(secrets.filter(secret => !isName(secret)))
  // Checks tell errors apart by Haywire's own words. What a program has printed follows a colon.
  const inError = (error: string): string => inData(error).replace(/(?<=: ).*/s, inOutput)
  const field = ([key, value]: [string, unknown]): [string, unknown] => [
    key,
    JSON.parse(redactJson(JSON.stringify(value), sentences.has(key) ? text : key === 'error' ? inError : inData)),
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
