// The `Transport` to a pod without a sidecar: each channel is one `kubectl exec` of the member's own shell.
import { Duplex, PassThrough } from 'node:stream'
import { AccessError } from '../../access.ts'
import { spawnKubectl } from '../../host/kubectl.ts'
import { healthCheckOf } from '../../kubernetes/sidecar-spec.ts'
import { execWords } from '../../kubernetes/tools.ts'
import { kubernetesOf, type PodTarget } from '../../target/target.ts'
import { aborted, either } from '../../time/deadline.ts'
import { exporting } from '../../user-environment.ts'
import type { Channel, Transport } from '../transport.ts'
import { asAccessError } from '../session-transport.ts'
import { execFailure } from './exec-session.ts'
import { followPod } from './follow-pod.ts'
import { timeoutWithoutOrphans } from './timeout-without-orphans.ts'

/**
 * The command is the first line of the input, because audit logs record the arguments. The first byte of the output
 * says that the shell runs. kubectl's exit code could be its own, so the command's follows a mark.
 */
const script = `printf .; IFS= read -r haywire_line || exit; eval "$haywire_line"
set -- "$haywire_command"; unset haywire_command; (eval "set --; $1"); printf '\\036haywire-exit %d\\n' $? >&2`
const exitMark = '\u001Ehaywire-exit '

export class PlainExecTransport implements Transport {
  readonly name: string
  readonly #target: PodTarget
  readonly #open = new Set<AbortController>()

  constructor(target: PodTarget, node: string) {
    this.name = node
    this.#target = target
  }

  async channel(
    command: string | undefined,
    { pty, signal }: { pty?: boolean; signal: AbortSignal },
  ): Promise<Channel> {
    if (command === undefined || pty) throw new AccessError('missing', `${this.name}: a container has no terminal`)
    signal.throwIfAborted()
    const over = new AbortController()
    this.#open.add(over)
    over.signal.addEventListener('abort', () => this.#open.delete(over))
    using wait = either(signal)
    try {
      return await Promise.race([this.#start(command, over), aborted(wait.signal)])
    } catch (cause) {
      over.abort()
      signal.throwIfAborted()
      throw asAccessError(this.name, cause)
    }
  }

  close(): void {
    for (const over of this.#open) over.abort()
  }

  async #start(command: string, over: AbortController): Promise<Channel> {
    const access = kubernetesOf(this.#target)
    const close = (): void => over.abort()
    const pod = await followPod(this.#target, this.name, 'member', { signal: over.signal, end: close })
    const child = spawnKubectl(access, execWords({ pod: pod.name, container: pod.container }, ['sh', '-c', script]))
    over.signal.addEventListener('abort', () => child.kill('SIGKILL'))
    const check = healthCheckOf(pod)?.replace(/^in-container /, '')
    const variables = { haywire_command: command, HAYWIRE_TIMEOUT: timeoutWithoutOrphans }
    child.stdin.write(`${exporting({ ...variables, ...(check && { HAYWIRE_HEALTH_CHECK: check }) })}\n`)

    const streams = new Duplex({
      emitClose: false,
      read: () => undefined,
      write: (part: Buffer, _encoding, done) => void child.stdin.write(part, () => done()),
      final: done => void child.stdin.end(() => done()),
    })
    const channel = Object.assign(streams, { stderr: new PassThrough(), close })
    const started = Promise.withResolvers<Channel>()
    child.stdout.once('data', (first: Buffer) => {
      channel.push(first.subarray(1))
      child.stdout.on('data', (part: Buffer) => channel.push(part))
      started.resolve(channel)
    })
    let held = ''
    child.stderr.setEncoding('utf8').on('data', (more: string) => {
      const text = held + more
      const tail = text.slice(text.lastIndexOf(exitMark.charAt(0)))
      held = exitMark.startsWith(tail) || tail.startsWith(exitMark) ? tail : ''
      channel.stderr.write(text.slice(0, text.length - held.length))
    })
    child.on('error', started.reject).once('close', () => {
      close()
      if (!child.stdout.readableDidRead) return started.reject(execFailure(access, String(channel.stderr.read() ?? '')))
      const [, code] = /^(\d+)\n/.exec(held.slice(exitMark.length)) ?? []
      channel.push(null)
      channel.stderr.end()
      setImmediate(() => channel.emit('close', code === undefined ? undefined : Number(code)))
    })
    return started.promise
  }
}
