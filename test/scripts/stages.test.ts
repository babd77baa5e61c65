// Ctrl-C must stop a stage whose command does not pass signals on, as the simulators' lab does not.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, onTestFinished, test } from 'vitest'

test('with `group`, Ctrl-C reaches a program behind a waiting shell', async () => {
  const program = `process.on('SIGINT', () => process.exit(7)); process.stdin.resume(); console.log('ready')`
  const command = ['sh', '-c', 'trap : INT; node -e "$0"; exit $?', program]
  const script = `import { shown } from './scripts/stages.ts'
    const { exitCode } = await shown('lab', { group: true })\`\${${JSON.stringify(command)}}\`
    process.exitCode = exitCode`
  const child = spawn(process.execPath, ['--input-type=module', '-e', script])
  onTestFinished(() => void child.stdin.end())
  await once(child.stdout, 'data')
  child.kill('SIGINT')
  expect(await once(child, 'exit')).toEqual([7, null])
})
