// The sidecar finds the programs on an image's PATH as a process in that image would.
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, test } from 'vitest'
import { python } from '../../python.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const modules = resolve('harness/engine/attached/sidecar/programs/usr/lib/haywire')
const listPrograms = `
import json, pathlib, sys
sys.path.insert(0, sys.argv[1])
from programs import programs_in
print(json.dumps({path: list(programs_in(pathlib.Path(sys.argv[2]), path)) for path in json.load(sys.stdin)}))`

test('symbolic links on the PATH are followed within the image', async () => {
  const root = temporaryFolder()
  mkdirSync(join(root, 'opt/db-1/bin'), { recursive: true })
  writeFileSync(join(root, 'opt/db-1/bin/dbctl'), '')
  const links = {
    absolute: '/opt/db-1',
    chained: 'absolute/bin',
    above: '../../opt/db-1',
    loop: '/opt/loop',
    absent: '/usr/bin',
  }
  for (const [name, to] of Object.entries(links)) symlinkSync(to, join(root, 'opt', name))
  const found = {
    '/opt/absolute/bin': ['dbctl'],
    '/opt/chained': ['dbctl'],
    '/opt/above/bin': ['dbctl'],
    '/opt/loop:/opt/db-1/bin': ['dbctl'],
    '/opt/absent': [],
  }
  expect(await python(listPrograms, [modules, root], Object.keys(found))).toEqual(found)
})
