// Posts the end of a run whose harness was killed. The guardian starts it as `webhook-process.ts CONTEXT`, with what it
// could not heal in HAYWIRE_LEFT, and exits at once, because `haywire heal` waits for the guardian.
import { readRunContext } from '../../harness/run-context.ts'
import { Webhook } from './webhook.ts'
import { registeredRuns } from '../../harness/host/run-registry.ts'
import { healingFilesOf } from '../targets/redaction.ts'

const contextPath = process.argv[2] ?? ''
// The redacted context no longer tells which passwords are written in commands.
const unhealed = registeredRuns().find(run => run.contextPath === contextPath)
const context = readRunContext(unhealed ? healingFilesOf(unhealed).contextPath : contextPath)
const left = process.env.HAYWIRE_LEFT ?? ''
const webhook = new Webhook(text => void process.stderr.write(`${new Date().toISOString()} ${text}\n`))

if (left !== '') await webhook.healFailed(context, left)
await webhook.ended(context, {
  verdict: left === '' ? 'interrupted' : 'unhealed',
  summary: `Haywire was killed, and its guardian ${left === '' ? 'healed' : 'could not heal'} everything`,
})
