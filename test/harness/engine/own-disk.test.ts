// The disk programs act on the disk that Haywire has made, and refuse any other. Both disks are this test's own.
import { mkdirSync, mkdtempSync, symlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { quote, type CommandResult } from '../../../harness/access.ts'
import { DiskOfOurOwn } from '../faults/disk/disk-of-our-own.ts'
import { output } from '../faults/sandbox.ts'

const programs = join(import.meta.dirname, '../../../harness/engine/disks/programs')
const made = process.getuid?.() === 0 ? [DiskOfOurOwn.make('ext4'), DiskOfOurOwn.make('ext4')] : ['it needs root']
const skip = made.find(disk => typeof disk === 'string')
const [own, other] = made as [DiskOfOurOwn, DiskOfOurOwn]
afterAll(() => {
  for (const disk of made) if (typeof disk !== 'string') disk.end()
})

/** Runs Python where `mounted` is mounted, as if Haywire had made `own` for that folder. */
function python(mounted: DiskOfOurOwn, code: string): Promise<CommandResult> {
  const scratch = mkdtempSync(join(dirname(own.image), 'images-'))
  mkdirSync(join(scratch, dirname(mounted.path)), { recursive: true })
  symlinkSync(own.image, join(scratch, `${mounted.path}.img`))
  const setup = `import damage, disk, json, os, own_disk
own_disk.IMAGES, damage.SAVED, folder = '${scratch}', '${scratch}/', '${mounted.path}'`
  return mounted.shell.run(`cd ${programs} && python3 -B -c ${quote(`${setup}\n${code}`)}`)
}

describe.skipIf(skip)(`Haywire's own disk${skip ? ` (skipped: ${skip})` : ''}`, { timeout: 60_000 }, () => {
  const notOurs = 'is not on the disk that Haywire has made'

  test.for([
    ['a shutdown', 'disk.shut_down(folder)', notOurs],
    ['the inspection before a freeze', 'disk.inspect(folder)', notOurs],
    [
      'a freeze, once its loop device has passed to another image',
      "disk.freeze(json.dumps({'image': own_disk.image_of(folder), 'device': os.stat(folder).st_dev}))",
      'the disk that Haywire has made is no longer mounted',
    ],
    ['damage', "damage.apply('lease', folder, 'file', 'truncate', 0)", notOurs],
  ] as const)('%s is refused if another file system is mounted in its place', async ([, code, refusal]) => {
    await output(other.shell, `echo intact > ${other.path}/file`)
    expect(await python(other, code)).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining(refusal) })
    expect(await output(other.shell, `cd ${other.path} && echo writable >> file && cat file`)).toBe('intact\nwritable')
  })

  test('a shutdown drops what was not synced, and keeps what was', async () => {
    await output(own.shell, `cd ${own.path} && echo synced > log && sync log . && echo unsynced >> log`)
    expect(await python(own, 'disk.shut_down(folder)')).toMatchObject({ code: 0, stderr: '' })
    await own.mountAnew()
    expect(await output(own.shell, `cat ${own.path}/log`)).toBe('synced')
  })

  test.for([
    { how: 'flip', meanwhile: ':', damaged: 'abceef', state: 'damaged', repaired: 'abcdef' },
    { how: 'flip', meanwhile: 'printf g >> file', damaged: 'abceef', state: 'damaged', repaired: 'abcdefg' },
    { how: 'flip', meanwhile: 'printf uvwxyz > file', damaged: 'abceef', state: 'replaced', repaired: 'uvwxyz' },
    { how: 'truncate', meanwhile: ':', damaged: 'abc', state: 'damaged', repaired: 'abcdef' },
    { how: 'truncate', meanwhile: 'printf x >> file', damaged: 'abc', state: 'replaced', repaired: 'abcx' },
  ])('$how, then `$meanwhile`: the repair leaves $repaired', async ({ how, meanwhile, ...expected }) => {
    await output(own.shell, `printf abcdef > ${own.path}/file`)
    const { stdout, stderr } = await python(
      own,
      `os.chdir(folder)
damage.apply('lease', folder, 'file', '${how}', 3)
print(open('file').read())
os.system('${meanwhile}')
damage.state('lease')
damage.repair('lease')
print(open('file').read())
damage.state('lease')`,
    )
    expect(stdout + stderr).toBe(`${expected.damaged}\n${expected.state}\n${expected.repaired}\nnone\n`)
  })
})
