// The interface of a twin, which is a product simulated in containers. `index.ts` lists the twins, and `twin-up.ts`
// starts, saves and removes all of them in the same way.
import type { ContainerNeeds } from '../harness/engine/engine.ts'
import type { InjectedFile } from '../harness/engine/archives.ts'
import type { PowerDriver, SshAccess, Target } from '../harness/target/target.ts'

export interface Twin {
  /** its name as a target: `ssm-twin` */
  name: string
  /** what users call it, if they describe it in a target file of their own */
  label?: string
  /** the system that it simulates, as scenarios, target files and planted defects name it */
  system: string
  /** the folder with its Dockerfile and planted defects */
  folder: string
  /** the folder of its base image; absent for plain Debian */
  builtOn?: string
  /** its variants; the first is the default */
  demonstrations: Readonly<Record<string, Variant>>
  /** capabilities that it provides only on request, because they slow down its start */
  extras: readonly string[]
  /** the extras that it gets without a request */
  alwaysWanted?: readonly string[]
  /** the host resources that it needs, which determine how many twins can run in parallel */
  uses: { processors: number; memoryMiB: number }
  /**
   * Power drivers besides the container engine, as real machines have. Each returns its settings once the twin is up,
   * and is requested by name like an extra. The first is the default for a persistent twin.
   */
  powers?: Readonly<Record<string, (lab: Lab) => PowerDriver>>
  /**
   * The arguments for `sh tls.sh FOLDER …`, the twin's script that generates certificates and similar files.
   * Absent if it has no such script.
   */
  certified?(lab: Lab): string[] | undefined
  /** the path of that script, if it is not in `folder` */
  tlsScript?: string
  /** Replaces the addresses in a planted defect's text with the lab's. Absent if its folder has no fixed addresses. */
  readdress?(lab: Lab, text: string): string
  node(lab: Lab, name: string): TwinNode
  /** Present if the nodes are virtual machines. */
  guests?: Guests
  /** The machines outside the cluster, such as clients and DNS servers. */
  around?(lab: Lab): SmallMachine[]
  /** How to tell that the cluster has formed. `kept` means that it started from saved images. */
  forming(lab: Lab, from: { kept: boolean }): Forming
  /**
   * Stops the formed cluster's services, so that its nodes can be saved as images and restarted at any addresses.
   * Volumes are not saved. Absent if the cluster forms just as quickly from scratch.
   */
  rest?(lab: Lab): Promise<void>
  /** The requested extras that this host cannot provide, each with the reason. */
  lacking?(lab: Lab): Promise<Map<string, string>>
  /** The twin as a target, without its power driver. Also called before the twin exists, for planning. */
  target(lab: Lab): Target
  /**
   * Lines that tell a user how to reach it: URLs, consoles and credentials. `key` is the path of the twin's private
   * key, and `root` says whether root may log in with it.
   */
  describe(target: Target, login: { key: string; password: string; root: boolean }): string[]
}

/** Nodes that are virtual machines. A node's container is then its hypervisor, and its files are for the guest. */
export interface Guests {
  /** the folder of the Dockerfile that turns the nodes' image into the hypervisors' */
  folder: string
  /** The settings and files of the container whose guest gets these files. */
  host(lab: Lab, node: string, files: InjectedFile[]): Promise<{ needs: ContainerNeeds; files: InjectedFile[] }>
  /** Boots all guests once their containers run, and resolves when `execute` works. */
  boot(lab: Lab, inContainer: Lab['execute'], say: (line: string) => void): Promise<void>
  execute(lab: Lab, node: string, command: string[]): ReturnType<Lab['execute']>
  putFiles(lab: Lab, node: string, files: InjectedFile[]): Promise<void>
  power(lab: Lab): PowerDriver
}

/** A variant of a twin: its nodes and networks. */
export interface Variant {
  nodes: readonly string[]
  /** by name; each is a /24 that is free on this host */
  networks: Readonly<Record<string, TwinNetwork>>
}

export interface TwinNetwork {
  /** only its machines and this host can reach it */
  internal?: boolean
  /** default: 1500 */
  mtu?: number
  /** the last octet of this host's address on it; default: 1 */
  gateway?: number
  /** the last octet of each machine's address, and of other addresses such as a VIP */
  hosts: Readonly<Record<string, number>>
}

/** One running instance of a twin. */
export interface Lab {
  name: string
  demonstration: string
  /** the folder with its keys, certificates and password, which is removed with the twin */
  dir: string
  /** the password of the product's administrator */
  password: string
  signal: AbortSignal
  /** Whether this extra was requested. */
  wants(extra: string): boolean
  /** The address of a machine or VIP, by default on the first network. */
  address(of: string, network?: string): string
  /** A login with this instance's key. */
  ssh(machine: string, user: string): SshAccess
  /** Runs a command as root. */
  execute(machine: string, command: string[]): Promise<{ code: number; output: string }>
}

/** The container settings of one cluster node. Its name is also its host name. */
export interface TwinNode {
  name: string
  /** in the order of its interfaces */
  networks: readonly string[]
  needs: ContainerNeeds
  /** copied into it before it starts */
  files: LabFile[]
}

/** A file for a container, with its content given directly or copied `from` the twin's folder. */
export type LabFile = InjectedFile | { path: string; from: string; mode: number }

/**
 * A single-service container without systemd, on one network, from the nodes' image. Its name is also its host name.
 */
export interface SmallMachine {
  name: string
  network: string
  command: readonly string[]
  capabilities?: readonly string[]
  files: readonly LabFile[]
  /** mount the engine's socket at /engine.sock, so that it can control other containers */
  switches?: boolean
  /** folders of this host to mount */
  mounts?: readonly { source: string; target: string }[]
  /** the node whose power supply it shares; see `haywire lab power` */
  fedWith?: string
  /** also plant defects for all nodes on it; its command applies them before it starts serving */
  planted?: boolean
  /** text that it prints when it is ready */
  ready: string
}

export interface Forming {
  /** the formed state in words, for the timeout message */
  expected: string
  /** the timeout, which should allow for a busy host */
  limitMs: number
  inspect(): Promise<Progress>
}

export interface Progress {
  /** `serves`: clients are served, but the cluster is not healthy, which is enough with a planted defect */
  state: 'forming' | 'serves' | 'formed'
  /** the current state in words, for the timeout message */
  seen: string
}

export function firstVariant({ name, demonstrations }: Twin): string {
  const [first] = Object.keys(demonstrations)
  if (first === undefined) throw new Error(`${name} has no variant`)
  return first
}

/** The prefix of its instances and images: `ssm-0b1c2d3e`, `haywire/ssm-node`. */
export function shortName({ name }: Pick<Twin, 'name'>): string {
  return name.replace(/-twin$/, '')
}

/** The twin did not form a cluster. The message says how far it got. */
export class DidNotForm extends Error {
  override name = 'DidNotForm'
}
