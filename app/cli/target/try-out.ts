// Shows what the cluster says to an answer as soon as it is given, and takes another one where that is not right.
import { textOf } from '../../../harness/error-text.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { Question } from '../../../harness/systems/setup.ts'
import { limited } from '../../../harness/time/limit.ts'
import { readTargetContent } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'

/** Longest that the cluster may take to answer, in ms. */
const limitMs = 30_000

/** Only where somebody is there: a script is told in the end, by a look at all of it. */
export async function tryOut(
  { key, asks, tried }: Question,
  answers: Answers,
  say: (line: string) => void,
): Promise<void> {
  const { asker } = answers
  // What a flag has given may be more than a text: it is not asked for again.
  for (let answer = answers.get(key); asker && tried && typeof answer === 'string';) {
    try {
      return say(`  ${await ask()}`)
    } catch (error) {
      say(`  not as it should be: ${textOf(error)}`)
    }
    const other = await asker.ask(`${asks}; Enter keeps it`, answer)
    if (other === answer) return
    answers.set(key, other)
    answer = other
  }

  async function ask(): Promise<string | undefined> {
    const read = readTargetContent(answers.content)
    // The line numbers belong to a file that does not exist yet.
    if ('mistakes' in read) throw new Error(read.mistakes.replaceAll(/^ *line \d+: /gm, ''))
    const access = accessTo(read.value)
    using limit = limited(limitMs)
    try {
      return await tried?.(access, limit.signal)
    } finally {
      await access.close()
    }
  }
}
