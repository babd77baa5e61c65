// An action's expected text does not count beside a refusal.
import { expect, test } from 'vitest'
import { unlessRefused } from '../../../../harness/systems/shared/source-steps/refusals.ts'

const passed = (text: string) => ({ answer: true, shown: text, value: text, output: { text, lacksExitCode: true } })

test.for<[string, string, true | null, object?]>([
  ['a: commit complete\nb: commit failed, rolled back', 'commit complete', null],
  ['Sync to the peer timed out\nDone', 'Done', null],
  ['Done with errors', 'Done', null],
  ['The configuration must be saved first', 'saved', null],
  ['Pool web is in use', 'web', null],
  ['User bob does not exist', 'bob', null],
  ['Configuration saved, but not yet active', 'saved', true],
  ['Done: 3 passed, 0 failed\nRejected: 0\n0 jobs failed', 'Done', true],
  ['This cannot be undone. New calls will be rejected.\nDone', 'Done', true],
  ['Failed over to b\nCleared 2 failed actions\nDone', 'Done', true],
  ['Write rejected, rolled back', 'rejected', true],
  ['Mail failed\nDone', 'Done', true, { ignore: ['^Mail'] }],
  ['Alarms on\nPeer Failed', 'Alarms on', true, { command: 'alarms on\nshow ha' }],
])('%j, expect %j: %s', ([text, words, answer, keys]) => {
  expect(unlessRefused(passed(text), { command: 'apply', expect: [words], ...keys }, {}).answer).toBe(answer)
})
