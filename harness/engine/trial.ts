// Tests an engine by starting a container in it. The image is made of this host's bash, so no registry is needed.
import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { connect } from 'node:net'
import { networkInterfaces } from 'node:os'
import { promisify } from 'node:util'
import { findProgram } from '../host/programs.ts'
import { readIfThere } from '../host/read-file.ts'
import { messageOf } from '../text/error-text.ts'
import { dockerClient } from './client.ts'
import { endpointSettings } from './endpoint.ts'
import { archiveOfFiles } from './archives.ts'
import { labels, type Engine, type NetworkPlan } from './engine.ts'
import { freeSubnets, hostOf, hostSubnets } from './subnets.ts'

/** Why an engine cannot be used. `outOfReach` means that it works, but only for a process on its own host. */
export interface Refusal {
  reason: string
  outOfReach: boolean
}

/** Its value is the trial's name, which begins with its start time. */
const trialLabel = 'io.haywire.trial'
/** A trial takes seconds. After this long its container exits, and the next trial removes what it left. */
const lifetimeS = 600
/** The container's kernel answers, so load hardly matters. This allows for three lost ARP requests. */
const answerLimitMs = 5_000

/** Undefined if a container starts on two networks, and this process reaches its address and sees its process. */
export async function tryContainer(engine: Engine): Promise<Refusal | undefined> {
  const trial = `${Date.now()}-${randomBytes(3).toString('hex')}`
  try {
    return await observe(engine, trial, await start(engine, trial))
  } catch (error) {
    return { reason: `a trial container did not start: ${messageOf(error).trim()}`, outOfReach: false }
  } finally {
    // A failure here must not hide the result, and a later trial removes the rest.
    await removeTrials(engine, trial).catch(() => undefined)
  }
}

const repository = 'haywire/trial'
const nameOf = (trial: string): string => `haywire-trial-${trial}`
const addressIn = ({ subnet }: NetworkPlan): string => hostOf(subnet, 11)

async function start(engine: Engine, trial: string): Promise<[NetworkPlan, NetworkPlan]> {
  const bash = findProgram('bash')
  if (!bash) throw new Error('bash is not installed')
  const [name, image, own] = [nameOf(trial), `${repository}:${trial}`, { [trialLabel]: trial }]
  await engine.importImage(image, await withLibraries(bash), () => undefined)
  const first = await createNetwork(engine, `${name}-1`, own)
  const second = await createNetwork(engine, `${name}-2`, own)
  const docker = dockerClient({ socketPath: engine.socket })
  await docker.createContainer({
    name,
    Image: image,
    Cmd: [bash, '-c', `read -t ${lifetimeS}`, name],
    OpenStdin: true,
    Labels: { [labels.ours]: 'container', ...own },
    HostConfig: { NetworkMode: first.name },
    NetworkingConfig: { EndpointsConfig: { [first.name]: endpointSettings(addressIn(first), { device: 'eth0' }) } },
  })
  await docker
    .getNetwork(second.name)
    .connect({ Container: name, EndpointConfig: endpointSettings(addressIn(second), { device: 'eth1' }) })
  await engine.start(name)
  return [first, second]
}

async function withLibraries(program: string): Promise<NodeJS.ReadableStream> {
  // ldd fails for a static program, which needs no libraries.
  const { stdout } = await promisify(execFile)('ldd', [program]).catch(() => ({ stdout: '' }))
  const paths = new Set([program, ...(stdout.match(/\/\S+/g) ?? [])])
  return archiveOfFiles([...paths].map(path => ({ path, content: readFileSync(path), mode: 0o755 })))
}

async function createNetwork(engine: Engine, name: string, own: Record<string, string>): Promise<NetworkPlan> {
  const taken = [...hostSubnets(), ...(await engine.subnets())]
  for (;;) {
    const [subnet = ''] = freeSubnets(1, taken)
    const plan = { name, subnet, gateway: hostOf(subnet, 1), internal: false }
    if (await engine.createNetwork(plan, own)) return plan
    // Another process has just taken it.
    taken.push(subnet)
  }
}

async function observe(
  engine: Engine,
  trial: string,
  [first, second]: [NetworkPlan, NetworkPlan],
): Promise<Refusal | undefined> {
  const name = nameOf(trial)
  const { State, NetworkSettings } = await dockerClient({ socketPath: engine.socket }).getContainer(name).inspect()
  if (!State.Running) throw new Error(`it exited with ${State.ExitCode}`)
  if (NetworkSettings.Networks[second.name]?.IPAddress !== addressIn(second))
    return { reason: 'it ignores the fixed address of a container on a second network', outOfReach: false }
  // Without the bridge, a packet for the container would leave by the default route, so none is sent.
  if (!Object.values(networkInterfaces()).some(own => own?.some(({ address }) => address === first.gateway)))
    return { reason: 'this process cannot reach the addresses of its containers', outOfReach: true }
  if (!(await answers(addressIn(first))))
    return {
      reason: `a trial container did not answer at ${addressIn(first)}; check this host's firewall and VPN`,
      outOfReach: false,
    }
  if (!readIfThere(`/proc/${State.Pid}/cmdline`)?.includes(name))
    return { reason: 'this process cannot see the processes of its containers', outOfReach: true }
  return undefined
}

/** Nothing listens in the container, so a refused connection is its answer. */
async function answers(host: string): Promise<boolean> {
  const socket = connect({ host, port: 22 })
  socket.setTimeout(answerLimitMs, () => socket.destroy(new Error('no answer')))
  try {
    await once(socket, 'connect')
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ECONNREFUSED'
  } finally {
    socket.destroy()
  }
}

/** Removes this trial, and those of killed processes. The image is created first and removed last, so it marks them. */
async function removeTrials(engine: Engine, current: string): Promise<void> {
  for (const tag of (await engine.images()).flatMap(({ tags }) => tags)) {
    const [name, trial = ''] = tag.split(':')
    const over = trial === current || Date.now() - Number.parseInt(trial) > lifetimeS * 1000
    if (name !== repository || !over) continue
    await engine.remove({ [trialLabel]: trial })
    await engine.removeImage(tag)
  }
}
