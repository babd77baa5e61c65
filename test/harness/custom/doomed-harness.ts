// Injects the fault that a user's module exports and waits to be killed: `doomed-harness.ts CONTEXT MODULE`.
import { guardianProgram, healingOf } from '../../../app/run/healing.ts'
import type { Fault } from '../../../harness/fault.ts'
import { startGuardian } from '../../../harness/leases/guardian.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { readRunContext } from '../../../harness/run-context.ts'
import { accessTo } from '../../../harness/systems/index.ts'

const [contextPath = '', module = ''] = process.argv.slice(2)
const context = readRunContext(contextPath)
const { default: fault } = (await import(module)) as { default: (node: string) => Fault }
const guardian = await startGuardian(contextPath, guardianProgram)
process.stdin.resume()
process.stdout.write(`${guardian.pid}\n`)
await new Leases(healingOf(context, accessTo(context.target), 'harness')).inject(fault('primary-node'))
