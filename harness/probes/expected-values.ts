// Whether an endpoint's answer has the values that its exact read expects. What is unknown did not serve a client.
import { withoutSecrets } from '../text/secrets-in-text.ts'
import { compare } from '../values/compare.ts'
import type { ExactRead } from '../values/exact-read.ts'
import { secretsIn } from '../values/secrets.ts'
import { select } from '../values/select.ts'
import { doubted, type Readable } from '../values/selection.ts'
import { unlessSlow } from '../text/user-pattern.ts'

/** Completes the sentence `the endpoint answers …`. Undefined if the values are right, or none are expected. */
export function wrongValueIn(output: Readable, read: ExactRead | undefined): string | undefined {
  if (!read) return undefined
  const selection = unlessSlow(
    () => select(read, output),
    why => doubted(`cannot be read, because ${why}`),
  )
  if (compare(selection, read).answer) return undefined
  return `with a reply that ${withoutSecrets(compare(selection, read, { isSecret: secretsIn(output) }).said)}`
}
