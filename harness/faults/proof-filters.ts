// Finds the words by which a proof filters its output, before Haywire sees it or in a selector.
import type { Source } from '../target/keys/source.ts'
import { pipelinesIn } from '../text/pipelines.ts'

/** In lower case. A filter inside a query or a program cannot be seen. */
export function filterWordsOf(proof: Source): string[] {
  const { command, clientCommand, only, extract, cell, json, xpath, metric } = proof
  const script = command ?? clientCommand ?? ''
  const piped = pipelinesIn(script).flatMap(stages =>
    stages.flatMap(({ start, end }, index) => filtersIn(script.slice(start, end), index > 0)),
  )
  const ofRow = typeof cell?.row === 'object' ? Object.values(cell.row).flat() : []
  const literals = (json ?? xpath ?? metric)?.match(/(?<=(?:[=~,]) *)(?:'[^']*'|"[^"]*"|true|false)/g) ?? []
  // Variables name nodes and test data, and an escape such as `\s` is no word.
  const filters = [...piped, only, extract, ...ofRow, ...literals].join(' ')
  return wordsIn(filters.replaceAll(/\$\{?HAYWIRE_\w+|\\\w|\[[^\]]*\]/g, ' '))
}

export function wordsIn(text: string): string[] {
  return text.toLowerCase().match(/\p{L}[\p{L}\d]*/gu) ?? []
}

/** The arguments of a command that reads from a pipe, or the pattern of a `grep` that reads files. */
function filtersIn(command: string, isPiped: boolean): string[] {
  const words = command.match(/(?:'[^']*'|"[^"]*"|\S)+/g)?.filter(word => !/^(?:-|\d?[<>])/.test(word)) ?? []
  if (isPiped) return words.slice(1)
  const program = words.findIndex(word => /^(?:[efp]?grep|awk|jq|sed)$/.test(word))
  return program < 0 ? [] : words.slice(program + 1, program + 2)
}
