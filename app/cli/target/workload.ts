// Asks for the permission to write test data to a new target.
import { usualWorkload } from '../../../harness/systems/contract/setup.ts'
import { readTargetContent } from '../../targets/target-file.ts'
import type { Answers } from './answers.ts'

interface Request {
  /** the value of --workload */
  allowed: boolean | undefined
  /** what Haywire would create */
  thing: string
  /** the keys of the file that are not among the answers */
  head?: object
}

/** Asks only if the file would then be valid. */
export async function askWorkload(answers: Answers, { allowed, thing, head }: Request): Promise<void> {
  const usual = Object.entries(usualWorkload).filter(([key]) => !(key in Object(answers.inherited.workload)))
  const workload = { ...Object.fromEntries(usual), ...(answers.get('workload') as object) }
  const { asker } = answers
  const mayAsk =
    asker &&
    answers.get('workload.cleanUp') === undefined &&
    'value' in readTargetContent({ ...head, ...answers.content, workload })
  const question = `May Haywire create ${thing}s named hw-… during each scenario? It deletes them afterwards.`
  if (allowed ?? (mayAsk && (await asker.confirm(question)))) answers.set('workload', workload)
}
