// Describes a node's virtual machine to libvirt.
import type { Link } from './hardware.ts'

export type Accelerator = 'kvm' | 'emulation'

export interface Domain {
  name: string
  accelerator: Accelerator
  memoryMiB: number
  /** paths in the hypervisor's container, from /dev/vda on */
  disks: { path: string; format: 'qcow2' | 'raw' }[]
  links: Link[]
}

const kernelArguments = 'root=/dev/vda rw console=ttyS0 quiet init=/usr/lib/haywire/vm-init'
/** This hardening is costly under emulation. With random addresses, QEMU translates a program again at each start. */
const withoutHardening = 'mitigations=off norandmaps init_on_alloc=0'

const processors: Record<Accelerator, string> = {
  kvm: '<vcpu>1</vcpu><cpu mode="maximum"/>',
  // Before version 8.1, QEMU leaves out the memory barriers of a guest that can have only one CPU. A virtio card then
  // misses a notification now and then, and never sends again. An empty second socket keeps the barriers.
  emulation: '<vcpu current="1">2</vcpu>',
}

export function domainXml({ name, accelerator, memoryMiB, disks, links }: Domain): string {
  // `unsafe` spares this host's disk the syncs. A power-off still loses exactly what the guest had not written.
  const drives = disks.map(
    ({ path, format }, index) => `
    <disk type="file">
      <driver name="qemu" type="${format}" cache="unsafe"/>
      <source file="${path}"/>
      <target dev="vd${String.fromCodePoint(0x61 + index)}" bus="virtio"/>
    </disk>`,
  )
  const cards = links.flatMap(({ bridge, cards }) =>
    cards.map(
      ({ mac }) => `
    <interface type="bridge">
      <source bridge="${bridge}"/>
      <mac address="${mac}"/>
      <model type="virtio"/>
      <driver name="qemu"/>
      <rom enabled="no"/>
    </interface>`,
    ),
  )
  return `<domain type="${accelerator === 'kvm' ? 'kvm' : 'qemu'}">
  <name>${name}</name>
  <memory unit="MiB">${memoryMiB}</memory>
  ${processors[accelerator]}
  <os>
    <type arch="x86_64" machine="pc">hvm</type>
    <kernel>/vm/kernel</kernel>
    <initrd>/vm/initramfs</initrd>
    <cmdline>${kernelArguments}${accelerator === 'kvm' ? '' : ` ${withoutHardening}`}</cmdline>
  </os>
  <features><acpi/></features>
  <devices>${drives.join('')}${cards.join('')}
    <serial type="file"><source path="/shared/console.log" append="on"/></serial>
    <rng model="virtio"><backend model="random">/dev/urandom</backend></rng>
    <controller type="usb" model="none"/>
    <memballoon model="none"/>
  </devices>
</domain>
`
}
