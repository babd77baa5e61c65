// Runs a generic cluster in containers or virtual machines, from a folder with a Dockerfile, configuration files and a
// target file.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { ownDiskNeeds } from '../../harness/engine/disks/programs.ts'
import type { ContainerNeeds } from '../../harness/engine/engine.ts'
import type { InjectedFile } from '../../harness/engine/archives.ts'
import { probedEndpointsOf, addressAt } from '../../harness/systems/generic/probed-endpoints.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import type { Target } from '../../harness/target/target.ts'
import { bmcTlsScript } from '../bmc/bmc.ts'
import { filesOf } from '../folder-files.ts'
import { systemdNeeds } from '../systemd.ts'
import type { Lab, LabFile, Twin } from '../twin.ts'
import { virtualMachines } from '../vm/guests.ts'
import type { VmSettings } from '../vm/hardware.ts'
import { bootFile, diskFiles, hostsFile } from './boot.ts'
import { clientsMachine, onClientMachine } from './client-machine.ts'
import { fenceParts, type FenceDevice } from './fence-devices.ts'
import { forming } from './forming.ts'
import { inspectsFromClient, placedInspections } from './inspections.ts'
import { clients, networksOf, readdressed } from './networks.ts'
import { withSecretsIn } from './paths.ts'

const [shell, option, systemd] = systemdNeeds.command

const nodeNeeds = {
  ...systemdNeeds,
  // systemd hides other processes from a service (ProtectProc=), and then needs this to see the service's own.
  // SYS_BOOT lets a node fence itself: in a container, reboot(2) ends only that container.
  capabilities: [...systemdNeeds.capabilities, 'SYS_PTRACE', 'SYS_BOOT'],
  // PostgreSQL and others need more shared memory than the default.
  shmMiB: 256,
  command: [shell, option, `${bootFile.path}; ${systemd}`],
} as const satisfies ContainerNeeds

/** Emulated machines start their services ten times more slowly. */
const formingLimitMs = { containers: 240_000, vms: 900_000 }

/**
 * `written` is the target as in its file, with the same addresses as the configuration files. With `vm`, the nodes are
 * virtual machines.
 */
export function clusterTwin(
  name: string,
  folder: string,
  written: GenericTarget,
  { devices, vm }: { devices: readonly FenceDevice[]; vm: VmSettings | undefined },
): Twin {
  const target = vm ? asMachines(written) : { ...written, twin: true }
  const networks = networksOf(target, devices)
  const networksOfNode = (node: string): string[] =>
    Object.keys(networks).filter(network => networks[network]?.hosts[node] !== undefined)
  const fence = fenceParts(devices, { ofVms: vm !== undefined })
  const { dataDirectories } = target
  const files = (machine: string, lab: Lab): LabFile[] => [
    ...configuration(folder, machine, text => readdressed(text, target, lab)),
    hostsFile(Object.keys(networks.public?.hosts ?? {}), lab),
    bootFile,
    { path: '/root/.ssh/authorized_keys', from: 'id.pub', mode: 0o600 },
    { path: '/etc/ssh/ssh_host_ecdsa_key', from: 'host-key', mode: 0o600 },
  ]
  return {
    name,
    system: target.system,
    folder,
    builtOn: join(import.meta.dirname, 'machine'),
    demonstrations: { usual: { nodes: target.nodes.map(node => node.name), networks } },
    extras: [],
    uses: vm
      ? { processors: target.nodes.length, memoryMiB: target.nodes.length * vm.memoryMiB }
      : { processors: 1, memoryMiB: 1500 },
    ...(vm && { guests: virtualMachines(new Map(target.nodes.map(({ name }) => [name, networksOfNode(name)])), vm) }),
    certified: fence.certified,
    tlsScript: bmcTlsScript,
    readdress: (lab, text) => readdressed(text, target, lab),
    node: (lab, node) => ({
      name: node,
      // Engines that cannot name an interface number them in this order.
      networks: vm ? networksOfNode(node) : networksOfNode(node).sort(),
      needs: { ...nodeNeeds, ...fence.nodeNeeds, ...(dataDirectories && { deviceRules: ownDiskNeeds.deviceRules }) },
      files: [...files(node, lab), ...fence.nodeFiles, ...(dataDirectories ? diskFiles(dataDirectories) : [])],
    }),
    around: lab => [
      ...(hasClientCommands(target) ? [clientsMachine(files(clients, lab))] : []),
      ...fence.machines(lab),
    ],
    forming: lab =>
      fence.checked(lab, forming(lab, placed(target, folder, lab), formingLimitMs[vm ? 'vms' : 'containers'])),
    target: lab => placed(target, folder, lab),
    describe: (up, { key }) => [
      ...probedEndpointsOf(up as GenericTarget)
        .flatMap(one => one.anyOf ?? one)
        .map(one => `endpoint ${addressAt(one)}   # ${one.name}${one.node === undefined ? '' : ` of ${one.node}`}`),
      ...up.nodes.map(({ name, ssh }) => `shell    ssh -i ${key} ${ssh?.user}@${ssh?.host}   # ${name}`),
      ...fence.describe(address => readdressed(address, target, addressesOf(up))),
    ],
  }
}

/** A virtual machine has its own clock and loses unsynced writes by itself, so a run treats it as a real one. */
function asMachines({ dataDirectories: _, ...target }: GenericTarget): GenericTarget {
  return { ...target, twin: false }
}

function addressesOf({ nodes }: Target): Pick<Lab, 'address'> {
  return { address: (of, network = 'public') => nodes.find(({ name }) => name === of)?.addresses[network] ?? '' }
}

/** The files in `all/`, followed by this machine's own, which override them. */
function configuration(folder: string, machine: string, readdress: (text: string) => string): InjectedFile[] {
  return ['all', machine]
    .map(part => join(folder, part))
    .filter(part => existsSync(part))
    .flatMap(part => filesOf(part, '/usr/lib/haywire/files', readdress))
}

/** The target with the addresses and logins of this running twin. */
function placed(target: GenericTarget, folder: string, lab: Lab): GenericTarget {
  const there = withSecretsIn(folder, JSON.parse(readdressed(JSON.stringify(target), target, lab)) as GenericTarget)
  const { writeEach } = there.onThisHost
  const variables = Object.keys(there.onThisHost.env ?? {})
  const byClients = (command: string): string => onClientMachine(lab, command, { variables })
  return {
    ...there,
    ...placedInspections(there, folder, byClients),
    name: lab.name,
    nodes: there.nodes.map(node => ({ ...node, ssh: lab.ssh(node.name, 'root'), root: lab.ssh(node.name, 'root') })),
    doors: Object.fromEntries(
      Object.entries(there.doors).map(([name, endpoint]) => [
        name,
        'url' in endpoint || endpoint.onAnyNode ? endpoint : { ...endpoint, command: byClients(endpoint.command) },
      ]),
    ),
    onThisHost: {
      ...there.onThisHost,
      ...Object.fromEntries(Object.entries(commandsOf(there)).map(([what, command]) => [what, byClients(command)])),
      ...(writeEach !== undefined && { writeEach: onClientMachine(lab, writeEach, { variables, readsInput: true }) }),
    },
  }
}

/** Whether the lab has a client machine. */
export function hasClientCommands(target: GenericTarget): boolean {
  return (
    Object.keys(commandsOf(target)).length > 0 ||
    inspectsFromClient(target) ||
    Object.values(target.doors).some(one => 'command' in one && !one.onAnyNode)
  )
}

function commandsOf({ onThisHost }: GenericTarget): Record<string, string> {
  const { once, write, read, readContent, remove, logIn, useLogin, logOut, set, get } = onThisHost
  return Object.fromEntries(
    Object.entries({ once, write, read, readContent, remove, logIn, useLogin, logOut, set, get }).filter(
      (entry): entry is [string, string] => entry[1] !== undefined,
    ),
  )
}
