import { expect, test } from 'vitest'
import { PlainExecTransport } from '../../../../harness/access/kubernetes/plain-exec.ts'
import { plainShell } from '../../../../harness/access/shell.ts'
import { fakeKubectl } from '../../kubernetes/fake-kubectl.ts'

test("a command has its own input, output and exit code, and is not among kubectl's arguments", async () => {
  const { target, on, calls } = fakeKubectl()
  on('exec', { script: 'shift 5; exec "$@"' })
  const shell = plainShell(new PlainExecTransport(target, 'db-0'))
  const result = await shell.run('cat\nprintf planted >&2; exit 3', { stdin: 'input' })
  expect(result).toMatchObject({ code: 3, stdout: 'input', stderr: 'planted' })
  expect(calls().join(' ')).not.toContain('planted')
})

test.for([
  ['echo error dialing backend >&2', 'unreachable'],
  ['echo Unable to connect to the server >&2', 'timeout'],
  ['printf .', 'broken'],
])("kubectl's own failure is no exit code: %s", async ([script, kind]) => {
  const { target, on } = fakeKubectl()
  on('exec', { script: `${script}; exit 1` })
  await expect(plainShell(new PlainExecTransport(target, 'db-0')).run('true')).rejects.toMatchObject({ kind })
})
