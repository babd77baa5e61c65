// The terminal shortens long reasons, and a password that is cut in two would pass the stream's redaction.
import { spawnSync } from 'node:child_process'
import { expect, test, vi } from 'vitest'
import { hideSecretsOf, withoutHidden, withoutHiddenIn } from '../../../app/targets/console-secrets.ts'
import type { Target } from '../../../harness/target/target.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { mostCharacters } from '../../../reports/terminal/reason-lines.ts'
import { begin, ended, judged, run, verdict } from '../../reports/literal.ts'

test('a password at the end of a shortened reason is hidden whole', () => {
  const password = 'correct horse battery staple'
  vi.stubEnv('LOGIN', password)
  hideSecretsOf({ nodes: [{ name: 'a', ssh: { host: 'a', user: 'root', password: 'env:LOGIN' } }] } as Target)
  const why = `${'x'.repeat(mostCharacters - 20)} ${password} was refused by the server`
  const failed = judged([...begin, verdict('views-agree', 'fail', why), ended], run('fail'))
  expect(withoutHidden(endText('RUN', failed))).toContain('x correct horse …')
  expect(endText('RUN', withoutHiddenIn(failed))).toContain('x [redacted] was …')
})

test('a short password is hidden as a word, and not as a part of other words', () => {
  vi.stubEnv('LOGIN', 'ank')
  hideSecretsOf({ nodes: [{ name: 'tank', ssh: { host: 'tank', user: 'root', password: 'env:LOGIN' } }] } as Target)
  expect(withoutHidden('tank: root:ank, -pank, ankle')).toBe('tank: root:[redacted], -p[redacted], ankle')
  expect(withoutHidden('{"said":"a\\nank"}')).toBe('{"said":"a\\n[redacted]"}')
})

test('a process of a run that crashes prints its error without the password', { timeout: 60_000 }, () => {
  const module = new URL('../../../app/targets/console-secrets.ts', import.meta.url).href
  const script = `(await import('${module}')).redactOutput({ password: 'env:LOGIN' })
throw new Error('sent ' + process.env.LOGIN)`
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', script], {
    env: { LOGIN: 'tulip-4711' },
    encoding: 'utf8',
  })
  expect([status, stderr.split('\n')[0]]).toEqual([1, 'Error: sent [redacted]'])
})
