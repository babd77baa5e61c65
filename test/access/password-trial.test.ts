// A wrong password is sent once, however many logins and processes have it, and a right one is never held back.
import { execFileSync } from 'node:child_process'
import { createServer } from 'node:http'
import { beforeEach, expect, test } from 'vitest'
import { passwordTrial } from '../../harness/access/password-trial.ts'
import { responseAt } from '../../harness/probes/http.ts'
import { stateHome } from '../doomed.ts'
import { portOf } from '../probes/listening.ts'
import { temporaryFolder } from '../reports/literal.ts'

beforeEach(() => stateHome(temporaryFolder()))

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
  const request = { secure: false, path: '/', everyMs: 100, headers: { authorization: `Basic ${btoa('admin:p')}` } }
  const answers = await Promise.all([1, 2].map(() => responseAt({ host: '127.0.0.1', port }, request, 60_000)))
  expect(answers).toMatchObject([{ status: 401 }, { error: 'refused login' }])
})
