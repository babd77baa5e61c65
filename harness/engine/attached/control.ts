// What only the engine or its host can do to a container: signal PID 1, stop it, limit it, and read its output.
import { readFileSync } from 'node:fs'
import type Docker from 'dockerode'
import type { Container, OutputLine } from '../../access.ts'
import { identityOf } from '../../host/process-identity.ts'
import type { ContainerAccess } from '../../target.ts'
import { holdAddresses } from './addresses.ts'
import { containerDisks } from './disks.ts'
import { dockerAt, helperOptions, ignoring } from './docker.ts'

export function containerControl(node: ContainerAccess): Container {
  const container = dockerAt(node.socket).getContainer(node.id)
  return {
    mainProcess: async () => identityOf((await container.inspect()).State.Pid),

    // PID 1 ignores signals from its own namespace, and `docker kill` would suspend the restart policy.
    async signalMain(signal) {
      const { State } = await container.inspect()
      const script = `grep -qF ${node.id} /proc/${State.Pid}/cgroup && kill -${signal} ${State.Pid}`
      await inHelper(node, script, { PidMode: 'host', CapAdd: ['KILL'] })
    },

    async stop() {
      await container.stop().catch(ignoring(304))
      await holdAddresses(node)
      // An operating system that shuts down writes everything back.
      await containerDisks(node)?.sync(node.disks?.map(({ directory }) => directory) ?? [])
    },

    async cpuLimit() {
      const { NanoCpus = 0, CpuQuota = 0, CpuPeriod = 0 } = (await container.inspect()).HostConfig
      return { nanoCpus: NanoCpus, quota: Math.max(0, CpuQuota), period: CpuPeriod }
    },

    // An update ignores 0, and takes -1 for no quota.
    async limitCpu({ nanoCpus, quota }) {
      await container.update(nanoCpus > 0 ? { NanoCpus: nanoCpus } : { CpuQuota: quota || -1 })
    },

    async adoptMemoryOf(pid) {
      const { State } = await container.inspect()
      const group = memoryGroupIn(readFileSync(`/proc/${State.Pid}/cgroup`, 'utf8'))
      if (!group.includes(node.id)) throw new Error(`the control group ${group} is not that of the container`)
      await inHelper(node, `echo ${pid} > /group/cgroup.procs`, {
        PidMode: `container:${node.id}`,
        Mounts: [{ Type: 'bind', Source: group, Target: '/group' }],
        CgroupnsMode: 'host',
      })
    },

    async output(sinceMs) {
      const { Config } = await container.inspect()
      const query = { stdout: true, stderr: true, timestamps: true, follow: false, since: sinceMs / 1000 } as const
      const log = Buffer.from(await container.logs(query))
      return linesIn(Config.Tty ? log : withoutFrames(log))
    },
  }
}

/** The folder of the memory controller's group, in cgroup v1 or else v2. */
function memoryGroupIn(groups: string): string {
  const path = /^\d+:memory:(.*)$/m.exec(groups)?.[1]
  return `/sys/fs/cgroup${path === undefined ? /^0::(.*)$/m.exec(groups)?.[1] : `/memory${path}`}`
}

/** Runs a script in a container that lasts only that long, and that has no rights but these. */
async function inHelper(
  node: ContainerAccess,
  script: string,
  rights: Docker.HostConfig & { CgroupnsMode?: 'host' },
): Promise<void> {
  const helper = await dockerAt(node.socket).createContainer({
    ...helperOptions(node, 'helper'),
    Cmd: ['sh', '-c', script],
    Tty: true,
    HostConfig: { NetworkMode: 'none', CapDrop: ['ALL'], ...rights },
  })
  try {
    await helper.start()
    const { StatusCode } = (await helper.wait()) as { StatusCode: number }
    if (StatusCode === 0) return
    const printed = String(await helper.logs({ stdout: true, follow: false })).trim()
    throw new Error(`\`${script}\` in a helper container exited with ${StatusCode}: ${printed}`)
  } finally {
    await helper.remove({ force: true }).catch(ignoring(404, 409))
  }
}

/** Without a terminal, each piece of output has a header of 8 bytes that ends with its length. */
function withoutFrames(log: Buffer): Buffer {
  const parts: Buffer[] = []
  for (let at = 0; at + 8 <= log.length; at += 8 + log.readUInt32BE(at + 4))
    parts.push(log.subarray(at + 8, at + 8 + log.readUInt32BE(at + 4)))
  return Buffer.concat(parts)
}

function linesIn(log: Buffer): OutputLine[] {
  return [...String(log).matchAll(/^(\d{4}-\S+Z) (.*)$/gm)].map(([, time = '', text = '']) => ({
    wallMs: Date.parse(time),
    text,
  }))
}
