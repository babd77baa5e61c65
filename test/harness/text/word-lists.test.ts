// The word lists are frozen: they may lose a word, but gain none.
import { expect, test } from 'vitest'
import * as lists from '../../../harness/text/word-lists.ts'
import frozen from './frozen-words.json' with { type: 'json' }

const advice =
  'Do not add a word, here or to frozen-words.json. Read the value with a selector such as `field` or `cell`, ' +
  'or give the action a proof'

/** A Chinese character counts as a word. */
function wordsOf(list: RegExp | string | string[]): string[] {
  const source = list instanceof RegExp ? list.source : String(list)
  return source.replaceAll(/\\[pP]\{[^}]*\}|\\x\w\w|\\./g, ' ').match(/\p{sc=Han}|[^\P{L}\p{sc=Han}]+/gu) ?? []
}

function addedTo(name: string, list: RegExp | string | string[]): string[] {
  const known = (frozen as Record<string, string>)[name]?.split(' ') ?? []
  return wordsOf(list).filter(word => !known.includes(word))
}

test('no list has a new word, and there is no new list', () => {
  const added = Object.entries(lists).flatMap(([name, list]) => addedTo(name, list).map(word => `${name}: ${word}`))
  expect(added, advice).toEqual([])
})

test('a new word is noticed in any script, also if another list has it', () => {
  const longer = new RegExp(String.raw`${lists.obstacle.source}|\bvorhanden|已存在|already`)
  expect(addedTo('obstacle', longer)).toEqual(['vorhanden', '已', '存', '在', 'already'])
})
