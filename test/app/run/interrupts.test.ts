// Every ending of a job interrupts the run, and only a further Ctrl-C abandons its heal.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { temporaryFolder } from '../../reports/literal.ts'

const program = `import { listenForInterrupts } from './app/run/interrupts.ts'
const { interrupted, abandoned } = listenForInterrupts(() => undefined)
setInterval(() => process.stderr.write('.'), 20).unref()
process.stdin.resume().once('end', () => setTimeout(() => console.log(interrupted.aborted, abandoned.aborted), 100))`
/** Longer than the time in which two signals count as one. */
const apartMs = 700

test.for([
  { events: ['close'], abandons: false },
  { events: ['close', 'SIGINT'], abandons: false },
  { events: ['SIGHUP', 'SIGHUP'], abandons: false },
  { events: ['SIGINT', 'SIGTERM'], abandons: false },
  { events: ['SIGINT', 'SIGINT', 'SIGINT'], abandons: true },
] as const)('$events abandons the heal: $abandons', async ({ events, abandons }) => {
  const env = { ...process.env, XDG_STATE_HOME: temporaryFolder() }
  const child = spawn(process.execPath, ['--input-type=module', '-e', program], { env })
  const printed = text(child.stdout)
  await once(child.stderr, 'data')
  for (const event of events) {
    if (event === 'close') child.stderr.destroy()
    else child.kill(event)
    await pause(apartMs)
  }
  child.stdin.end()
  expect(await printed).toBe(`true ${abandons}\n`)
})
