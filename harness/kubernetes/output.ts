// Collects what a member's containers print. It follows each one, because a pod's output is deleted with the pod.
import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import type { OutputLine } from '../access.ts'
import { kubernetesOf, type PodTarget } from '../target/target.ts'
import { kubectl, spawnKubectl } from '../host/kubectl.ts'
import { membersOf, type MemberPod } from './members.ts'

/** Protects this host's memory from a member that floods its log. */
const mostLines = 500_000
const reconnectMs = 2000
/** Without a timeout, the kubectl of a quiet member would outlive a killed Haywire for hours. */
const following = ['--follow', '--request-timeout=10m']

export class PodOutput {
  readonly #target: PodTarget
  readonly #node: string
  /** By the line with its time in nanoseconds, so that one that is read twice counts once. */
  readonly #lines = new Map<string, OutputLine>()
  /** by the container's id */
  readonly #followed = new Map<string, { isRead: boolean; lastSeenMs: number }>()
  readonly #over = new AbortController()
  #changes: Disposable | undefined
  #current: MemberPod | undefined
  #sinceMs = 0

  constructor(target: PodTarget, node: string) {
    this.#target = target
    this.#node = node
  }

  /** The first call starts the collection. Each call forgets what is older. Rejects if lines may be missing. */
  async output(sinceMs: number): Promise<OutputLine[]> {
    const { signal } = this.#over
    const members = membersOf(this.#target)
    this.#sinceMs = sinceMs
    const hasOverflowed = this.#lines.size >= mostLines
    for (const [key, { wallMs }] of this.#lines) if (wallMs < sinceMs) this.#lines.delete(key)
    const pod = await members.podOf(this.#node, signal)
    this.#changes ??= members.onChange((node, changed) => node === this.#node && this.#see(changed))
    this.#see(pod)
    if (pod?.containerId) {
      const printed = await kubectl(kubernetesOf(this.#target), this.#words(pod), { signal })
      for (const line of printed.split('\n')) this.#add(line)
    }
    if (hasOverflowed) throw new Error(`it has more than ${mostLines} lines`)
    for (const [id, { isRead, lastSeenMs }] of this.#followed)
      if (!isRead && id !== pod?.containerId && lastSeenMs >= sinceMs)
        throw new Error('a container was gone before its output could be read')
    return [...this.#lines.values()].toSorted((a, b) => a.wallMs - b.wallMs)
  }

  close(): void {
    this.#changes?.[Symbol.dispose]()
    this.#over.abort()
  }

  #see(pod: MemberPod | undefined): void {
    const before = this.#followed.get(this.#current?.containerId ?? '')
    if (before) before.lastSeenMs = Date.now()
    this.#current = pod
    if (!pod?.containerId || this.#followed.has(pod.containerId)) return
    const state = { isRead: false, lastSeenMs: Date.now() }
    this.#followed.set(pod.containerId, state)
    this.#follow(pod, state).catch(() => (state.isRead = false))
  }

  async #follow(pod: MemberPod, state: { isRead: boolean }): Promise<void> {
    const { signal } = this.#over
    do {
      const nextAtMs = performance.now() + reconnectMs
      const child = spawnKubectl(kubernetesOf(this.#target), [...this.#words(pod), ...following])
      child.stderr.resume()
      let rest = ''
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        const lines = (rest + text).split('\n')
        rest = lines.pop() ?? ''
        for (const line of lines) this.#add(line)
      })
      const wasRead = state.isRead
      state.isRead = true
      await once(child, 'close', { signal }).finally(() => child.kill('SIGKILL'))
      state.isRead = wasRead || child.exitCode === 0 || child.stdout.readableDidRead
      await pause(Math.max(0, nextAtMs - performance.now()), undefined, { signal })
    } while (this.#current?.running && this.#current.containerId === pod.containerId)
    // After a worker's power loss the stream breaks, but the worker still has the output.
    if (this.#current?.uid !== pod.uid || this.#current.restarts > pod.restarts + 1 || state.isRead) return
    const previous = `--previous=${this.#current.containerId !== pod.containerId}`
    const printed = await kubectl(kubernetesOf(this.#target), [...this.#words(pod), previous], { signal })
    for (const line of printed.split('\n')) this.#add(line)
    state.isRead = true
  }

  #words({ name, container }: MemberPod): string[] {
    const since = new Date(this.#sinceMs).toISOString()
    return ['logs', `pod/${name}`, `--container=${container}`, '--timestamps', `--since-time=${since}`]
  }

  #add(printed: string): void {
    const [line = '', time = '', text = ''] = /^(\d{4}-\S+) (.*)/s.exec(printed.replace(/\r$/, '')) ?? []
    const wallMs = Date.parse(time)
    if (wallMs >= this.#sinceMs && this.#lines.size < mostLines) this.#lines.set(line, { wallMs, text })
  }
}
