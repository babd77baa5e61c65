// A copy of the management VM does not count while a migration has paused it. It counts again if the process that
// drives the migration dies.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { python } from '../../python.ts'

const program = `import json, os, sys
sys.path.insert(0, sys.argv[1])
import moving
for name in ('DRIVEN', 'STILL', 'TURN'):
    setattr(moving, name, os.path.join(sys.argv[2], name))
said = {}
def look(when):
    said[when] = [moving.is_driven(), moving.stands_still(), moving.left_behind()]
def drive(fails):
    ours, theirs = os.pipe()
    more, go = os.pipe()
    child = os.fork()
    if child == 0:
        try:
            with moving.driven():
                moving.stand_still()
                os.write(theirs, b'.')
                os.read(more, 1)
                if fails:
                    os._exit(1)
                moving.go_on()
        finally:
            os._exit(0)
    os.read(ours, 1)
    look('under way')
    try:
        with moving.driven():
            pass
    except moving.Failed as error:
        said['a second one'] = str(error)
    os.write(go, b'.')
    os.waitpid(child, 0)
look('before')
drive(fails=False)
look('after')
drive(fails=True)
look('its driver died')
moving.forget()
look('forgotten')
print(json.dumps(said))`

test('which process drives a migration, and whether the copy is paused', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const z = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/z')
  expect(await python(program, [z, folder], null)).toEqual({
    before: [false, false, false],
    'under way': [true, true, false],
    'a second one': 'another migration of the management VM is under way',
    after: [false, false, false],
    'its driver died': [false, false, true],
    forgotten: [false, false, false],
  })
})
