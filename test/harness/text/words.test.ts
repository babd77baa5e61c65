import { expect, test } from 'vitest'
import { alternatives, wordsAmong } from '../../../harness/text/words.ts'

test('a choice of words is told as those words', () => {
  const words = ['Backup Storage (old)', 'Image Storage', '镜像服务器']
  expect(wordsAmong(alternatives(words))).toEqual(words)
})

test.for([String.raw`Peer \d`, '^Save$', 'Sav(e|ing)', 'a.b'])('%s is more than a choice of words', pattern => {
  expect(wordsAmong(pattern)).toBeUndefined()
})
