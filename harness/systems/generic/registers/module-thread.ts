// Calls a workload module in its own thread. The timeouts run here, so they end even if the module blocks its thread.
import { once } from 'node:events'
import { join } from 'node:path'
import { Worker } from 'node:worker_threads'
import { withoutSecrets } from '../../../text/secrets-in-text.ts'
import { codeEnding } from '../../../host/code-ending.ts'
import { textOf } from '../../../text/error-text.ts'
import { limited } from '../../../time/deadline.ts'
import { sayMs } from '../../../time/duration.ts'
import { sayEnded } from '../../../host/commands.ts'
import { runAsClient, type ClientSettings } from '../client-command.ts'
import { readMs } from '../records.ts'
import type {
  Answer,
  Call,
  FromThread,
  ModuleOutline,
  ShellReply,
  ShellRequest,
  ThreadData,
  ToThread,
} from './module-messages.ts'
import { withoutProxies } from '../../../host/proxies.ts'

const loadMs = 60_000
/** How long the module has to close its connections. */
const closeMs = 2000
/** How long the thread has to tell whether its relay caused a timeout. */
const relayVerdictMs = 2000
const longestError = 200

export class ModuleThread {
  readonly #data: ThreadData
  readonly #client: ClientSettings
  readonly #waiting = new Map<number, (answer: Answer) => void>()
  /** undefined before the first call, and after the thread has ended */
  #started: { worker: Worker; outline: Promise<ModuleOutline> } | undefined
  #calls = 0

  constructor(data: ThreadData, client: ClientSettings) {
    this.#client = client
    this.#data = data
  }

  /** Loads the module. Rejects if it is unusable. */
  outline(): Promise<ModuleOutline> {
    return (this.#started ??= this.#start()).outline
  }

  /** Never rejects. A call that times out or is aborted is indeterminate. */
  async call(call: Call, limitMs: number, signal?: AbortSignal): Promise<Answer> {
    const { worker, outline } = (this.#started ??= this.#start())
    try {
      await outline
      signal?.throwIfAborted()
    } catch (error) {
      return { phase: 'fail', error: textOf(error) }
    }
    const id = (this.#calls += 1)
    const { promise, resolve } = Promise.withResolvers<Answer>()
    const abandon = (): void => {
      worker.postMessage({ abandon: id } satisfies ToThread)
      const answer: Answer = { phase: 'info', error: signal?.aborted ? 'it was aborted' : 'timeout' }
      if (this.#data.pods && !signal?.aborted) timer = setTimeout(resolve, relayVerdictMs, answer)
      else resolve(answer)
    }
    let timer = setTimeout(abandon, limitMs)
    signal?.addEventListener('abort', abandon)
    this.#waiting.set(id, resolve)
    worker.postMessage({ id, call } satisfies ToThread)
    const answer = await promise
    clearTimeout(timer)
    signal?.removeEventListener('abort', abandon)
    this.#waiting.delete(id)
    return answer.phase === 'ok' ? answer : { ...answer, error: withoutSecrets(answer.error).slice(0, longestError) }
  }

  /** A later call starts a new thread. */
  async close(): Promise<void> {
    const worker = this.#started?.worker
    if (!worker) return
    using closing = limited(closeMs)
    worker.postMessage('close' satisfies ToThread)
    await once(worker, 'exit', { signal: closing.signal }).catch(() => worker.terminate())
  }

  #start(): { worker: Worker; outline: Promise<ModuleOutline> } {
    const worker = new Worker(join(import.meta.dirname, `module-worker${codeEnding}`), {
      workerData: this.#data,
      execArgv: [],
      env: withoutProxies(),
    })
    const { promise, resolve, reject } = Promise.withResolvers<ModuleOutline>()
    const fail = (why: string): void => {
      reject(new Error(`the workload module ${this.#data.path} is unusable: ${withoutSecrets(why)}`))
      void worker.terminate()
    }
    const exited = new AbortController()
    const loading = setTimeout(() => fail(`it did not load within ${sayMs(loadMs)}`), loadMs)
    worker.on('message', (message: FromThread) => {
      if ('id' in message) this.#waiting.get(message.id)?.(message.answer)
      else if ('command' in message) void this.#runFor(message, exited.signal)
      else if ('outline' in message) resolve(message.outline)
      else fail(message.unusable)
    })
    worker.on('error', error => fail(textOf(error)))
    worker.once('exit', () => {
      this.#started = undefined
      exited.abort()
      fail('it exited')
      for (const answer of this.#waiting.values()) answer({ phase: 'info', error: 'the workload module exited' })
    })
    // The timers of the calls keep the process alive. A driver's idle sockets must not.
    worker.unref()
    return { worker, outline: promise.finally(() => clearTimeout(loading)) }
  }

  async #runFor({ command, replyTo }: ShellRequest, signal: AbortSignal): Promise<void> {
    const reply: ShellReply = await runAsClient(this.#client, command, { limitMs: readMs, signal }).then(
      ended => (ended.code === 0 ? { stdout: ended.stdout } : { error: sayEnded(ended) }),
      (error: unknown) => ({ error: textOf(error) }),
    )
    replyTo.postMessage(reply)
  }
}
