// Guards the faults that change a kernel. In a container they would hit its host, and on this machine Haywire itself.
import { readFileSync, readlinkSync, statSync } from 'node:fs'
import type { FaultContext, WhyNot } from '../fault.ts'
import { hasContainers, type Target } from '../target/target.ts'
import { asRoot } from './on-node.ts'

const bootIdFile = '/proc/sys/kernel/random/boot_id'

/** The namespaces that a kernel starts with have fixed numbers (Linux, include/linux/proc_ns.h). */
const firstNamespaces = { pid: 'pid:[4026531836]', user: 'user:[4026531837]' }

/** Reads only. A container may share its host's PID namespace, so the root and network of PID 1 are compared too. */
const survey = `echo "boot $(cat ${bootIdFile})"
echo "version $(cat /proc/version)"
for name in pid user net; do echo "$name $(readlink /proc/self/ns/$name)"; done
echo "first-net $(readlink /proc/1/ns/net)"
echo "root $(stat -Lc %d:%i /)"
echo "first-root $(stat -Lc %d:%i /proc/1/root/)"
for file in /.dockerenv /run/.containerenv /run/systemd/container; do [ ! -e $file ] || echo "container $file"; done
tr '\\0' '\\n' < /proc/1/environ | sed -n 's/^container=/container /p'
if kind=$(systemd-detect-virt --container 2>/dev/null); then echo "container $kind"; fi`

/** The kernel that Haywire runs on. */
export interface HostKernel {
  /** absent if a container manager, such as LXC, has covered it with one of its own */
  boot?: string
  version: string
}

/** Whether the target file itself shows that the nodes are containers. */
export function isInContainers(target: Target): boolean {
  return target.twin || hasContainers(target) || target.kubernetes !== undefined || target.power?.driver === 'engine'
}

/** Resolves with the node's boot id. Rejects unless it is shown to be a machine other than Haywire's own. */
export async function requireOwnKernel(
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string> {
  if (isInContainers(context.access.target)) throw new Error(`${node} is a container, and shares its host's kernel`)
  return ownBootIn(await asRoot(node, survey, context), node, hostKernel())
}

/** Why the node must not be shut down, if it is known to be the machine that Haywire runs on, also in a container. */
export async function whyNotOtherMachine(
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string | undefined> {
  if (isInContainers(context.access.target)) return undefined
  const printed = await asRoot(node, survey, context).catch(() => '')
  const { boot } = hostKernel()
  const ours = [firstNamespaces.pid, readlinkSync('/proc/self/ns/pid')]
  const isOwn = boot !== undefined && factIn(printed, 'boot') === boot && ours.includes(factIn(printed, 'pid') ?? '')
  return isOwn ? `${node} is the machine that Haywire runs on` : undefined
}

/** The boot id in the output of the survey. Throws unless that shows a kernel of the node's own. */
export function ownBootIn(printed: string, node: string, host: HostKernel): string {
  const fact = (name: string): string | undefined => factIn(printed, name)
  const cannotTell = (why: string): Error => new Error(`cannot tell whether ${node} has a kernel of its own: ${why}`)
  const known = (name: string, called: string): string => {
    const value = fact(name)
    if (value === undefined) throw cannotTell(`${called} cannot be read`)
    return value
  }
  const container = (sign: string): Error => new Error(`${node} is a container (${sign}), and shares its host's kernel`)

  const boot = known('boot', 'its boot id')
  if (!/^[\da-f-]{36}$/.test(boot)) throw cannotTell(`its boot id is ${JSON.stringify(boot)}`)
  if (boot === host.boot) throw new Error(`${node} shares its kernel with the machine that Haywire runs on`)
  const sign = fact('container')
  if (sign !== undefined) throw container(sign)
  if (known('pid', 'its PID namespace') !== firstNamespaces.pid) throw container('it has its own PID namespace')
  // A kernel without user namespaces has no such file.
  if ((fact('user') ?? firstNamespaces.user) !== firstNamespaces.user) throw container('it has its own user namespace')
  if (known('net', 'its network namespace') !== known('first-net', 'the network namespace of its PID 1'))
    throw container('its network is not that of PID 1')
  if (known('root', 'its root directory') !== known('first-root', 'the root directory of its PID 1'))
    throw container('its root directory is not that of PID 1')
  if (host.boot === undefined && known('version', 'its kernel version') === host.version)
    throw cannotTell('Haywire runs in a container that hides its boot id, and on the same kernel version')
  return boot
}

/** A shell condition that holds only in that boot of that kernel. */
export function isInBoot(boot: string): string {
  return `[ "$(cat ${bootIdFile})" = ${boot} ]`
}

/** Shell commands to run before a change, so that it cannot reach a kernel other than the one that was inspected. */
export function onlyInBoot(boot: string): string {
  return `${isInBoot(boot)} || { echo 'this is not the kernel that Haywire has inspected' >&2; exit 1; }`
}

/** What `prepare` found. Without it the guard has not run, so nothing may be changed. */
export function inspected<Found>(found: Found | undefined): Found {
  if (found === undefined) throw new Error('the kernel has not been inspected: call prepare first')
  return found
}

function factIn(printed: string, name: string): string | undefined {
  return new RegExp(`^${name} (\\S.*)$`, 'm').exec(printed)?.[1]?.trim()
}

function hostKernel(): HostKernel {
  const version = readFileSync('/proc/version', 'utf8').trim()
  const isCovered = statSync(bootIdFile).dev !== statSync('/proc/version').dev
  return isCovered ? { version } : { version, boot: readFileSync(bootIdFile, 'utf8').trim() }
}

/** The hazards of a kernel fault: a shared kernel, then its own. In containers, the need `own-kernel` skips it. */
export function kernelHazards(...own: WhyNot[]): (target: Target) => WhyNot[] {
  return target => (isInContainers(target) ? [] : [sharesKernel, ...own])
}

const sharesKernel: WhyNot = async (node, context) => void (await requireOwnKernel(node, context))
