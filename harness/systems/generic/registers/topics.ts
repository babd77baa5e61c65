// What `target new` asks about a workload module and about registers.
import { resolve } from 'node:path'
import { registerChecks } from '../../../workload/register-ops.ts'
import { usualWorkload, type Dialogue, type SetupTopic } from '../../contract/setup.ts'
import { askGuarantees } from '../guarantees-topic.ts'

export const topics: SetupTopic[] = [
  {
    name: 'module',
    about: "a workload module that uses the product's driver, instead of client commands",
    before: 'clientCommands.setup',
    ask: askModule,
  },
  { name: 'reads', about: 'clients that look for stale reads; needs a workload', ask: askReads },
]

async function askModule(dialogue: Dialogue): Promise<void> {
  const path = await dialogue.text(`Path of the module; runs create records named ${usualWorkload.prefix}-…`)
  if (path === '') return
  dialogue.set('workload', { ...usualWorkload, ...(dialogue.get('workload') as object), module: resolve(path) })
  await dialogue.ask('workload.perSecond', 'Writes per second', String(usualWorkload.perSecond))
  await dialogue.ask('workload.connections', 'Number of writes at the same time (optional)')
}

async function askReads(dialogue: Dialogue): Promise<void> {
  if (dialogue.get('workload.module') === undefined) {
    const get = 'Client command that prints the value of $HAYWIRE_NAME at $HAYWIRE_ADDRESS'
    const set = 'Client command that stores $HAYWIRE_VALUE under $HAYWIRE_NAME, replacing any earlier value'
    if (!(await dialogue.ask('clientCommands.get', get))) return
    await dialogue.ask('clientCommands.set', `${set} (not run now)`)
  }
  await askGuarantees(dialogue, {
    [registerChecks.stale]: 'a read never returns a value that had already been overwritten',
    [registerChecks.durable]: 'nothing that a client has read disappears',
    [registerChecks.linearizable]: 'reads and writes behave as if there were only one copy',
  })
}
