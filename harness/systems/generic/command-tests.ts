// What `target check` runs to test a generic cluster's log files, and its commands that read records and log in.
import type { Access } from '../../access.ts'
import { messageOf } from '../../text/error-text.ts'
import { shellOn } from '../../own-commands.ts'
import { hasShell } from '../../target/target.ts'
import { sayMs } from '../../time/duration.ts'
import type { CommandInspection } from '../contract/setup.ts'
import { heldLogins } from './login.ts'
import { productLog } from './logs.ts'
import { fileSearch, findLogs } from '../../probes/find-logs.ts'
import { CommandWriter, readMs, recordsOn } from './records.ts'
import type { GenericTarget } from './target.ts'
import { nodesOfShards, shardsOf } from './topology/shard-members.ts'

type Test = CommandInspection<GenericTarget>['see']

/** No record needs to have this prefix: a command that lists none must still exit 0. */
export const prefix = 'haywire-check-'

/** One test for each of these keys that the target has. None of them writes a record. */
export function commandTests({ onNodes, onThisHost }: GenericTarget): CommandInspection<GenericTarget>[] {
  const { units = [], files = [], optional = [] } = onNodes.logs ?? {}
  const [ownFiles, optionalFiles] = optional.includes('files') ? [[], files] : [files, []]
  const tests: [key: `${string}.${string}`, configured: string | undefined, see: Test][] = [
    ['onNodes.logs', units[0] ?? optionalFiles[0], lookForLogs],
    ['onNodes.logs.files', ownFiles[0], findLogFiles],
    ['onThisHost.read', onThisHost.read, listing(listRecords)],
    ['onThisHost.readContent', onThisHost.readContent, listing(readContent)],
    ['onNodes.read', onNodes.read, afterSetup(timed(readOnNodes('read')))],
    ['onNodes.readContent', onNodes.readContent, afterSetup(timed(readOnNodes('readContent')))],
    ['onThisHost.logIn', onThisHost.logIn, afterSetup(logInAndOut)],
  ]
  return tests.flatMap(([key, configured, see]) => (configured === undefined ? [] : [{ key, see }]))
}

async function lookForLogs(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const found = await findLogs(access, productLog(access.target), signal)
  if (!found) return "the containers' output, and those of the files that exist"
  const { units, files, unknownUnits, nodesWithout, whyNone, notFound, unsearched } = found
  const failures = Array.from(unsearched, ([node, why]) => `the search failed on ${node}: ${why}`)
  if (failures.length > 0) throw new Error(failures.join('\n'))
  if (unknownUnits.length > 0) throw new Error(`no node has the unit ${unknownUnits.join(' or ')}`)
  if (whyNone) return `warning: logs will not be checked: ${whyNone}`
  if (nodesWithout.length > 0) throw new Error(`none of the logs was found on ${nodesWithout.join(', ')}`)
  const unread = [...notFound].flatMap(([node, logs]) => logs.map(log => `${log} on ${node}`))
  if (unread.length > 0) return `warning: not found, and so not checked: ${unread.join(', ')}`
  return `found ${[...new Set([...units.values(), ...files.values()].flat())].join(', ') || 'none of the units'}`
}

/** A file that only some nodes have may belong to the primary. One that no node has is probably a typo. */
async function findLogFiles(access: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  const nodes = access.target.nodes.filter(hasShell).map(({ name }) => name)
  const lines: string[] = []
  const problems: string[] = []
  for (const file of access.target.onNodes.logs?.files ?? []) {
    const readable = `{ ${fileSearch(file)}; } | grep -q .`
    const results = await Promise.all(nodes.map(node => shellOn(access, node).run(readable, { signal })))
    const lacking = nodes.filter((_, index) => results[index]?.code !== 0)
    if (lacking.length === nodes.length) problems.push(`${file} is not a readable file on any node`)
    else lines.push(`${file}: readable on every node${lacking.length > 0 ? ` except ${lacking.join(', ')}` : ''}`)
  }
  if (problems.length > 0) throw new Error(problems.join('\n'))
  return lines.join('\n')
}

/** Before the first run, a command may fail only because `setup` has not created what it needs. */
export function afterSetup(test: Test): Test {
  return async (access, signal) => {
    try {
      return await test(access, signal)
    } catch (error) {
      const { onThisHost, workload } = access.target
      if ((onThisHost.once ?? workload?.module) === undefined) throw error
      return `unknown until a run has executed \`setup\`, which changes the cluster; ${messageOf(error)}`
    }
  }
}

function timed(test: Test): Test {
  return async (access, signal) => {
    const started = performance.now()
    return `${await test(access, signal)}; takes ${sayMs(performance.now() - started)}, timeout ${sayMs(readMs)}`
  }
}

async function listRecords({ target }: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  await new CommandWriter(target).names(prefix, signal)
  return 'it exits 0'
}

async function readContent({ target }: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  await new CommandWriter(target).printedContents(prefix, signal)
  return 'it exits 0'
}

function listing(test: Test): Test {
  return (access, signal) =>
    afterSetup(timed(test))(access, signal).catch((cause: unknown) => {
      const advice = 'It must exit 0 even if there are no records, and leave no process that keeps its output open.'
      throw new Error(`${messageOf(cause)}\n${advice}`, { cause })
    })
}

function readOnNodes(key: 'read' | 'readContent'): Test {
  return async (access, signal) => {
    const { onNodes } = access.target
    await Promise.all(
      nodesOfShards(shardsOf(access.target)).map(name =>
        recordsOn(name, key, onNodes[key] ?? '', { access, prefix, signal }),
      ),
    )
    return 'it exits 0 on every node'
  }
}

async function logInAndOut({ target }: Access<GenericTarget>, signal: AbortSignal): Promise<string> {
  for (const login of heldLogins(target)) {
    try {
      await login.take(signal)
    } finally {
      await login.release?.()
    }
  }
  return '`useLogin` accepts a new login'
}
