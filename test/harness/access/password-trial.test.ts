// A wrong password is sent once, however many logins and processes have it, and a right one is never held back.
import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { deletePasswordTrials, forgetPasswordTrials, passwordTrial } from '../../../harness/access/password-trial.ts'
import { stateDir } from '../../../harness/host/state.ts'
import { responseAt } from '../../../harness/probes/http.ts'
import { stateHome } from '../../doomed.ts'
import { portOf } from '../probes/listening.ts'
import { temporaryFolder } from '../../reports/literal.ts'

beforeEach(() => stateHome(temporaryFolder()))

const request = { secure: false, path: '/', everyMs: 100, headers: { authorization: `Basic ${btoa('admin:p')}` } }

async function logIn(place: string, answer: 'accepted' | 'rejected' | 'silent', password = 'p'): Promise<string> {
  using trial = await passwordTrial({ account: 'ssh admin', place, password })
  if (trial.refusal !== undefined) return 'not sent'
  if (answer !== 'silent') trial[answer](`by ${place}`)
  return answer
}

test('one rejection stops all places and processes, but not a corrected password', async () => {
  expect(await Promise.all(['a', 'a', 'b'].map(place => logIn(place, 'rejected')))).toEqual([
    'rejected',
    'not sent',
    'not sent',
  ])
  const script = `import { passwordTrial } from './harness/access/password-trial.ts'
    console.log((await passwordTrial({ account: 'ssh admin', place: 'c', password: 'p' })).refusal)`
  expect(execFileSync(process.execPath, ['-e', script], { encoding: 'utf8' })).toBe('by a\n')
  expect(await logIn('a', 'accepted', 'corrected')).toBe('accepted')
})

test('a place that has accepted a password gets it again after any rejection', async () => {
  await logIn('a', 'silent')
  await logIn('a', 'accepted')
  expect([await logIn('a', 'rejected'), await logIn('b', 'rejected')]).toEqual(['rejected', 'rejected'])
  expect([await logIn('a', 'accepted'), await logIn('b', 'accepted')]).toEqual(['accepted', 'not sent'])
})

test("an endpoint's wrong password is sent once", async () => {
  const port = await portOf(createServer((_, response) => response.writeHead(401).end()))
  const answers = await Promise.all([1, 2].map(() => responseAt({ host: '127.0.0.1', port }, request, 60_000)))
  expect(answers).toMatchObject([{ status: 401 }, { error: 'refused login' }])
})

test.each([
  ['accepted', 'accepted'],
  ['rejected', 'not sent'],
] as const)('a password that works elsewhere gets a second try; if %s, it is then %s', async (second, third) => {
  vi.useFakeTimers({ toFake: ['Date'] })
  onTestFinished(() => void vi.useRealTimers())
  await logIn('a', 'accepted')
  await logIn('b', 'rejected')
  vi.advanceTimersByTime(10_000)
  expect(await logIn('b', second)).toBe(second)
  vi.advanceTimersByTime(60_000)
  expect(await logIn('b', 'accepted')).toBe(third)
})

function answering(...statuses: number[]): Promise<number> {
  return portOf(createServer((_, response) => response.writeHead(statuses.shift() ?? 200).end()))
}

async function statusAt(port: number): Promise<number | string> {
  const response = await responseAt({ host: '127.0.0.1', port }, request, 60_000)
  return 'error' in response ? response.error : response.status
}

test.each([[[503, 401]], [[404, 401]], [[403]]])('after %j, the password is not sent again', async statuses => {
  const port = await answering(...statuses)
  for (const status of [...statuses, 'refused login']) expect(await statusAt(port)).toBe(status)
})

test.each([403, 503])('a standby that answers %i blocks no primary, and is probed in parallel', async status => {
  const waiting: ServerResponse[] = []
  let together = 1
  const standby = await portOf(
    createServer((_, response) => {
      if (waiting.push(response) === together) for (const each of waiting.splice(0)) each.writeHead(status).end()
    }),
  )
  const primary = await answering(200)
  expect([await statusAt(standby), await statusAt(primary), await statusAt(standby)]).toEqual([status, 200, status])
  together = 2
  expect(await Promise.all([standby, standby].map(statusAt))).toEqual([status, status])
})

test("a command deletes its own results, and no other's", async () => {
  const saved = (): unknown[] => readdirSync(stateDir(), { recursive: true })
  await logIn('a', 'accepted')
  const ofOther = saved()
  forgetPasswordTrials()
  await logIn('a', 'accepted')
  expect(saved()).not.toEqual(ofOther)
  deletePasswordTrials()
  expect(saved()).toEqual(ofOther)
})
