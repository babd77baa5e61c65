// Tests each answer against the cluster as soon as it is given, and asks again if it does not work.
import { textOf } from '../../../harness/text/error-text.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { SetupQuestion } from '../../../harness/systems/contract/setup.ts'
import type { Target } from '../../../harness/target/target.ts'
import { limited } from '../../../harness/time/deadline.ts'
import { readTargetContent } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'

/** Timeout for testing one answer. */
export const trialLimitMs = 30_000

/** Does nothing without prompts: the whole file is tested at the end. */
export async function tryOut(
  { key, asks, tried }: SetupQuestion,
  answers: Answers,
  say: (line: string) => void,
): Promise<void> {
  const { asker } = answers
  // A flag may have set a whole map, which cannot be asked for again.
  for (let answer = answers.get(key); asker && tried && typeof answer === 'string';) {
    try {
      return say(`  ${await ask()}`)
    } catch (error) {
      say(`  that did not work: ${textOf(error)}`)
    }
    const other = await asker.ask(`${asks}; Enter keeps it`, answer)
    if (other === answer) return
    answers.set(key, other)
    answer = other
  }

  async function ask(): Promise<string | undefined> {
    const read = readAnswers(answers)
    if ('mistakes' in read) throw new Error(read.mistakes.join('\n'))
    const access = accessTo(read.value)
    using limit = limited(trialLimitMs)
    try {
      return await tried?.(access, limit.signal)
    } finally {
      await access.close()
    }
  }
}

export function readAnswers(answers: Answers): { value: Target } | { mistakes: string[] } {
  const read = readTargetContent(answers.content)
  // The line numbers belong to a file that does not exist yet.
  return 'mistakes' in read ? { mistakes: read.mistakes.replaceAll(/^ *line \d+: /gm, '').split('\n') } : read
}
