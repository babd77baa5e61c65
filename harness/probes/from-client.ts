// Probes endpoints from the client machine: connections and requests, and ARP to see which node claims a VIP. Nothing
// is installed or stored on that machine.
import { isIPv4 } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access, StreamHandle } from '../access.ts'
import { isMoving, movingAddressesOf, takesConnections, type Endpoint } from '../endpoints/endpoint.ts'
import { sinceStart } from '../time/clock.ts'
import { best, offsetFrom, sharedClock, type ClockOffset } from './clock-offset.ts'
import type { Sampling } from './sampling.ts'
import { runFromStdin, scriptOnNode } from './on-node.ts'
import { rounded, type Sample } from './samples.ts'

/** The delay before restarting a probe script that has exited. The gap shows in the history as missing samples. */
const againMs = 1000
/** How often the client's clock is measured, and how many recent measurements are considered. */
const askClockMs = 2000
const clockAnswers = 15

/** One line of a probe script's output. */
export type Line = { ns: number } & ({ clock: string } | Omit<Sample, 't'>)

/** Probes until the signal aborts. Does nothing if the target has no client machine. */
export function watchFromClient(access: Access, endpoints: Endpoint[], sampling: Sampling): void {
  const { client, nodes } = access.target
  const moving = endpoints.filter(isMoving)
  if (!client || moving.length === 0) return
  const watched = moving.flatMap(forClientMachine)
  if (watched.length > 0) void keepWatching(access, 'door-watch.py', { doors: watched }, sampling)
  const names = Object.fromEntries(
    nodes.flatMap(({ name, addresses }) => (addresses.public ? [[addresses.public, name]] : [])),
  )
  // ARP exists only for IPv4.
  const vips = movingAddressesOf(endpoints).filter(({ host }) => isIPv4(host))
  for (const [place, { name, host }] of vips.entries()) {
    const options = { name, address: host, own: client.address, nodes: names, turn: { place, of: vips.length } }
    void keepWatching(access, 'owner-watch.py', options, sampling)
  }
}

/** The part of an endpoint that the client machine probes: TCP and HTTP. It goes on a command line, so no secrets. */
export function forClientMachine({ http, exchange, kept: _, via: _via, ...endpoint }: Endpoint): Endpoint[] {
  if (!takesConnections({ exchange })) return []
  return [http && !http.confidential && !http.exact ? { ...endpoint, http } : endpoint]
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

/** Adds the clock's margin of error to the client's `host` samples. It applies to all of the client's samples. */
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
