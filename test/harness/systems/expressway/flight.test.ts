// The flight recorder asks the peer's own console whether it is the configuration primary.
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { expressway } from '../../../../harness/systems/expressway/system.ts'
import { python, pythons } from '../../../python.ts'

const peers = [
  '*c xConfiguration Alternates Peer 1 Address: "192.0.2.1"',
  '*c xConfiguration Alternates Peer 2 Address: "192.0.2.2"',
]

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  test.skipIf(program === '').each([
    ['the primary', ['*c xConfiguration Alternates ConfigurationPrimary: 2', ...peers], true],
    ['another peer', ['*c xConfiguration Alternates ConfigurationMaster: "1"', ...peers], false],
    ['one whose console says nothing of it', ['ERROR: '], null],
  ])('%s', async (_, printed, said) => {
    const folder = mkdtempSync(join(tmpdir(), 'haywire-console-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const console = join(folder, 'console')
    writeFileSync(console, `#!/bin/sh\ncat <<'END'\n${printed.join('\n')}\nEND\n`)
    chmodSync(console, 0o755)
    const script = `import json, socket, sys, threading
${readFileSync(String(expressway.record?.script), 'utf8')}
addresses = lambda: ['192.0.2.2']
class pwd:
    getpwnam = staticmethod(lambda _: pwd)
    pw_shell = json.load(sys.stdin)
print(json.dumps(primary()))`
    expect(await python(script, [], console, program)).toBe(said)
  })
})
