// `keeper-process.ts TARGET ID` removes an attachment if its owner dies, once the guardians have healed its faults.
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { isAlive } from '../../../harness/host/process-identity.ts'
import { attachmentOf, openRunsOn, release, type Attachment } from './attachment.ts'
import { ignoreStopSignals } from '../../../harness/host/stop-signals.ts'

const [target = '', id] = process.argv.slice(2)

// It must outlive the harness.
ignoreStopSignals()
process.stdout.on('error', () => undefined).write('ready\n')
await once(process.stdin.resume(), 'end')

const attachment = attachmentOf(target)
if (attachment && attachment.id === id) {
  while (isInUse(attachment)) await pause(250)
  await release(attachment)
}

function isInUse(attachment: Attachment): boolean {
  return isAlive(attachment.owner) || openRunsOn(attachment).some(({ guardian }) => guardian && isAlive(guardian))
}
