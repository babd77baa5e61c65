// What is sent to nodes runs on the Python that they have: 3.6 on RHEL 8 and its like, 2.7 on EL 7.
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { createInterface } from 'node:readline'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Shell } from '../../../harness/access.ts'
import { measureClock } from '../../../harness/probes/clock-offset.ts'
import { runFromStdin } from '../../../harness/probes/on-node.ts'
import { hasPython, python } from '../../../harness/python.ts'
import { localShell } from '../../local-shell.ts'
import { pathWith, pythons } from '../../python.ts'
import { untilEnd } from '../../until-end.ts'

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-python-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

/** In place of `python3` on the PATH. */
function withPython(script: string): NodeJS.ProcessEnv {
  const folder = temporaryFolder()
  writeFileSync(join(folder, 'python3'), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  return { ...process.env, PATH: `${folder}:${process.env.PATH}` }
}

// These two run on a machine among the clients, which is chosen for it.
const ofClients = ['door-watch.py', 'owner-watch.py']
const [{ program: today = '' } = {}, { program: old = '' } = {}] = pythons

test.skipIf(today === '')('what runs on a machine among the clients is written in the language of 3.6', () => {
  const parse = 'import ast, sys\nfor path in sys.argv[1:]: ast.parse(open(path).read(), path, feature_version=(3, 6))'
  const programs = ofClients.map(name => join('harness/probes/on-node', name))
  execFileSync(today, ['-c', parse, ...programs], { stdio: 'pipe' })
})

/** Runs only in the client pod, where Haywire uploads its own Python if the image's is older than 3.8. */
const relay = 'harness/kubernetes/clients/relay.py'

test('the relay is written in Python 3.8', () => {
  const parse = 'import ast, sys; ast.parse(open(sys.argv[1], "rb").read(), feature_version=(3, 8))'
  execFileSync(today, ['-c', parse, relay], { stdio: 'pipe' })
})

describe.each(pythons)('on a machine that has $called', ({ program = '' }) => {
  test.skipIf(program === '')('each program is written in its language', () => {
    // A sidecar's own programs run only in Haywire's image, which has Python 3.
    const programs = globSync('harness/**/*.py').filter(
      path => !ofClients.includes(basename(path)) && !path.includes('/sidecar/programs/') && path !== relay,
    )
    expect(programs.length).toBeGreaterThan(4)
    const parse = 'import sys\nfor path in sys.argv[1:]: compile(open(path, "rb").read(), path, "exec")'
    execFileSync(program, ['-c', parse, ...programs], { stdio: 'pipe' })
  })

  test.skipIf(program === '')('clocks are read in nanoseconds where Python itself has none', () => {
    const env = withPython(
      `shift; exec ${program} -c 'import sys, time; vars(time).pop("monotonic_ns", 0); exec(sys.argv.pop(1))' "$@"`,
    )
    const script =
      'import json, sys, time\nprint("%s %d %d" % (json.loads(sys.argv[1])["a"], time.monotonic_ns(), time.time_ns()))'
    const before = process.hrtime.bigint()
    const said = execFileSync('sh', ['-c', runFromStdin(script, 'x.py', { a: 1 })], { env, input: script })
    const [own, monotonic = '', wall = ''] = said.toString().trim().split(' ')
    expect(own).toBe('1')
    expect(Number(BigInt(monotonic) - before) / 1e9).toBeCloseTo(0, -1)
    expect(Number(wall) / 1e9 - Date.now() / 1000).toBeCloseTo(0, -1)
  })

  test.skipIf(program === '')('its clock is compared with that of the test host', async () => {
    const env = { PATH: pathWith(temporaryFolder(), program) }
    const shell: Shell = {
      ...localShell,
      stream: async (command, { onLine, signal }) => {
        const child = spawn('sh', ['-c', command], { env, stdio: ['pipe', 'pipe', 'inherit'] })
        signal?.addEventListener('abort', () => child.kill())
        createInterface(child.stdout).on('line', line => onLine(line))
        return { write: text => child.stdin.write(text), ended: once(child, 'close').then(() => undefined) }
      },
    }
    const { offsetNs, errorNs } = await measureClock(shell, untilEnd())
    expect(Math.abs(Number(offsetNs))).toBeLessThanOrEqual(Number(errorNs))
  })
})

test.skipIf(old === '')('where there is no Python 3, that of EL 7 is found', () => {
  const folder = temporaryFolder()
  symlinkSync(old, join(folder, 'python2.7'))
  const said = execFileSync('/bin/sh', ['-c', `${python} -c 'import sys; print(sys.version_info[0])'`], {
    env: { PATH: folder },
  })
  expect(said.toString()).toBe('2\n')
})

test.each([
  ['one of 2.7', 'exit 0', 0],
  ['an older one', 'exit 1', 1],
  ['none', 'exit 127', 127],
])('whether a node can run them: %s', (_what, script, code) => {
  expect(spawnSync('sh', ['-c', hasPython], { env: withPython(script) }).status).toBe(code)
})
