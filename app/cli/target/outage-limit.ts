// A run needs an outage limit, so a new target file gets one unless its preset states it.
import type { Setup } from '../../../harness/systems/contract/setup.ts'
import { readAmount } from '../../input/amounts.ts'
import type { Answers } from './answers.ts'

export async function askOutageLimit(
  answers: Answers,
  { usualOutage }: Pick<Setup, 'usualOutage'>,
  say: (line: string) => void,
): Promise<void> {
  while (answers.effective('limits.outage') === undefined) {
    const question = 'Longest acceptable outage after a failure (30s, 5min)'
    const answer = (await answers.asker?.ask(question, usualOutage)) || usualOutage
    const read = readAmount(answer, 'ms')
    if ('amount' in read) answers.set('limits.outage', answer)
    else say(`  ${read.mistake}`)
  }
}
