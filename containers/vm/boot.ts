// Boots a lab's virtual machines once their hypervisors run, with KVM if a test boot proves that it works.
import { existsSync, readFileSync } from 'node:fs'
import type { Containers } from '../../harness/engine/power.ts'
import { saying } from '../../harness/engine/progress.ts'
import type { Duration } from '../../harness/time/duration.ts'
import { eventually, NotObserved } from '../../harness/time/eventually.ts'
import { DidNotForm, type Lab } from '../twin.ts'
import { domainXml, type Accelerator, type Domain } from './domain.ts'
import type { Link, VmSettings } from './hardware.ts'
import { consoleLog, domainName, kvmDevice, testBootProgram, uriInside } from './hypervisor.ts'
import { executeInVm } from './shell.ts'

/** Runs a command in a node's hypervisor. */
export type OnHypervisor = (node: string, command: string[]) => ReturnType<Containers['execute']>

/** The archive of a machine's own files, in its hypervisor. */
export const archivePath = '/vm/files.tar'

/** With KVM, the test boot takes a second or two. */
const testBootLimitS = 20
const libvirtStartsWithin: Duration = '2min'
const bootsWithin: Duration = '10min'
const shownConsoleLines = 20

export async function bootVms(
  lab: Lab,
  machines: Map<string, Link[]>,
  settings: VmSettings,
  { onHypervisor, say }: { onHypervisor: OnHypervisor; say(line: string): void },
): Promise<void> {
  const [first = ''] = machines.keys()
  const { accelerator, why } = await chooseAccelerator(existsSync(kvmDevice), command => onHypervisor(first, command))
  say(`booting ${[...machines.keys()].join(', ')} ${why}`)
  for (const [node, links] of machines) {
    const run = (command: string[]) => onHypervisor(node, command)
    await waitFor(`libvirt of ${node}`, libvirtStartsWithin, lab, () => run(['virsh', '-c', uriInside, 'version']))
    const domain = { name: domainName(lab, node), accelerator, memoryMiB: settings.memoryMiB, links }
    const { code, output } = await run(startCommand(domain, settings.disksMiB))
    if (code !== 0) throw new DidNotForm(`libvirt could not start ${node}: ${output.trim()}`)
  }
  for (const node of machines.keys()) await saying(`waiting for SSH on ${node}`, say, () => booted(lab, node))
}

/** `why` continues the sentence "booting a, b". */
export async function chooseAccelerator(
  hasKvmDevice: boolean,
  run: (command: string[]) => Promise<{ code: number }>,
): Promise<{ accelerator: Accelerator; why: string }> {
  const slowly = 'under emulation, which is slow'
  if (!hasKvmDevice) return { accelerator: 'emulation', why: `${slowly}: this machine has no ${kvmDevice}` }
  const { code } = await run([testBootProgram, 'kvm', String(testBootLimitS)])
  return code === 0
    ? { accelerator: 'kvm', why: 'with KVM' }
    : { accelerator: 'emulation', why: `${slowly}: a test boot with KVM did not succeed within ${testBootLimitS} s` }
}

/** Creates the disks, and defines and starts the domain. The root disk stores only what differs from the image's. */
function startCommand(domain: Omit<Domain, 'disks'>, disksMiB: number[]): string[] {
  const root = '/vm/disk.qcow2'
  const empty = disksMiB.map((sizeMiB, index) => ({ path: `/vm/disk-${index + 1}.raw`, sizeMiB }))
  const raw = [...empty.map(({ path }) => path), archivePath].map(path => ({ path, format: 'raw' as const }))
  const script = [
    `qemu-img create -q -f qcow2 -F qcow2 -b /vm/root.qcow2 ${root}`,
    ...empty.map(({ path, sizeMiB }) => `truncate -s ${sizeMiB}M ${path}`),
    'printf %s "$3" > /vm/domain.xml',
    'virsh -qc "$1" define /vm/domain.xml',
    'virsh -qc "$1" start "$2"',
  ]
  const xml = domainXml({ ...domain, disks: [{ path: root, format: 'qcow2' }, ...raw] })
  return ['sh', '-ec', script.join('\n'), 'sh', uriInside, domain.name, xml]
}

async function booted(lab: Lab, node: string): Promise<void> {
  try {
    await waitFor(`SSH of ${node}`, bootsWithin, lab, () => executeInVm(lab, node, ['true']))
  } catch (cause) {
    if (!(cause instanceof DidNotForm)) throw cause
    const lines = readFileSync(consoleLog(lab, node), 'utf8').trimEnd().split('\n').slice(-shownConsoleLines)
    throw new DidNotForm(`${cause.message}\nThe end of its console:\n${lines.join('\n')}`, { cause })
  }
}

async function waitFor(
  what: string,
  within: Duration,
  { signal }: Lab,
  attempt: () => Promise<{ code: number; output: string }>,
): Promise<void> {
  const answers = async () => {
    const { code, output } = await attempt()
    return { value: undefined, satisfied: code === 0, observed: output.trim() }
  }
  await eventually(`${what} answers`, answers, { within, every: '1s', signal }).catch((cause: unknown) => {
    throw cause instanceof NotObserved ? new DidNotForm(cause.message, { cause }) : cause
  })
}
