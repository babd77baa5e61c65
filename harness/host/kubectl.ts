// Runs the user's kubectl, always with the target's context and namespace, never with the current ones.
import { spawn, spawnSync, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { AccessError } from '../access.ts'
import type { KubernetesAccess } from '../target/target.ts'
import { aborted, limited } from '../time/deadline.ts'
import { sayMs } from '../time/duration.ts'
import { kubeconfigStamp } from './kubeconfig.ts'

export type KubectlAccess = Pick<KubernetesAccess, 'context' | 'namespace' | 'kubeconfig'>

export interface KubectlOptions {
  input?: string | Uint8Array
  signal?: AbortSignal | undefined
  /** default: 30 s */
  timeoutMs?: number
}

const usualTimeoutMs = 30_000

/** kubectl exits 1 on every error, so only its text tells them apart. The first match counts. */
const failures = [
  ['forbidden', /\(Forbidden\)| is forbidden: |admission webhook .* denied/],
  ['not-found', /\(NotFound\)/],
  ['conflict', /\((Conflict|AlreadyExists)\)/],
  ['too-many-requests', /\(TooManyRequests\)/],
  ['unknown-context', /context was not found|context ".*" does not exist|no context exists|cannot locate context/],
  ['login', /\(Unauthorized\)|must be logged in|provide credentials|getting credentials|tls: expired certificate/],
  ['unreachable', /Unable to connect to the server|connection to the server .* refused|\(ServiceUnavailable\)/],
  // The server itself reports a kubelet that it cannot reach in the same words.
  ['unreachable', /^(?!.*(?:Error from server|Internal error)).*\b(?:Get|Post|Patch|Delete) "https?:/s],
] as const

export type KubectlFailure = (typeof failures)[number][0] | 'no-kubectl' | 'other'

/** A request to the API server failed. That says nothing about the state of a member. */
export class KubectlError extends AccessError {
  readonly reason: KubectlFailure

  constructor(reason: KubectlFailure, message: string, options?: ErrorOptions) {
    // With either kind, a wait ends as unknown and not as failed. After a `timeout`, healing tries again.
    super(reason === 'unreachable' || reason === 'login' ? 'timeout' : 'broken', message, options)
    this.reason = reason
  }
}

export function failedAs(error: unknown, ...reasons: KubectlFailure[]): error is KubectlError {
  return error instanceof KubectlError && reasons.includes(error.reason)
}

/** Resolves with its output. Rejects with a KubectlError, or with the signal's reason. */
export async function kubectl(
  access: KubectlAccess,
  words: readonly string[],
  { input, signal, timeoutMs = usualTimeoutMs }: KubectlOptions = {},
): Promise<string> {
  signal?.throwIfAborted()
  using limit = limited(timeoutMs, signal)
  const child = spawnKubectl(access, words)
  child.stdin.end(input)
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])
  const [stdout, stderr] = await Promise.race([ended, aborted(limit.signal)]).catch((cause: unknown) => {
    if (child.pid === undefined) throw notStarted(cause)
    child.kill('SIGKILL')
    throw limit.expired ? timedOut(access, timeoutMs) : cause
  })
  if (child.exitCode !== 0) throw kubectlError(access, stderr)
  return stdout
}

/** For synchronous callers, such as the reader of a target file. */
export function kubectlSync(access: KubectlAccess, words: readonly string[]): string {
  const { pid, error, status, stdout, stderr } = spawnSync('kubectl', argumentsFor(access, words), {
    env: environmentFor(access),
    encoding: 'utf8',
    timeout: usualTimeoutMs,
    maxBuffer: Infinity,
  })
  if (error) throw pid ? timedOut(access, usualTimeoutMs) : notStarted(error)
  if (status !== 0) throw kubectlError(access, stderr)
  return stdout
}

/** Adds `--output=json`, unless the request is `--raw`. */
export async function kubectlJson<T>(
  access: KubectlAccess,
  words: readonly string[],
  options?: KubectlOptions,
): Promise<T> {
  const isRaw = words[1] === '--raw'
  return JSON.parse(await kubectl(access, isRaw ? words : [...words, '--output=json'], options)) as T
}

/** The caller handles the child's `error` event. It has its own process group, so Ctrl-C does not break a heal. */
export function spawnKubectl(access: KubectlAccess, words: readonly string[]): ChildProcessWithoutNullStreams {
  const child = spawn('kubectl', argumentsFor(access, words), { env: environmentFor(access), detached: true })
  child.stdin.on('error', () => undefined)
  return child
}

/** The error for what a failed kubectl has printed. */
export function kubectlError({ context, kubeconfig = 'your kubeconfig' }: KubectlAccess, stderr: string): KubectlError {
  const said = stderr.replaceAll(/^(?:[EWI]\d{4} |Warning: ).*/gm, '').trim() || 'it printed no reason'
  const [reason = 'other'] = failures.find(([, pattern]) => pattern.test(said)) ?? []
  const messages: Partial<Record<KubectlFailure, string>> = {
    'unknown-context': `${kubeconfig} has no context ${context}. \`kubectl config get-contexts\` lists them`,
    login: `the login of the context ${context} was refused or has expired. Log in again (${said})`,
    unreachable: `the API server of the context ${context} cannot be reached (${said})`,
  }
  return new KubectlError(reason, messages[reason] ?? `kubectl: ${said}`)
}

interface Server {
  url: URL
  /** the name in its certificate, if the kubeconfig gives one */
  tlsName: string
}

const servers = new Map<string, Server>()

/** The context's API server. */
export function serverOf(access: KubectlAccess): Server {
  const key = `${access.context} ${kubeconfigStamp(access)}`
  const known = servers.get(key)
  if (known) return known
  const output = '--output=jsonpath={.clusters[0].cluster.server} {.clusters[0].cluster.tls-server-name}'
  const [written = '', tlsName = ''] = kubectlSync(access, ['config', 'view', '--minify', output]).split(' ')
  const url = URL.parse(written.includes('://') ? written : `https://${written}`)
  if (!url) throw new KubectlError('other', `the context ${access.context} has no valid server address`)
  const server = { url, tlsName }
  servers.set(key, server)
  return server
}

function argumentsFor(access: KubectlAccess, words: readonly string[]): string[] {
  const { context, namespace } = access
  // kubectl takes an empty value to mean the current one.
  if (!context || !namespace) throw new Error('kubectl needs a context and a namespace')
  return [`--context=${context}`, `--namespace=${namespace}`, ...(words[1] === '--raw' ? routed(words, access) : words)]
}

/**
 * A gateway selects the cluster by the path of the server's address. With `--raw`, some versions of kubectl drop that
 * path (kubernetes/kubectl#1676) and others keep it, so it is moved into the request.
 */
function routed(words: readonly string[], access: KubectlAccess): readonly string[] {
  const { url, tlsName } = serverOf(access)
  const prefix = url.pathname.replace(/\/+$/, '')
  if (prefix === '') return words
  // `--server` resets the TLS name.
  return [...words.with(2, prefix + words[2]), `--server=${url.origin}`, `--tls-server-name=${tlsName}`]
}

/** A kuberc file could change the defaults of any command. */
function environmentFor({ kubeconfig }: KubectlAccess): NodeJS.ProcessEnv {
  return { ...process.env, KUBERC: 'off', ...(kubeconfig !== undefined && { KUBECONFIG: kubeconfig }) }
}

function notStarted(cause: unknown): KubectlError {
  return new KubectlError('no-kubectl', 'kubectl cannot be started. Install it, or add it to the PATH', { cause })
}

function timedOut({ context }: KubectlAccess, ms: number): KubectlError {
  return new KubectlError('unreachable', `the API server of the context ${context} did not answer within ${sayMs(ms)}`)
}
