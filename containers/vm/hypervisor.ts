// A node's container as its hypervisor, and how this host reaches its libvirt. Each node has a libvirt daemon of its
// own, so Haywire never sees the host's domains or networks, and removing the container removes everything.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ContainerNeeds } from '../../harness/engine/engine.ts'
import type { InjectedFile } from '../../harness/engine/archives.ts'
import { weights } from '../../harness/engine/share.ts'
import { EngineUnfit } from '../../harness/engine/unfit.ts'
import type { PowerDriver } from '../../harness/target/target.ts'
import type { Lab } from '../twin.ts'
import type { Link } from './hardware.ts'

type Place = Pick<Lab, 'name' | 'dir'>

export const kvmDevice = '/dev/kvm'
export const testBootProgram = '/vm/test-boot'
/** The daemon, from within its container or a BMC's. */
export const uriInside = 'qemu+unix:///system?socket=/shared/libvirt-sock'

const hypervisorProgram = '/vm/hypervisor'
/** The most that sockaddr_un allows. */
const longestPath = 107

/** The folder on this host with a node's libvirt socket and console log. It exists only if the node is a VM. */
export function sharedFolder({ dir }: Pick<Lab, 'dir'>, node: string): string {
  return join(dir, 'vms', node)
}

export function consoleLog(lab: Place, node: string): string {
  return join(sharedFolder(lab, node), 'console.log')
}

export function domainName(lab: Place, node: string): string {
  return `${lab.name}-${node}`
}

export function libvirtUri(lab: Place, node: string): string {
  return `qemu+unix:///system?socket=${socketOf(lab, node).split('/').map(encodeURIComponent).join('/')}`
}

export function libvirtDriver(lab: Place, nodes: readonly string[]): PowerDriver {
  const domains = nodes.map(node => [node, { domain: domainName(lab, node), uri: libvirtUri(lab, node) }])
  return { driver: 'libvirt', uri: libvirtUri(lab, nodes[0] ?? ''), domains: Object.fromEntries(domains) }
}

/** Creates the shared folder, which must belong to this user so that they can remove it again. */
export function prepareHypervisor(
  lab: Place,
  node: string,
  links: Link[],
): { needs: ContainerNeeds; files: InjectedFile[] } {
  if (Buffer.byteLength(socketOf(lab, node)) > longestPath)
    throw new EngineUnfit(
      `${socketOf(lab, node)} is too long a path for a socket: choose a shorter --name, or set XDG_STATE_HOME`,
    )
  mkdirSync(sharedFolder(lab, node), { recursive: true })
  writeFileSync(consoleLog(lab, node), '')
  return {
    needs: {
      capabilities: ['NET_ADMIN'],
      devices: ['/dev/net/tun', ...(existsSync(kvmDevice) ? [kvmDevice] : [])],
      mounts: [`${sharedFolder(lab, node)}:/shared`],
      securityOptions: ['label=disable'],
      // A machine that is starved of CPU misses its cluster's timeouts.
      cpuWeight: weights.harness,
      init: true,
      command: [hypervisorProgram, ...links.map(({ bridge, address }) => `${bridge}=${address}`)],
    },
    files: [program(hypervisorProgram, 'hypervisor.sh'), program(testBootProgram, 'test-boot.sh')],
  }
}

function socketOf(lab: Place, node: string): string {
  return join(sharedFolder(lab, node), 'libvirt-sock')
}

function program(path: string, source: string): InjectedFile {
  return { path, content: readFileSync(join(import.meta.dirname, source)), mode: 0o755 }
}
