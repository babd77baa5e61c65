// The mistakes in a check that its schema cannot express.
import { mistakeIf, type Mistake } from '../target/keys/fields.ts'
import { hasGroup } from '../target/keys/source.ts'
import type { NamedCheck } from './keys.ts'
import { refersToPrimary } from './placeholders.ts'

export function checkMistakes(check: NamedCheck): Mistake[] {
  const { page, module, exitCode, expect, number, primary, when } = check
  const provesNothing = (page !== undefined && module === undefined) || exitCode === 'any'
  return [
    ...mistakeIf(
      provesNothing && !(expect ?? number ?? primary),
      [],
      'needs `expect` or `primary`, or an error would pass',
    ),
    ...mistakeIf(primary && !hasGroup(primary), ['primary'], 'needs a group: Leader: (\\S+)'),
    ...mistakeIf(
      when?.includes('no-quorum') && refersToPrimary(check),
      ['when'],
      'without quorum there is no primary to refer to: move `no-quorum` to a check of its own',
    ),
  ]
}
