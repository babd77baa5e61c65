// The mistakes in a check that its schema cannot express.
import { mistakeIf, type Mistake } from '../target/keys/fields.ts'
import { hasGroup, uncompared } from '../target/keys/exact-read.ts'
import { isExact } from '../values/exact-read.ts'
import type { NamedCheck } from './keys.ts'
import { refersToPrimary } from './placeholders.ts'

export function checkMistakes(check: NamedCheck): Mistake[] {
  const { page, module, exitCode, expect, number, primary, when } = check
  const provesNothing = (page !== undefined && module === undefined) || exitCode === 'any'
  return [
    ...mistakeIf(
      provesNothing && !(expect ?? number ?? primary ?? isExact(check)),
      [],
      'needs `expect` or `primary`, or an error would pass',
    ),
    ...uncompared(check),
    ...mistakeIf(primary && isExact(check), ['primary'], 'is a text match: write `equals: $HAYWIRE_PRIMARY` instead'),
    ...mistakeIf(primary && !hasGroup(primary), ['primary'], 'needs a group: Leader: (\\S+)'),
    ...mistakeIf(
      when?.includes('no-quorum') && refersToPrimary(check),
      ['when'],
      'without quorum there is no primary to refer to: move `no-quorum` to a check of its own',
    ),
  ]
}
