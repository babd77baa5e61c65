// What a system says of its twin: data, and a few functions that are told where this one stands. `containers/index.ts`
// lists them; how a twin is started, kept and thrown away is the same for all (twin-up.ts).
import type { ContainerNeeds, InjectedFile } from '../harness/engine/engine.ts'
import type { PowerDriver, SshAccess, Target } from '../harness/target.ts'

export interface Twin {
  /** by which it is asked for: `ssm-twin` */
  name: string
  /** by which scenarios, target files and planted defects know it */
  system: string
  /** where its Dockerfile is, and its planted defects are */
  folder: string
  /** the folder of the image on which its own is built; absent where that is plain Debian */
  builtOn?: string
  /** what it can be: the first by default */
  demonstrations: Readonly<Record<string, Variant>>
  /** capabilities that it has only where somebody wants them, because each takes its time */
  extras: readonly string[]
  /** of this host, while its scenarios run: with that, another one can stand beside it */
  uses: { processors: number; memoryMiB: number }
  /**
   * By what its nodes can be switched besides the engine, as real machines are: driver → its settings, asked once the
   * twin is up. Each is wanted by its name as an extra is; the first is that of a lab for which nobody chooses.
   */
  powers?: Readonly<Record<string, (lab: Lab) => PowerDriver>>
  /**
   * The words after `sh SCRIPT FOLDER` that make what its machines are given beside the keys that every twin has, such as
   * certificates, in the lab's folder. SCRIPT is `tls.sh` in the twin's own; absent where there is none.
   */
  certified?(lab: Lab): string[] | undefined
  node(lab: Lab, name: string): TwinNode
  /** What stands around the cluster: clients, name servers, whatever it works with. */
  around?(lab: Lab): SmallMachine[]
  /** How to see that the cluster has formed; `kept`: from images of one that had. */
  forming(lab: Lab, from: { kept: boolean }): Forming
  /**
   * Brings the formed nodes to rest, so that containers that are started from images of them are that cluster, whatever
   * their addresses. Volumes are not kept. Absent where a cluster forms as quickly from nothing.
   */
  rest?(lab: Lab): Promise<void>
  /** Of the extras that were wanted those that this host cannot give, with why. */
  lacking?(lab: Lab): Promise<Map<string, string>>
  /** How the cluster is reached; power is added. Also asked before there is one, for plans. */
  target(lab: Lab): Target
  /**
   * What a person needs to work with it by hand, a line each: pages, consoles, credentials. `key` is the file of the
   * lab's private key, `root` whether root may log in with it.
   */
  describe(target: Target, login: { key: string; password: string; root: boolean }): string[]
}

/** Which nodes and networks there are. */
export interface Variant {
  nodes: readonly string[]
  /** by name; each is a /24 that is free on this host */
  networks: Readonly<Record<string, TwinNetwork>>
}

export interface TwinNetwork {
  /** it leads to its machines and to this host only */
  internal?: boolean
  /** bytes of a frame (default: 1500) */
  mtu?: number
  /** the last number of this host's address there (default: 1) */
  gateway?: number
  /** of machines, and of whatever else has an address there, such as a VIP: the last numbers */
  hosts: Readonly<Record<string, number>>
}

/** One twin, as the functions of its system see it. */
export interface Lab {
  name: string
  demonstration: string
  /** its folder: keys, certificates, the password; gone with the twin */
  dir: string
  /** of the product's administrator */
  password: string
  signal: AbortSignal
  /** whether it is to have this extra */
  wants(extra: string): boolean
  /** of a machine, or of whatever else its network names (default: on the first network) */
  address(of: string, network?: string): string
  /** a login with the lab's own key */
  ssh(machine: string, user: string): SshAccess
  /** as root */
  execute(machine: string, command: string[]): Promise<{ code: number; output: string }>
}

/** A cluster's node: a container, as far as it differs from a bare one. Its host name is its name. */
export interface TwinNode {
  name: string
  /** in the order of its interfaces */
  networks: readonly string[]
  needs: ContainerNeeds
  /** put into it before it starts */
  files: LabFile[]
}

/** Its content, or that of a file in the lab's folder. */
export type LabFile = InjectedFile | { path: string; from: string; mode: number }

/** A container with one service and without systemd, on one network, from the same image. Its host name is its name. */
export interface SmallMachine {
  name: string
  network: string
  command: readonly string[]
  capabilities?: readonly string[]
  files: readonly LabFile[]
  /** whether it switches other containers: the engine's socket is at /engine.sock then */
  switches?: boolean
  /** the node with which it loses its mains, in the same rack: see `haywire lab power` */
  fedWith?: string
  /** whether defects for all nodes are planted on it, too: its command applies them before it serves */
  planted?: boolean
  /** part of the line that it prints once it serves */
  ready: string
}

export interface Forming {
  /** as a message names it that says that it was not seen */
  expected: string
  /** longest that it may take; generous, because a busy host is slow */
  limitMs: number
  inspect(): Promise<Progress>
}

export interface Progress {
  /** `serves`: clients are served, but it is not whole; a twin with a planted defect need not become that */
  state: 'forming' | 'serves' | 'formed'
  /** for the message of a twin that did not form */
  seen: string
}

export function firstVariant({ name, demonstrations }: Twin): string {
  const [first] = Object.keys(demonstrations)
  if (first === undefined) throw new Error(`${name} has no demonstration`)
  return first
}

/** How the names of its labs and images begin: `ssm-0b1c2d3e`, `haywire/ssm-node`. */
export function shortName({ name }: Pick<Twin, 'name'>): string {
  return name.replace(/-twin$/, '')
}

/** The twin did not come up as a cluster; the message says how far it came. */
export class DidNotForm extends Error {
  override name = 'DidNotForm'
}
