import { expect, onTestFinished, test, vi } from 'vitest'
import { execSession } from '../../../../harness/access/kubernetes/exec-session.ts'
import { SessionTransport } from '../../../../harness/access/session-transport.ts'
import { plainShell } from '../../../../harness/access/shell.ts'
import { untilEnd } from '../../../until-end.ts'
import { fakeKubectl } from '../../kubernetes/fake-kubectl.ts'

test('a session that has gone silent breaks', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const { access, on } = fakeKubectl()
  on('exec', { script: `echo '{"ready":true}'; exec cat >/dev/null` })
  const transport = new SessionTransport('db-0', link => execSession(access, { pod: 'db-0', container: 'c' }, [], link))
  const { ended } = await plainShell(transport).stream('true', { onLine: () => undefined, signal: untilEnd() })
  vi.advanceTimersByTime(11_000)
  expect((await ended).error).toMatchObject({ kind: 'broken' })
})
