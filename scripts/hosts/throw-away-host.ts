// A throw-away host: one container with its own Docker, network, processes and cgroups, on this machine's kernel.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { getCACertificates } from 'node:tls'
import { $ } from 'zx/core'
import { labDir } from '../../app/targets/twins.ts'
import { ownLabels } from '../../containers/twin-up.ts'
import { ensureBase } from '../../harness/engine/base.ts'
import { labels } from '../../harness/engine/engine.ts'
import { openEngine } from '../../harness/engine/open.ts'
import { identityOf } from '../../harness/host/process-identity.ts'
import { quiet, say } from '../stages.ts'
import { openRelays } from './relays.ts'

export interface ThrowAwayHost extends AsyncDisposable {
  /** The command line that runs a shell command in the host's copy of this checkout. `dev` is in the group docker. */
  shell(user: 'dev' | 'root', command: string): string[]
  /** Copies its runs into that folder of this machine. */
  keepRuns(folder: string): Promise<void>
}

const image = 'haywire/host:testing'
const checkout = '/home/dev/haywire'

/** What a nested Docker needs, and what it passes on to the nodes: loop devices, FUSE and /dev/net/tun. */
const rights = [
  ...'SYS_ADMIN NET_ADMIN SYS_PTRACE SYS_NICE SYS_BOOT IPC_LOCK DAC_READ_SEARCH'
    .split(' ')
    .map(it => `--cap-add=${it}`),
  ...['seccomp=unconfined', 'apparmor=unconfined', 'label=disable'].map(it => `--security-opt=${it}`),
  ...['b 7:* rwm', 'c 10:237 rwm', 'c 10:229 rwm'].map(it => `--device-cgroup-rule=${it}`),
  '--device=/dev/net/tun',
]

/** Builds and boots it. It is labelled as a lab, so that `haywire heal` removes it if this process is killed. */
export async function startThrowAwayHost(): Promise<ThrowAwayHost> {
  const engine = await openEngine(say)
  const base = await ensureBase(engine, say)
  const docker = ['docker', '--host', `unix://${engine.socket}`]
  const indexes = await $`${docker} run --rm --network=none ${base.tag} apt-get update --print-uris`.text()
  const mirrors: string[] = indexes.match(/(?<=^')\S+\/(?=dists\/)/gm) ?? []
  const archive = mirrors.find(url => !url.includes('security'))
  if (!archive) throw new Error(`the image ${base.tag} names no Debian mirror`)
  await build(docker, { BASE: base.tag, MIRROR: archive })

  const name = `host-${process.pid}`
  const folder = labDir(name)
  await using undo = new AsyncDisposableStack()
  undo.defer(async () => {
    await engine.remove({ [labels.lab]: name })
    rmSync(folder, { recursive: true, force: true })
  })
  mkdirSync(folder, { recursive: true })
  const registry = (await $`npm config get registry`).stdout.trim()
  await openRelays(folder, [...mirrors, registry])
  writeFileSync(join(folder, 'trusted.pem'), getCACertificates().join('\n'))
  const own = { [labels.ours]: 'container', ...ownLabels({ name, owner: identityOf(process.pid) }) }
  const options = [
    ...`--detach --name=${name} --network=none --cgroupns=private --tmpfs=/run:exec --shm-size=1g`.split(' '),
    ...Object.entries(own).map(label => `--label=${label.join('=')}`),
    `--volume=${folder}:/relays`,
    `--env=npm_config_registry=${registry}`,
    '--env=npm_config_cafile=/relays/trusted.pem',
  ]
  await $`${docker} run ${options} ${rights} ${image}`

  const exec = (user: string): string[] => [...docker, 'exec', '--interactive', '--user', user, name]
  const booted = await $`${exec('root')} timeout 120 sh -c 'until docker version; do sleep 0.5; done'`.quiet().nothrow()
  if (!booted.ok) throw new Error(`the host did not boot:\n${await $`${docker} logs --tail 20 ${name}`.quiet().text()}`)
  // A user would pull the base image from a registry.
  await $`${docker} save ${base.tag} | ${exec('dev')} docker load`
  await $`git ls-files -z --cached --others --exclude-standard | tar --create --null --ignore-failed-read -T - |
    ${exec('dev')} sh -c ${`mkdir ${checkout} && tar --extract -C ${checkout}`}`

  const kept = undo.move()
  return {
    shell: (user, command) => [...docker, 'exec', '--user', user, '--workdir', checkout, name, 'sh', '-ec', command],
    async keepRuns(into) {
      mkdirSync(into, { recursive: true })
      await $`${docker} cp ${name}:${checkout}/runs/. ${into}`.nothrow()
    },
    [Symbol.asyncDispose]: () => kept.disposeAsync(),
  }
}

async function build(docker: string[], args: Record<string, string>): Promise<void> {
  const setting = await $`apt-config shell value Acquire::Check-Valid-Until/b`.quiet().nothrow()
  const all = { ...args, CHECK_VALID_UNTIL: String(!setting.stdout.includes('false')) }
  const options = ['--network=host', ...Object.entries(all).map(arg => `--build-arg=${arg.join('=')}`)]
  const folder = join(import.meta.dirname, 'image')
  const { ok } = await quiet('image of the host')`${docker} build --force-rm ${options} --tag ${image} ${folder}`
  if (!ok) throw new Error(`the image ${image} could not be built`)
}
