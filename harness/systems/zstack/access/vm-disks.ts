// The disks of the running business VMs, read on their hosts: which files they are, and the part of each that a running
// guest does not change. Nothing is written to them.
import { createHash } from 'node:crypto'
import { quote, type Access, type Shell } from '../../../access.ts'
import type { Held } from '../../../workload/held.ts'
import { loggedIn } from './api.ts'
import { withDashes } from '../expectations/business-vms.ts'
import { businessVmsKeepTheirDisks, disksName, type VmDisks } from '../checks/business-vms-keep-their-disks.ts'
import { platformOf } from './platform.ts'
import type { ZstackTarget } from '../target.ts'
import { completed } from '../../../access/unanswered.ts'

/** Storage that hangs must not hold up the scenario. */
const timeoutMs = 20_000
const noSuchFile = 3
/** `QFI\xfb`. The first 32 bytes of a qcow2 file end with the disk's size; what follows changes as the file grows. */
const qcow2 = { magic: '514649fb', stableBytes: 32 }

export function heldDisks(access: Access<ZstackTarget>): Held {
  let before: VmDisks[] = []
  return {
    name: disksName,
    checks: [businessVmsKeepTheirDisks.name],
    take: async signal => (before = await ofRunningVms(access, signal)),
    async revisit(signal) {
      const found = await ofRunningVms(access, signal)
      // A VM that has stopped still has its files.
      for (const vm of before.filter(({ uuid }) => !found.some(running => running.uuid === uuid)))
        found.push({ ...vm, disks: await digestsOf(Object.keys(vm.disks), access.root(vm.node), signal) })
      return found
    },
  }
}

async function ofRunningVms(access: Access<ZstackTarget>, signal: AbortSignal): Promise<VmDisks[]> {
  const { vms } = await loggedIn({ access }, api => platformOf(access.target, api)(signal))
  const onNodes = access.target.nodes.map(async ({ name: node }) => {
    const shell = access.root(node)
    const found: VmDisks[] = []
    for (const { uuid, name } of vms.filter(vm => vm.state === 'Running' && vm.node === node)) {
      const pid = `pgrep -o -f ${quote(`[-]uuid ${withDashes(uuid)}`)}`
      const result = await shell.run(`pid=$(${pid}) && tr '\\0' '\\n' </proc/$pid/cmdline`, { signal, timeoutMs })
      const { stdout } = completed(`pgrep on ${node}`, result)
      if (stdout !== '') found.push({ uuid, name, node, disks: await digestsOf(drivesIn(stdout), shell, signal) })
    }
    return found
  })
  return (await Promise.all(onNodes)).flat()
}

/** By path, a digest of the first sector. A file that does not exist is left out. */
async function digestsOf(paths: string[], shell: Shell, signal: AbortSignal): Promise<VmDisks['disks']> {
  const disks: VmDisks['disks'] = {}
  for (const path of paths) {
    const command = `test -e ${quote(path)} || exit ${noSuchFile}; od -An -v -tx1 -N512 ${quote(path)}`
    const { code, stdout, stderr } = await shell.run(`sh -c ${quote(command)}`, { signal, timeoutMs })
    if (code === noSuchFile) continue
    if (code !== 0) throw new Error(`${path} cannot be read: ${stderr.trim()}`)
    const hex = stdout.replaceAll(/\s/g, '')
    const stable = hex.startsWith(qcow2.magic) ? hex.slice(0, 2 * qcow2.stableBytes) : hex
    disks[path] = createHash('sha256').update(stable).digest('hex').slice(0, 12)
  }
  return disks
}

/** The files of QEMU's `-drive` options that the guest can write to. Each word is on a line of its own. */
function drivesIn(commandLine: string): string[] {
  const words = commandLine.split('\n')
  return words.flatMap((options, index) => {
    if (words[index - 1] !== '-drive' || /(?:^|,)(?:readonly=on|media=cdrom|if=pflash)/.test(options)) return []
    return /(?:^|,)file=(\/[^,]+)/.exec(options)?.[1] ?? []
  })
}
