import { expect, test } from 'vitest'
import { existingData, lastingMounts } from '../../../harness/engine/attached/existing-data.ts'

const { dirname: folder, filename: file } = import.meta
const bind = (Source: string, RW = true) => ({ Type: 'bind', Source, RW, Destination: '/d', Mode: '', Propagation: '' })
const volume = (Name: string) => ({ ...bind(''), Type: 'volume', Name })
const having = (...Mounts: ReturnType<typeof bind>[]) => ({ Names: ['/db'], Mounts })

test("only writable data that is not the project's own is named", () => {
  const harmless = [volume('own'), volume('a'.repeat(64)), bind('/usr', false), bind('/etc/hosts'), bind('/not/there')]
  const mounts = lastingMounts(having(...harmless, volume('fixed'), bind(folder), bind(file)), ['own'])
  expect(existingData(mounts, [])).toEqual([folder, file, 'the volume fixed'])
})

test.each([
  ['the volume', volume('fixed'), volume('fixed')],
  ['the file', bind(file), bind(file)],
  ['a part of the folder', bind(folder), bind(`${folder}/db-1`)],
])('a running container that can write to %s is refused', (_, ours, theirs) => {
  expect(() => existingData([ours], [having(theirs)])).toThrow('the running container db uses')
})

test('a running container may read the data, or mount a folder above or beside it', () => {
  const other = having(bind(folder, false), bind('/'), bind(`${folder}-2`), volume('other'))
  expect(existingData([bind(folder), volume('fixed')], [other])).toEqual([folder, 'the volume fixed'])
})
