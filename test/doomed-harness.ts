// A harness that has switched a machine off and is about to be ended: `doomed-harness.ts CONTEXT [listens]`.
import { startGuardian } from '../harness/leases/guardian.ts'
import { Journal } from '../harness/leases/journal.ts'
import { identityOf } from '../harness/host/process-identity.ts'
import { readRunContext } from '../harness/run-context.ts'
import { guardianProgram } from '../app/run/healing.ts'
import { listenForInterrupts } from '../app/run/interrupts.ts'

const contextPath = process.argv[2] ?? ''
const { journalPath } = readRunContext(contextPath)
const guardian = await startGuardian(contextPath, guardianProgram)
const journal = new Journal(journalPath)
const owner = identityOf(process.pid)
if (!owner) throw new Error('no /proc')
const fault = { kind: 'power-off', node: 'primary-node', parameters: {}, title: 'power off primary-node' }
const deadline = { deadlineNs: String(process.hrtime.bigint() + 300_000_000_000n), deadlineUtc: '' }
journal.append(
  { type: 'lease', id: 'one', phase: 'requested', by: 'harness', owner, fault, ...deadline },
  { durable: true },
)
journal.append({ type: 'lease', id: 'one', phase: 'injecting', by: 'harness', parameters: {} }, { durable: true })
const end = (): void => void guardian.end().then(() => process.exit(0))
process.stdin.resume().once('data', end)
if (process.argv[3] === 'listens') listenForInterrupts().interrupted.addEventListener('abort', end)
// The reader of this line may kill the process immediately.
process.stdout.write(`${guardian.pid}\n`)
