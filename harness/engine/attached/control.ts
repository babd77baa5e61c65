// What only the engine or its host can do to a container: signal PID 1, stop it, limit it, and read its output.
import type Docker from 'dockerode'
import type { Container } from '../../access.ts'
import { identityOf } from '../../host/process-identity.ts'
import type { ContainerAccess } from '../../target/target.ts'
import { outputOf } from '../output.ts'
import { stopGracefully } from '../stop-gracefully.ts'
import { holdAddresses } from './addresses.ts'
import { containerDisks } from './disks.ts'
import { dockerAt, helperOptions, ignoring } from './docker.ts'

/** Sets `group` to the folder of the main process's memory group, in cgroup v1 or else v2, which is listed last. */
const findMemoryGroup = `group=/sys/fs/cgroup$(sed -n 's|^[0-9]*:memory:|/memory|p; s|^0::||p' /proc/1/cgroup | head -1)`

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

    async stop(stopped, hurry) {
      const ending = await stopGracefully(container, hurry)
      if (ending) stopped?.(ending)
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
      const script = `${findMemoryGroup}; echo "$group" | grep -F ${node.id} && echo ${pid} > "$group/cgroup.procs"`
      await inHelper(node, script, {
        PidMode: `container:${node.id}`,
        // This replaces the engine's own mount, which in the host's namespace would reset the host's mount options.
        Mounts: [{ Type: 'bind', Source: '/sys/fs/cgroup', Target: '/sys/fs/cgroup' }],
        CgroupnsMode: 'host',
      })
    },

    output: sinceMs => outputOf(container, { since: sinceMs / 1000 }),
  }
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
    // A confined helper could neither signal a node with another profile nor write to its cgroup.
    HostConfig: {
      NetworkMode: 'none',
      CapDrop: ['ALL'],
      SecurityOpt: ['apparmor=unconfined', 'label=disable'],
      ...rights,
    },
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
