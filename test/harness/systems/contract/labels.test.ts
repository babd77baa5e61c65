// Readers look for what a document shows: each of their words says which.
import { expect, test } from 'vitest'
import { systems } from '../../../../harness/systems/index.ts'

const words = Object.values(systems).flatMap(({ name, words }) =>
  Object.entries(words).map(([key, word]) => [`${name}: ${key}`, word]),
)

const isGuessed = ([, { source }]) => source.startsWith('none: ')

test('only these buttons and fields are guessed', () => {
  const guessed = ['username', 'password', 'logIn', 'logOut', 'nextPage', 'synchronizeNow', 'ciscoUser', 'ciscoLogIn']
  expect(words.filter(isGuessed).map(([key]) => key)).toEqual(guessed.map(key => `ssm: ${key}`))
})

test.each(words.filter(word => !isGuessed(word)))('%s has a source', (_, { is, source }) => {
  expect([is].flat().filter(word => word.trim() === '')).toEqual([])
  // A link, or a document with its part: `Console guide, ha_status`.
  expect(source).toMatch(/^https:\/\/\S+|^\S.{5,}, \S/)
})
