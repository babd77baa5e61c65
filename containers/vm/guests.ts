// Runs the nodes of a cluster folder as virtual machines under libvirt and QEMU.
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { archiveOfFiles, type InjectedFile } from '../../harness/engine/archives.ts'
import { DidNotForm, type Guests, type Lab } from '../twin.ts'
import { archivePath, bootVms } from './boot.ts'
import { setupFile } from './guest-setup.ts'
import { linksOf, type Link, type VmSettings } from './hardware.ts'
import { libvirtDriver, prepareHypervisor } from './hypervisor.ts'
import { executeInVm } from './shell.ts'

/** `networks` lists each node's networks, in the order of its interfaces. */
export function virtualMachines(networks: Map<string, string[]>, settings: VmSettings): Guests {
  const nodes = [...networks.keys()]
  const links = (lab: Lab, node: string): Link[] => linksOf(node, networks.get(node) ?? [], settings.bonds, lab)
  return {
    folder: join(import.meta.dirname, 'machine'),
    async host(lab, node, files) {
      const hypervisor = prepareHypervisor(lab, node, links(lab, node))
      const content = await tarOf([...files, setupFile(node, links(lab, node))])
      return { ...hypervisor, files: [...hypervisor.files, { path: archivePath, content, mode: 0o600 }] }
    },
    boot: (lab, onHypervisor, say) =>
      bootVms(lab, new Map(nodes.map(node => [node, links(lab, node)])), settings, { onHypervisor, say }),
    execute: executeInVm,
    async putFiles(lab, node, files) {
      const { code, output } = await executeInVm(lab, node, ['tar', '-C', '/', '-xm'], await tarOf(files))
      if (code !== 0) throw new DidNotForm(`files could not be copied to ${node}: ${output.trim()}`)
    },
    power: lab => libvirtDriver(lab, nodes),
  }
}

function tarOf(files: InjectedFile[]): Promise<Buffer> {
  return buffer(archiveOfFiles(files))
}
