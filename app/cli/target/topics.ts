// Offers a system's optional topics, and tries the answers of each on the cluster before it keeps them.
import { textOf } from '../../../harness/text/error-text.ts'
import { accessTo } from '../../../harness/systems/index.ts'
import type { Dialogue, Setup, SetupTopic } from '../../../harness/systems/contract/setup.ts'
import { limited } from '../../../harness/time/deadline.ts'
import type { Answers } from './answers.ts'
import type { Asker } from './ask.ts'
import { readAnswers, trialLimitMs } from './try-out.ts'
import { displayIds } from '../../../harness/history/stored-ids.ts'

type Say = (line: string) => void

/**
 * Asks which topics apply. The returned function asks those that come before the question with that key, or without a
 * key, those that come last. Without prompts it does nothing: their keys come from --set.
 */
export async function chooseTopics(
  setup: Setup,
  answers: Answers,
  say: Say,
): Promise<(before?: string) => Promise<void>> {
  const { asker } = answers
  const { topics = [] } = setup
  if (!asker || topics.length === 0) return () => Promise.resolve()
  const dialogue = dialogueWith(asker, answers, say)
  const offered = Object.fromEntries(topics.map(({ name, about }) => [name, about]))
  const names = await dialogue.choose('Optional topics', offered)
  return async before => {
    for (const topic of topics)
      if (names.includes(topic.name) && topic.before === before)
        await askTopic(topic, { setup, answers, dialogue, say })
  }
}

/** Answers that would make the file invalid are never kept, so one mistake cannot cost all the others. */
async function askTopic(
  topic: SetupTopic,
  { setup, answers, dialogue, say }: { setup: Setup; answers: Answers; dialogue: Dialogue; say: Say },
): Promise<void> {
  const saved = structuredClone(answers.content)
  const earlier = readAnswers(answers)
  const known = 'value' in earlier ? (setup.looks?.(earlier.value) ?? []).map(({ key }) => key) : []
  for (;;) {
    say(`\n${topic.name}: ${topic.about}`)
    await topic.ask(dialogue)
    const read = readAnswers(answers)
    // The file is incomplete until the required questions are answered.
    const usual = 'mistakes' in earlier ? earlier.mistakes : []
    const mistakes = 'mistakes' in read ? read.mistakes.filter(mistake => !usual.includes(mistake)) : []
    for (const mistake of mistakes) say(`  ${mistake}`)
    const works = mistakes.length === 0 && (!('value' in read) || (await tryNew(read.value, { setup, known, say })))
    if (works) return
    const otherwise = mistakes.length > 0 ? 'leaves them out' : 'keeps them'
    const again = await dialogue.confirm(`Give these answers again? No ${otherwise}`)
    if (again || mistakes.length > 0) answers.restore(saved)
    if (!again) return
  }
}

/** Runs the tests of `target check` that are not among the `known` ones. Returns whether all work. */
async function tryNew(
  target: Parameters<typeof accessTo>[0],
  { setup, known, say }: { setup: Setup; known: string[]; say: Say },
): Promise<boolean> {
  const access = accessTo(target)
  let works = true
  for (const { key, see } of setup.looks?.(target) ?? []) {
    if (known.includes(key)) continue
    using limit = limited(trialLimitMs)
    const told = await see(access, limit.signal).catch((error: unknown) => {
      works = false
      return `that did not work: ${textOf(error)}`
    })
    say(`  ${told.replaceAll('\n', '\n  ')}`)
  }
  await access.close()
  return works
}

function dialogueWith(asker: Asker, answers: Answers, say: Say): Dialogue {
  return {
    get: key => answers.effective(key),
    set: (key, value) => answers.set(key, value),
    text: (question, usual = '') => asker.ask(question, usual),
    confirm: question => asker.confirm(question),
    secret: (question, key) => answers.secret(question, key),
    async ask(key, asks, usual = '') {
      await answers.ask({ key, asks, usual: () => usual })
      return answers.effective(key) !== undefined
    },
    async choose(heading, offered) {
      const names = Object.keys(offered)
      const width = Math.max(...names.map(name => name.length))
      say([`${heading}:`, ...names.map(name => `  ${name.padEnd(width)}  ${offered[name]}`)].join('\n'))
      for (;;) {
        const typed = await asker.ask('Names of those that apply (Enter for none)', '')
        // A guarantee may be typed with its stored id.
        const words = displayIds('check', typed.toLowerCase().match(/[^\s,]+/g) ?? [])
        const unknown = words.filter(word => !names.includes(word))
        if (unknown.length === 0) return names.filter(name => words.includes(name))
        say(`  not in the list: ${unknown.join(', ')}`)
      }
    },
  }
}
