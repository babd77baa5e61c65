// Disks replace the nodes' volumes only if the data can be nowhere else.
import { expect, test } from 'vitest'
import { dataVolumesOf } from '../../../harness/engine/attached/data-volumes.ts'

const volume = (Name, Destination = '/data') => ({ Type: 'volume', Name, Destination, RW: true })
const bind = (Source, RW = true) => ({ Type: 'bind', Source, Destination: '/conf', RW })
const ofImage = 'a'.repeat(64)

test.for([
  ['a volume of the project', [volume('b')], ['/data']],
  ["the image's volume", [volume(ofImage)], ['/data']],
  ['a writable file', [volume('b'), bind(import.meta.filename)], ['/data']],
  ['a read-only folder', [volume('b'), bind('/srv', false)], ['/data']],
  ['a writable folder', [volume('b'), bind('/srv')], []],
  ['an external volume', [volume('kept')], []],
  ['a shared volume', [volume('a')], []],
  ['a volume inside another', [volume('b'), volume(ofImage, '/data/log')], []],
  ['a volume at another path', [volume('b', '/other')], []],
  ['no volume', [], []],
])('the second node has %s', ([, Mounts, expected]) => {
  const containers = [{ Mounts: [volume('a')] }, { Mounts }]
  expect(dataVolumesOf(containers, { containers, ownVolumes: ['a', 'b'] })).toEqual(expected)
})
