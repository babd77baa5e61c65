// Finds the log lines that may explain lost writes. They can come long after the writes, when a node rejoins or boots.
import { shortened } from '../words.ts'
import { firstOfEachPattern, keywordIn } from './meaning.ts'
import type { LogLine } from './read.ts'

export type Lead = Pick<LogLine, 't' | 'node' | 'text'> & { keyword: string }

/** The words with which replicated stores say that they drop data, or start from what a crash has left. */
const discardWords = [
  /\b(?:full resync|resynchronization not accepted|flushing old data|state transfer required)\b/i,
  /\b(?:rewinding|rewound|diverged|truncat(?:ed|ing)|roll(?:ed |ing )?back|corrupt(?:ed)?)\b/i,
  /\b(?:crash recovery|not properly shut down|redo done|recovered position)\b/i,
]
const most = { lines: 4, characters: 200 }

/** The first such lines after the loss, each kind once. */
export function leadsAfter(t: number, lines: LogLine[]): Lead[] {
  const found = lines.flatMap(line => {
    const keyword = line.t >= t && keywordIn(line.text, discardWords)
    return keyword ? { ...line, keyword } : []
  })
  return firstOfEachPattern(found)
    .slice(0, most.lines)
    .map(({ t, node, keyword, text }) => ({ t, node, keyword, text: shortened(text, most.characters) }))
}
