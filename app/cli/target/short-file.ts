// The short target file that `target new` writes for containers and pods, and what the user should add to it.
import { Document, isCollection } from 'yaml'
import type { Answers } from './answers.ts'

/** Lists, and the little that a preset leaves to say, are written on one line. */
export function shortYaml(content: object): string {
  const document = new Document(content)
  const short = ['nodes', 'kubernetes', 'onNodes.services', ...('extends' in content ? ['endpoints', 'workload'] : [])]
  for (const part of short.map(key => document.getIn(key.split('.')))) if (isCollection(part)) part.flow = true
  return document.toString({ lineWidth: 0 })
}

export function* missingKeysOf(answers: Answers): Generator<string> {
  if (answers.effective('onNodes.isPrimary') === undefined)
    yield 'add      `onNodes.isPrimary`: most scenarios need to know the primary'
  if (answers.get('extends') !== undefined && !answers.get('workload'))
    yield 'add      `workload: { prefix: hw }`: without it, data loss is not tested'
}
