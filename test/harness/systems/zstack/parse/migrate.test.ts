// Parses the progress of `zsha migrate`, or the hypervisor's error.
import { expect, test } from 'vitest'
import { parseMigrate } from '../../../../../harness/systems/zstack/parse/migrate.ts'

const active = "Requested operation is not valid: domain 'ZStack Management Node VM' is already active"
const begun = '[root@localhost ~]# zsha migrate ceph-3\nMigrate from 172.20.198.176 to 172.20.197.202\n'

test.each([
  ['a migration', `${begun}Migration: [100 %]\n`, 100],
  ['as a terminal shows it', `${begun}\rMigration: [  7 %]\rMigration: [100 %]\n[root@localhost ~]# \n`, 100],
  ['as a file holds it', `${begun}Migration: [  7 %]Migration: [ 93.10 %]`, 93],
])('%s', (_, transcript, percent) => {
  expect(parseMigrate(transcript)).toEqual({ from: '172.20.198.176', to: '172.20.197.202', percent })
})

test.each([
  ['in Chinese', `# zsha migrate nfs-1\n错误:${active}\n`, active],
  ['in English', `error: ${active}\n`, active],
  ['in an encoding that was mistaken for another', `\u95bf\u6b12:${active}`, active],
  ['on two lines', `错误：${active.replace('is already', 'is\nalready')}\n\n[root@localhost ~]# `, active],
  [
    'in the middle',
    `${begun}Migration: [ 40 %]\nerror: operation failed: migration job: unexpectedly failed\n`,
    'operation failed: migration job: unexpectedly failed',
  ],
])('one that was refused %s', (_, transcript, refused) => {
  expect(parseMigrate(transcript)).toEqual({ refused })
})

test.each([
  ['cut off', begun, 'line 2: the transcript ends before `Migration: [… %]`'],
  ['cut off in its figure', `${begun}Migration: [10`, 'line 3: expected `Migration: [… %]`, not "Migration: [10"'],
  [
    "another command's error",
    `# zsha import-config x\nerror: no such file\n`,
    'line 1: expected `Migrate from … to …` or an error, but found none',
  ],
  [
    'two at once',
    `${begun}Migration: [100 %]\n${begun}Migration: [100 %]\n`,
    'line 5: a second output begins with "Migrate from 172.20.198.176 to 172.20.197.202": give one at a time',
  ],
])('%s is refused', (_, transcript, message) => {
  expect(() => parseMigrate(transcript)).toThrow(`not understood: ${message}`)
})
