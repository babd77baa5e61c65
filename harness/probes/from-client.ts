// The doors as a client machine sees them: its own connections, and who claims on its wire an address that moves. Nothing
// is installed or kept there.
import { isIPv4 } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access, StreamHandle } from '../access.ts'
import type { Endpoint } from '../endpoints/endpoint.ts'
import { sinceStart } from '../time/clock.ts'
import { best, offsetFrom, sharedClock, type ClockOffset } from './clock-offset.ts'
import type { Sampling } from './sampling.ts'
import { runFromStdin, scriptOnNode } from './on-node.ts'
import { rounded, type Sample } from './samples.ts'

/**
 * A watcher that ended is started again after that long, in ms. What it did not see meanwhile is missing from the
 * history.
 */
const againMs = 1000
/** How often the other clock is asked, and how many of the last answers count, in ms. */
const askClockMs = 2000
const clockAnswers = 15

/** What a watcher writes, line by line. */
type Line = { ns: number } & ({ clock: string } | Omit<Sample, 't'>)

/** Watches until told to stop; nothing happens where the target has no client. */
export function watchFromClient(access: Access, endpoints: Endpoint[], sampling: Sampling): void {
  const { client, nodes } = access.target
  const moving = endpoints.filter(({ node }) => node === undefined)
  if (!client || moving.length === 0) return
  const watched = moving.flatMap(forClientMachine)
  if (watched.length > 0) void keepWatching(access, 'door-watch.py', { doors: watched }, sampling)
  const names = Object.fromEntries(
    nodes.flatMap(({ name, addresses }) => (addresses.public ? [[addresses.public, name]] : [])),
  )
  // ARP is of IPv4; an owner of an IPv6 address announces itself otherwise.
  const owned = moving.filter(
    ({ host }, index) => isIPv4(host) && moving.findIndex(other => other.host === host) === index,
  )
  for (const { name, host } of owned)
    void keepWatching(access, 'owner-watch.py', { name, address: host, own: client.address, nodes: names }, sampling)
}

/** The client machine opens TCP connections and sends HTTP requests. Its options are on a command line: no secrets. */
export function forClientMachine({ http, exchange, kept: _, ...endpoint }: Endpoint): Endpoint[] {
  if (exchange?.over === 'udp') return []
  return [http && !http.confidential ? { ...endpoint, http } : endpoint]
}

async function keepWatching(access: Access, script: string, options: object, sampling: Sampling): Promise<void> {
  const { signal } = sampling
  while (!signal.aborted) {
    await watch(access, script, options, sampling).catch(() => undefined)
    await pause(againMs, undefined, { signal }).catch(() => undefined)
  }
}

async function watch(
  access: Access,
  script: string,
  options: object,
  { clock, emit, signal }: Sampling,
): Promise<void> {
  const questions = new Map<string, bigint>()
  const estimates: ClockOffset[] = []
  let offset = access.target.twin ? sharedClock : undefined
  const ask = (): void => {
    const id = String(questions.size)
    questions.set(id, process.hrtime.bigint())
    handle.write(`clock ${id}\n`)
  }
  const onLine = (text: string): void => {
    if (!text.startsWith('{')) return
    const line = JSON.parse(text) as Line
    const theirs = BigInt(line.ns)
    if ('clock' in line) {
      estimates.push(offsetFrom({ asked: questions.get(line.clock) ?? 0n, theirs, answered: process.hrtime.bigint() }))
      offset = best(estimates.slice(-clockAnswers))
    } else if (offset) {
      const { ns: _, ...sample } = line
      const t = sinceStart(clock, theirs - offset.offsetNs)
      emit({ t, from: 'client', ...withError(sample, offset) })
    }
  }
  const handle = await startScript(access, script, options, { onLine, signal })
  const asking = access.target.twin ? undefined : setInterval(ask, askClockMs)
  if (asking) ask()
  await handle.ended
  clearInterval(asking)
}

/** The client's host samples tell how sure the times of all its samples are. */
function withError(sample: Omit<Sample, 't'>, { errorNs }: ClockOffset): Omit<Sample, 't'> {
  return sample.probe === 'host' && errorNs > 0n
    ? { ...sample, value: { ...(sample.value as object), clockErrorMs: rounded(Number(errorNs) / 1e6) } }
    : sample
}

async function startScript(
  access: Access,
  name: string,
  options: object,
  { onLine, signal }: { onLine: (line: string) => void; signal: AbortSignal },
): Promise<StreamHandle> {
  const client = access.client()
  if (!client) throw new Error('the target has no client')
  const script = scriptOnNode(name)
  const handle = await client.stream(runFromStdin(script, name, options), { onLine, signal })
  handle.write(script)
  return handle
}
