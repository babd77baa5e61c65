// Keeps the list of the selector's pods current. While the API server is unreachable, it has no list.
import type { ChildProcess } from 'node:child_process'
import type { Socket } from 'node:net'
import { createInterface } from 'node:readline'
import type { KubernetesAccess } from '../target/target.ts'
import { requireSameCluster } from './identity.ts'
import { kubeconfigStamp } from '../host/kubeconfig.ts'
import { kubectlJson, spawnKubectl } from '../host/kubectl.ts'
import { attachmentLabel, type List, type Pod } from './objects.ts'

export interface PodList {
  /** by name */
  pods: Map<string, Pod>
  /** the resource version up to which the list is complete */
  version: string
}

/** The server ends each watch after this time. That bounds the life of an orphaned kubectl, and of a stale list. */
const watchSeconds = 20
const overdueMs = (watchSeconds + 5) * 1000
const reconnectMs = 1000

/** The pods that match the selector, without Haywire's own. */
export async function listPods(access: KubernetesAccess, signal?: AbortSignal): Promise<PodList> {
  const { items, metadata } = await kubectlJson<List<Pod>>(access, ['get', '--raw', podsPath(access)], { signal })
  return { pods: new Map(items.map(pod => [pod.metadata.name, pod])), version: metadata?.resourceVersion ?? '0' }
}

/** Starts at the first `current()`, and does not keep the process alive. */
export class PodWatch {
  readonly #access: KubernetesAccess
  readonly #changed: (list: PodList) => void
  #list: Promise<PodList> | undefined
  #isFollowing = false
  #running = new AbortController()
  #reconnect: NodeJS.Timeout | undefined
  /** of the kubeconfig that is known to lead to the run's cluster */
  #stamp = ''

  constructor(access: KubernetesAccess, changed: (list: PodList) => void) {
    this.#access = access
    this.#changed = changed
  }

  current(): Promise<PodList> {
    if (this.#isFollowing && this.#stamp !== kubeconfigStamp(this.#access)) this.stop()
    this.#list ??= this.#open(this.#running.signal)
    return this.#list
  }

  start(): void {
    this.current().catch(() => undefined)
  }

  stop(): void {
    clearTimeout(this.#reconnect)
    this.#running.abort()
    this.#running = new AbortController()
    this.#isFollowing = false
    this.#list = undefined
  }

  async #open(signal: AbortSignal): Promise<PodList> {
    const list = await this.#listInSameCluster(signal).catch((error: unknown) => {
      if (!signal.aborted) this.#restartSoon()
      throw error
    })
    this.#isFollowing = true
    this.#follow(list, signal)
    this.#changed(list)
    return list
  }

  async #listInSameCluster(signal: AbortSignal): Promise<PodList> {
    this.#stamp = kubeconfigStamp(this.#access)
    const [list] = await Promise.all([listPods(this.#access, signal), requireSameCluster(this.#access, signal)])
    return list
  }

  #restartSoon(): void {
    this.stop()
    this.#reconnect = setTimeout(() => this.start(), reconnectMs).unref()
  }

  #follow(list: PodList, signal: AbortSignal): void {
    const query = `watch=true&resourceVersion=${list.version}&timeoutSeconds=${watchSeconds}`
    const child = spawnKubectl(this.#access, ['get', '--raw', `${podsPath(this.#access)}&${query}`])
    const started = performance.now()
    const end = (): void => void (child.pid !== undefined && child.kill('SIGKILL'))
    const overdue = setTimeout(end, overdueMs).unref()
    signal.addEventListener('abort', end)
    process.on('exit', end)
    child.stdin.end()
    child.stderr.resume()
    createInterface({ input: child.stdout }).on('line', line => {
      if (!signal.aborted && applyEvent(list, line)) this.#changed(list)
      else end()
    })
    child.on('error', () => undefined)
    child.once('close', code => {
      clearTimeout(overdue)
      signal.removeEventListener('abort', end)
      process.off('exit', end)
      if (signal.aborted) return
      const ranItsTime = code === 0 && performance.now() - started >= watchSeconds * 1000
      if (ranItsTime && this.#stamp === kubeconfigStamp(this.#access)) this.#follow(list, signal)
      else this.#restartSoon()
    })
    unref(child)
  }
}

export function podsPath({ namespace, selector }: KubernetesAccess): string {
  return `/api/v1/namespaces/${namespace}/pods?labelSelector=${encodeURIComponent(`${selector},!${attachmentLabel}`)}`
}

/** False if the line is cut off or reports an error, so that the list may have missed a change. */
function applyEvent(list: PodList, line: string): boolean {
  try {
    const { type, object } = JSON.parse(line) as { type: string; object: Pod }
    if (type === 'ERROR') return false
    if (type === 'DELETED') list.pods.delete(object.metadata.name)
    else list.pods.set(object.metadata.name, object)
    list.version = object.metadata.resourceVersion ?? list.version
    return true
  } catch {
    return false
  }
}

function unref(child: ChildProcess): void {
  child.unref()
  for (const pipe of child.stdio) (pipe as Socket).unref()
}
