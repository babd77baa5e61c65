// After a boot, Haywire starts a lost service only if that is known to be safe, and otherwise stops the run.
import { expect, test } from 'vitest'
import { repair } from '../../../app/scenario/repair.ts'
import type { Session } from '../../../app/scenario/session.ts'
import type { Scenario } from '../../../harness/scenario/scenario.ts'
import { runFiles } from '../../run-files.ts'

const stopped = 'a booted without services that ran before. If they should run there: systemctl start db.service'

test.for<[state: string, start: string, ofPeer: string, isStarted: boolean, why?: string]>([
  ['enabled', '', 'db', true],
  ['disabled', 'systemctl start proxy db\n', 'db', true],
  ['disabled', 'systemctl start proxy', 'db', false, stopped],
  ['disabled', 'rejoin && systemctl start db', 'db', false, stopped],
  ['disabled', 'systemctl start db', 'db-2', false, stopped],
  ['static', '', 'db', false],
])('a lost service that is %s, with the start command %j, beside %s', async ([state, start, ofPeer, expected, why]) => {
  let isStarted = false
  const run = async (command: string): Promise<object> => {
    isStarted ||= command.startsWith('systemctl start')
    const unit = `Id=db.service\nLoadState=loaded\nUnitFileState=${state}\nActiveState=${isStarted ? '' : 'in'}active`
    return { code: 0, stdout: command.includes('db.service') ? unit : 'Id=cron.service', stderr: '' }
  }
  const target = { nodes: ['a', 'b'].map(name => ({ name, root: {} })), onNodes: { start, whole: 'true' } }
  const session = { ...runFiles(), access: { target, root: () => ({ run }) } } as never as Session
  const ran = (name: string, boot: string) => ({ boot, lastStart: 0, units: [`${name}.service`], resources: [] })
  session.journal.append({ type: 'services', by: 'harness', running: { a: ran('db', 'earlier'), b: ran(ofPeer, '') } })
  await repair({ id: 'any/power-loss' } as Scenario, session)
  expect([isStarted, session.stoppedBy?.why]).toEqual([expected, why])
})
