// The workload of a generic cluster: it writes, reads and removes records with the user's commands.
import { setTimeout as pause } from 'node:timers/promises'
import { quote, type Access } from '../../access.ts'
import { bounded, boundedExtraMs } from '../../bounded-command.ts'
import { caughtUp } from '../../workload/caught-up.ts'
import type { ContentField } from '../../workload/content.ts'
import { unlistedTrialWrites } from '../../workload/trial-writes.ts'
import {
  readerOf,
  type CreateAnswer,
  type KeptConnection,
  type RecordReader,
  type StoredRecord,
  type WriteCost,
  type Writer,
} from '../../workload/workload.ts'
import { sayEnded, type CommandExit, type CommandLimits } from '../../host/commands.ts'
import { userShellOn } from '../../own-commands.ts'
import { BaselineTimeout } from './baseline-timeout.ts'
import { keptConnectionsOf } from './kept-connection.ts'
import { RepeatedClient, staysRunning } from './repeated-client.ts'
import { shortestWriteIntervalFor, withCpuTime } from './sampler/slowing.ts'
import { removesOne, type GenericTarget } from './target.ts'
import { heldElsewhere, nodesOfShards, shardsOf } from './topology/shard-members.ts'
import { records } from './writes.ts'
import { displayed } from '../../text/displayed-text.ts'
import { textOf } from '../../text/error-text.ts'
import { runAsClient, runAsClientOf, type ClientSettings } from './client-command.ts'
import { cutAtWord } from '../../text/gist.ts'
import { withoutSecrets } from '../../text/secrets-in-text.ts'
import { oneLine } from './on-nodes.ts'
import { unlessSlow, UserPattern } from '../../text/user-pattern.ts'

/** The sources of record lists, by their names in a history. */
export const readBackBy = 'clients'

/** The usual timeout for a write, in ms. After it, the outcome of the write is unknown. */
export const writeMs = 10_000
export const readMs = 60_000
const againMs = 1000
/** Enough for an hour of records at a hundred per second. */
const listCharacters = 64 * 1024 * 1024
const shownCharacters = 200
const usualContent = 'Haywire'

export const usualLongestContent = 2000

export class CommandWriter implements Writer {
  readonly writes = records
  readonly leavesSessions = true
  readonly field: ContentField | undefined
  readonly #commands: GenericTarget['onThisHost']
  readonly #onNodes: GenericTarget['onNodes']
  readonly #client: ClientSettings
  /** known after the first write that works, unless the command stays running */
  cost: WriteCost | undefined
  readonly #write: RepeatedClient
  readonly #writeTimeout = new BaselineTimeout(writeMs)
  /** by prefix: records that `read` does not list. They exist if `read` is the faulty command. */
  readonly #unlisted = new Map<string, string[]>()
  /** by key: the start of what the command printed last */
  readonly #lastPrinted = new Map<string, string>()

  constructor(target: ClientSettings & Partial<Pick<GenericTarget, 'onNodes'>>) {
    const { onThisHost, onNodes } = target
    this.#client = target
    const { readContent, longestContent = usualLongestContent } = onThisHost
    this.field = readContent === undefined ? undefined : { longest: longestContent }
    this.#onNodes = onNodes ?? {}
    this.#commands = onThisHost
    this.#write = new RepeatedClient(target, onThisHost.write ?? '')
  }

  async logIn(signal: AbortSignal): Promise<void> {
    const { once } = this.#commands
    if (once !== undefined) required('setup', await this.#run(once, {}, { limitMs: readMs, signal }))
  }

  async unlistedTrialWrites(prefix: string, signal: AbortSignal): Promise<string[]> {
    const { read, write = '' } = this.#commands
    // A command that stays running reads its later requests in another way, so one of those is tried.
    if (staysRunning(write)) await this.#startRunning(write, prefix, signal)
    if (read === undefined) return []
    const names = await unlistedTrialWrites(this, staysRunning(write) ? `${prefix}next-` : prefix, signal)
    if (names.length > 0) this.#unlisted.set(prefix, names)
    return names
  }

  /** Output that is not flushed arrives only when the command exits, so it would look like an outage. */
  async #startRunning(write: string, prefix: string, signal: AbortSignal): Promise<void> {
    const hangs = async (name: string): Promise<boolean> => (await this.#send(prefix + name)).cutShort === 'timeout'
    if (!(await hangs('first'))) return
    const env = { HAYWIRE_NAME: `${prefix}single`, HAYWIRE_CONTENT: usualContent, HAYWIRE_DONE: 'done' }
    if ((await this.#run(write, env, { limitMs: writeMs, signal })).code === 0 && (await hangs('second')))
      throw new Error(
        '`write` works for a single request, but does not print `$HAYWIRE_DONE` while it stays running. ' +
          'Flush its output after that line',
      )
  }

  sayLastRead(key = 'read'): string {
    const printed = cutAtWord(oneLine(withoutSecrets(this.#lastPrinted.get(key) ?? '')), shownCharacters)
    return printed === ''
      ? `. \`clientCommands.${key}\` printed nothing`
      : `. Each name must be a word of its own, exactly as written, but \`clientCommands.${key}\` printed: ${printed}`
  }

  async create(name: string, content?: string): Promise<CreateAnswer> {
    return writeAnswerOf(await this.#send(name, content), this.#commands.refused)
  }

  #send(name: string, content = usualContent): Promise<CommandExit> {
    const { write = '' } = this.#commands
    const env = { HAYWIRE_NAME: name, HAYWIRE_CONTENT: content }
    return this.#writeTimeout.run(limitMs =>
      this.cost || staysRunning(write)
        ? this.#write.run({ env, line: `${name} ${content}`, limitMs })
        : this.#measure(write, env, limitMs),
    )
  }

  async #measure(write: string, env: Record<string, string>, limitMs: number): Promise<CommandExit> {
    const began = performance.now()
    const { cpuMs = 0, ...ended } = await withCpuTime(write, script => this.#run(script, env, { limitMs }))
    const tookMs = performance.now() - began
    if (ended.code === 0)
      this.cost = { key: 'clientCommands.write', cpuMs, tookMs, shortestEveryMs: shortestWriteIntervalFor(cpuMs) }
    return ended
  }

  close(): Promise<void> {
    return this.#write.close()
  }

  readonly createAt: NonNullable<Writer['createAt']> = async (node, { name, content = usualContent }, limits) => {
    const { write = '', refused } = this.#commands
    const env = { HAYWIRE_NAME: name, HAYWIRE_CONTENT: content }
    return runAsClientOf(node, this.#client, write, { env, ...limits }).then(
      ended => writeAnswerOf(ended, refused),
      (error: unknown) => ({ phase: 'info', error: textOf(error), relayFailed: true }),
    )
  }

  keptConnections(): KeptConnection[] {
    return keptConnectionsOf(this.#client)
  }

  readers(access?: Access): RecordReader[] {
    const { read, readContent } = this.#commands
    if (read === undefined) return []
    const clients: RecordReader = {
      node: readBackBy,
      forClients: true,
      read: (prefix, signal) => askAgain(() => this.#list(prefix, signal), signal),
    }
    const contents: ListRecords = (prefix, signal) => askAgain(() => this.#contents(prefix, signal), signal)
    return withNodeReaders(clients, readContent === undefined ? undefined : contents, this.#onNodes, access)
  }

  async remove(
    prefix: string,
    signal: AbortSignal,
    gone?: () => void,
  ): Promise<{ removed: number; left: number; why?: string }> {
    const { remove = ':', read } = this.#commands
    // The name is never empty: `rm -r "/records/$HAYWIRE_NAME"` in a script would remove all that there is.
    const runRemove = (name = prefix): Promise<CommandExit> =>
      this.#run(remove, { HAYWIRE_PREFIX: prefix, HAYWIRE_NAME: name }, { limitMs: readMs, signal })
    if (read === undefined) {
      // Without `read`, the command's exit code is the only evidence.
      required('remove', await runRemove())
      return { removed: 0, left: 0 }
    }
    // Some lists contain a name twice.
    const there = this.#unlisted.get(prefix) ?? [...new Set(await this.#list(prefix, signal))]
    const oneByOne = removesOne(remove)
    let trouble: CommandExit | undefined
    for (const name of oneByOne ? there : [prefix]) {
      const ended = await runRemove(name)
      signal.throwIfAborted()
      if (ended.code !== 0) trouble = ended
      else if (oneByOne) gone?.()
    }
    const left = new Set(await this.names(prefix, signal)).size
    return {
      removed: there.length - left,
      left,
      ...(left > 0 && trouble ? { why: `\`remove\`: ${sayEnded(trouble)}` } : {}),
    }
  }

  /** All records with this prefix. An empty list counts only after a new record has proven that `read` works. */
  async #list(prefix: string, signal: AbortSignal): Promise<string[]> {
    const names = await this.names(prefix, signal)
    if (names.length > 0) return names
    const proof = `${prefix}read-${Date.now().toString(36)}`
    await this.create(proof)
    const again = await this.names(prefix, signal)
    if (!again.includes(proof))
      throw new Error(`\`read\` printed no record, even after another one was written${this.sayLastRead()}`)
    return again
  }

  /** The records with this prefix, as `read` prints them. */
  async names(prefix: string, signal: AbortSignal): Promise<string[]> {
    return namesIn(await this.#printed('read', this.#commands.read ?? '', prefix, signal), prefix)
  }

  /** The records with this prefix, as `readContent` prints them. */
  async printedContents(prefix: string, signal: AbortSignal): Promise<StoredRecord[]> {
    return recordsIn(await this.#printed('readContent', this.#commands.readContent ?? '', prefix, signal), prefix)
  }

  /** An empty list counts only if `read` works, and lists none of the workload's records either. */
  async #contents(prefix: string, signal: AbortSignal): Promise<StoredRecord[]> {
    const records = await this.printedContents(prefix, signal)
    if (records.length > 0) return records
    await this.#list(prefix, signal)
    const again = await this.printedContents(prefix, signal)
    if (again.length === 0)
      throw new Error(`\`readContent\` printed no record, although \`read\` does${this.sayLastRead('readContent')}`)
    return again
  }

  async #printed(key: string, command: string, prefix: string, signal: AbortSignal): Promise<string> {
    const limits = { limitMs: readMs, characters: listCharacters, signal }
    const { stdout, printed } = required(key, await this.#run(command, { HAYWIRE_PREFIX: prefix }, limits))
    // Much more than is shown, so that no secret is cut in two.
    this.#lastPrinted.set(key, printed.slice(0, 20 * shownCharacters))
    return stdout
  }

  #run(command: string, env: Record<string, string>, limits: CommandLimits): Promise<CommandExit> {
    return runAsClient(this.#client, command, { env, ...limits })
  }
}

/** `refused` is the pattern for the output of a write that had no effect. */
export function writeAnswerOf(ended: CommandExit, refused: string | undefined): CreateAnswer {
  const { code, relayFailed } = ended
  if (code === 0) return { phase: 'ok', ...(relayFailed && { relayFailed }) }
  if (relayFailed) return { phase: 'info', error: sayEnded(ended), relayFailed }
  // A write that was killed here may still reach the cluster.
  const said =
    ended.cutShort === undefined &&
    refused !== undefined &&
    unlessSlow(
      () => new UserPattern(refused, 'm').exec(displayed(ended.printed)),
      () => null,
    )
  return said ? { phase: 'fail', error: said[0] } : { phase: 'info', error: sayEnded(ended) }
}

type ListRecords = NonNullable<RecordReader['readContent']>

/** The clients' reader, and one for each node if a command reads the node's own copy. */
export function withNodeReaders(
  clients: RecordReader,
  contents: ListRecords | undefined,
  onNodes: GenericTarget['onNodes'],
  access: Access | undefined,
): RecordReader[] {
  // The nodes are compared with the same list, which is read once.
  let listed: Promise<StoredRecord[]> | undefined
  const ofClients: ListRecords = (prefix, signal) =>
    (listed ??= contents?.(prefix, signal) ?? clients.read(prefix, signal).then(names => names.map(name => ({ name }))))
  const key = onNodes.readContent === undefined ? 'read' : 'readContent'
  const command = onNodes[key]
  if (access === undefined || command === undefined)
    return [contents ? { ...clients, readContent: ofClients } : clients]
  const shards = shardsOf(access.target)
  // Only the shards' own lists tell where a record belongs. A node that fails here fails again in its own turn.
  let copies: Promise<Map<string, string[]>> | undefined
  const readCopies = async (prefix: string, signal: AbortSignal): Promise<Map<string, string[]>> => {
    const lists = (shards.length > 1 ? nodesOfShards(shards) : []).map(async node => {
      const stored = await recordsOn(node, key, command, { access, prefix, signal }).catch(() => [])
      return [node, stored.map(({ name }) => name)] as const
    })
    return new Map(await Promise.all(lists))
  }
  const nodes = nodesOfShards(shards).map(node => {
    const reader = readerOf(node, async (prefix, signal, onLag) => {
      const all = await ofClients(prefix, signal)
      const elsewhere = heldElsewhere(node, shards, await (copies ??= readCopies(prefix, signal)))
      const wanted = all.filter(({ name }) => !elsewhere.has(name))
      const onNode = (until: AbortSignal): Promise<StoredRecord[]> =>
        recordsOn(node, key, command, { access, prefix, signal: until })
      return caughtUp(onNode, { node, wanted, within: `${readMs}ms`, signal, onLag })
    })
    return key === 'read' ? { node, read: reader.read } : reader
  })
  return [{ ...clients, readContent: ofClients }, ...nodes]
}

/** Retries a failed read, as a client would: the cluster may be electing a primary. */
export async function askAgain<T>(list: () => Promise<T>, signal: AbortSignal): Promise<T> {
  const until = performance.now() + readMs
  for (;;) {
    try {
      return await list()
    } catch (error) {
      if (performance.now() > until) throw error
      await pause(againMs, undefined, { signal })
    }
  }
}

/** The records in a node's own copy. `key` is the command's key below `onNodes`. */
export async function recordsOn(
  node: string,
  key: 'read' | 'readContent',
  command: string,
  { access, prefix, signal }: { access: Access; prefix: string; signal: AbortSignal },
): Promise<StoredRecord[]> {
  const script = `export HAYWIRE_PREFIX=${quote(prefix)}; ${bounded(command, readMs / 1000)}`
  const { code, stdout, stderr } = await userShellOn(access, node).run(script, {
    signal,
    evidence: { name: 'records' },
    timeoutMs: readMs + boundedExtraMs,
  })
  if (code === 0) return key === 'read' ? namesIn(stdout, prefix).map(name => ({ name })) : recordsIn(stdout, prefix)
  throw new Error(`\`onNodes.${key}\` failed on ${node}: ${sayEnded({ code, stdout, printed: stderr.trim() })}`)
}

function namesIn(printed: string, prefix: string): string[] {
  return printed.split(/\s+/).filter(name => name.startsWith(prefix))
}

/** A line for each record: its name, one space or tab, and its content. */
function recordsIn(printed: string, prefix: string): StoredRecord[] {
  return printed.split(/\r?\n/).flatMap(line => {
    const [, name = '', content = ''] = /^\s*(\S+)[ \t]?(.*)$/s.exec(line) ?? []
    return name.startsWith(prefix) ? [{ name, content }] : []
  })
}

export function required(what: string, ended: CommandExit): CommandExit {
  if (ended.code === 0) return ended
  throw new Error(`\`${what}\` failed: ${sayEnded(ended)}`)
}
