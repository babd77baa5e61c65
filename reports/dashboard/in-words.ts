// Translates changes into the dashboard's language. Names and viewers' comments stay as they are.
import type { Translator } from '../language/translator.ts'
import type { Change } from './change.ts'
import { briefly } from '../underway.ts'

export function inWords(change: Change, { translate, translateReason }: Translator): Change {
  const perhaps = (text: string | undefined): string | undefined =>
    text === undefined ? undefined : translateReason(text)
  switch (change.of) {
    case 'scenario':
    case 'fault':
      return { ...change, title: translate(change.title) }
    case 'numbered':
    case 'step':
      return { ...change, title: translate(change.title), observed: perhaps(change.observed) }
    case 'task': {
      const { task } = change
      return task?.observed ? { ...change, task: { ...task, observed: briefly(task.observed) } } : change
    }
    case 'thing':
      return {
        ...change,
        // The names of endpoints and nodes are data.
        name: change.about === 'cluster' ? translate(change.name) : change.name,
        words: change.words.map(word => ({ ...word, text: translate(word.text) })),
      }
    case 'made':
      return { ...change, thing: translate(`${change.thing}s`) }
    case 'outage':
      return { ...change, countedFrom: perhaps(change.countedFrom) }
    case 'verdict':
      return {
        ...change,
        title: translate(change.title),
        statement: translate(change.statement),
        why: translateReason(change.why),
      }
    case 'pause':
      return { ...change, title: change.title && translate(change.title), promised: change.promised?.map(translate) }
    case 'end':
      return {
        ...change,
        scenarios: change.scenarios.map(one => ({
          ...one,
          title: translate(one.title),
          why: translateReason(one.why),
        })),
      }
    default:
      return change
  }
}
