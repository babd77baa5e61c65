// A real Kubernetes in containers: one control plane and three workers, none of them privileged, and no registry.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ensureBase } from '../../harness/engine/base.ts'
import type { ContainerNeeds, Engine } from '../../harness/engine/engine.ts'
import { ensureImage, imageOf } from '../../harness/engine/images.ts'
import { dockerContainers } from '../../harness/engine/power.ts'
import { readIfThere } from '../../harness/host/read-file.ts'
import { eventually } from '../../harness/time/eventually.ts'
import { explainBootFailure } from '../boot-failure.ts'
import { makeNetworks } from '../twin-lab.ts'
import { downTwin, ownLabels, type TwinOptions } from '../twin-up.ts'
import { writeCredentials } from './credentials.ts'
import { changedSysctls, readSysctls, type Sysctls } from './sysctls.ts'

export interface KubernetesLab extends Pick<TwinOptions, 'name' | 'dir' | 'owner' | 'say' | 'signal'> {
  engine: Engine
  /** the folder whose bin/ has Kubernetes and CoreDNS */
  programs: string
}

export const workers = ['worker-1', 'worker-2', 'worker-3']

export function containerOf({ name }: KubernetesLab, machine: string): string {
  return `${name}-${machine}`
}

/** Boots it, and writes `kubeconfig` into its folder. Call `stopKubernetes` even if this fails. */
export async function startKubernetes(lab: KubernetesLab): Promise<void> {
  const { engine, name, dir, say } = lab
  const image = await build(lab, 'kubernetes', import.meta.dirname)
  const own = ownLabels(lab)
  const { nodes: subnet = '' } = await makeNetworks(engine, name, { networks: { nodes: { hosts: {} } } }, own)
  const network = subnet.replace('.0/24', '')
  mkdirSync(dir, { recursive: true, mode: 0o700 })
  writeFileSync(join(dir, 'sysctls.json'), JSON.stringify(readSysctls()))
  writeCredentials(dir, `${network}.10`)

  const boot = async (machine: string, number: number, needs: ContainerNeeds): Promise<void> => {
    const volumes = { ...needs.volumes, [`${name}-volumes`]: '/volumes' }
    for (const volume of Object.keys(volumes)) await engine.createVolume(volume, own)
    const plan = {
      name: containerOf(lab, machine),
      hostname: machine,
      image,
      networks: [{ name: `${name}-nodes`, address: `${network}.1${number}` }],
      needs: { ...needs, volumes, init: true, mounts: [`${lab.programs}:/programs:ro`, `${dir}:/lab:ro`] },
    }
    await engine.createContainer(plan, own)
    await engine.start(plan.name)
  }
  try {
    say('starting the control plane')
    await boot('control', 0, { command: ['/node/control', network], capabilities: ['NET_ADMIN'] })
    await waitFor(lab, 'kubectl get serviceaccount/default storageclass/local')
    say('starting the workers')
    for (const [index, worker] of workers.entries()) {
      const command = ['/node/worker', network, String(index + 1)]
      await boot(worker, index + 1, { ...workerNeeds(containerOf(lab, worker)), command })
    }
    await waitFor(lab, `kubectl wait --for=condition=Ready nodes ${workers.join(' ')}`)
    await waitFor(lab, 'busybox nslookup -type=a kubernetes.default.svc.cluster.local 127.0.0.1')
  } catch (error) {
    throw await explainBootFailure(engine, name, error)
  }
  await loadImage(lab, 'docker.io/library/busybox:1.35', join(import.meta.dirname, 'busybox'))
}

/** Removes it. Returns the sysctls of this host that have changed since it started. */
export async function stopKubernetes(lab: KubernetesLab): Promise<string[]> {
  const before = readIfThere(join(lab.dir, 'sysctls.json')) ?? '{}'
  await downTwin(lab.engine, lab)
  return changedSysctls(JSON.parse(before) as Sysctls, readSysctls())
}

/** Builds the folder's Dockerfile, and gives every worker the image under that full name. */
export async function loadImage(lab: KubernetesLab, name: string, folder: string): Promise<void> {
  const tag = await build(lab, `pod-${name.replace(/.*\/|:.*/g, '')}`, folder)
  const ctr = async (worker: string, ...words: string[]): Promise<string> => {
    const { code, output } = await execute(lab, worker, ['ctr', '--namespace=k8s.io', 'images', ...words])
    if (code !== 0) throw new Error(`${worker} could not load the image ${name}: ${output}`)
    return output
  }
  const present = await Promise.all(workers.map(worker => ctr(worker, 'list', '--quiet')))
  if (present.some(list => !list.includes(tag))) {
    lab.say(`loading the image ${name}`)
    const archive = `image-${process.pid}.tar`
    await writeFile(join(lab.dir, archive), await lab.engine.exportImage(tag))
    await Promise.all(workers.map(worker => ctr(worker, 'import', `/lab/${archive}`)))
    rmSync(join(lab.dir, archive))
  }
  await Promise.all(workers.map(worker => ctr(worker, 'tag', '--force', `docker.io/${tag}`, name)))
}

async function build({ engine, say }: KubernetesLab, family: string, folder: string): Promise<string> {
  const image = imageOf(family, folder, await ensureBase(engine, say))
  await ensureImage(engine, image, say)
  return image.tag
}

function workerNeeds(container: string): ContainerNeeds {
  return {
    capabilities: ['SYS_ADMIN', 'NET_ADMIN', 'SYS_PTRACE'],
    securityOptions: ['seccomp=unconfined', 'apparmor=unconfined', 'label=disable'],
    privateCgroups: true,
    // Debian's runc allows /dev/net/tun to every container, and can pass on only what the worker has.
    deviceRules: ['c 10:200 rwm'],
    // An overlay cannot lie on another one.
    volumes: { [`${container}-images`]: '/var/lib/containerd', [`${container}-pods`]: '/var/lib/kubelet' },
  }
}

/** Waits until the command succeeds on the control plane. */
async function waitFor(lab: KubernetesLab, command: string): Promise<void> {
  await eventually(
    `\`${command}\` succeeds`,
    async () => {
      const { code, output } = await execute(lab, 'control', command.split(' '))
      return { value: code, satisfied: code === 0, observed: output.trim().split('\n').at(-1) ?? '' }
    },
    { within: '180s', every: '1s', signal: lab.signal },
  )
}

function execute(lab: KubernetesLab, machine: string, command: string[]): Promise<{ code: number; output: string }> {
  return dockerContainers(lab.engine.socket).execute(containerOf(lab, machine), command)
}
