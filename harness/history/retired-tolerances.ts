// The tolerances that no check applies any more. Stored runs and users' scripts still name them.
import type { Tolerance } from '../tolerance.ts'
import released from './retired-tolerances.json' with { type: 'json' }

/** Each is worded as in the last release that had it, and has the checks that applied it there. */
export const retiredTolerances: readonly (Tolerance & { checks: string[] })[] = released
