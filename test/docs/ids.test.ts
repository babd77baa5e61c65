// The manual uses plain ids everywhere except in its table of former ids.
import { expect, test } from 'vitest'
import { plainIds } from '../../harness/history/stored-ids.ts'
import { writtenPages } from './pages.ts'

/** Ids of one word, such as `configured`, are also ordinary English. */
const formerIds = Object.values(plainIds)
  .flatMap(Object.keys)
  .filter(id => /[/-]/.test(id))

test.each(writtenPages)('$path has no former id', ({ text }) => {
  const current = text.replaceAll(/: former-\w+ -->[^]*?<!-- end/g, '')
  expect(current.split(/[^\w/-]+/).filter(word => formerIds.includes(word))).toEqual([])
  expect(current).not.toMatch(/system\W+described/)
})
