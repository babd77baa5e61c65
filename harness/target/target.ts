// A target says where a cluster is and how to reach it. Its fields are stored in run folders, so some keep older names
// than the keys of a target file.
import type { LimitValues } from '../history/history.ts'
import type { CommonKeys } from './keys/common.ts'
import type { Answers } from './keys/source.ts'
import type { HostNames } from '../host/host-names.ts'
import type { UntestedPart } from './untested.ts'

/** `env:NAME` or `file:/absolute/path`: a target file never contains a secret itself. */
export type SecretRef = `env:${string}` | `file:${string}`

/** A host as OpenSSH's client takes it. What is absent comes from the user's SSH configuration. */
export interface OpenSshHost {
  host: string
  port?: number
  user?: string
  /** the jump hosts, as for `ssh -J` */
  jump?: string
  /** the SSH configuration, as for `ssh -F` */
  config?: string
}

/** How OpenSSH's client reaches a host, according to `ssh -G`. */
export interface SshRoute {
  hostName: string
  /** the jump host next to it */
  jumpHost?: OpenSshHost
  /** it is reached by a ProxyCommand that names no jump host */
  proxied?: true
}

/** Whether the host is reached through a jump host or a ProxyCommand. */
export function isIndirect(route: SshRoute | undefined): boolean {
  return route?.jumpHost !== undefined || route?.proxied === true
}

export interface SshAccess extends OpenSshHost {
  port: number
  user: string
  /** `ssh-ed25519 AAAA…`; a node with a different key is refused. Default: the key in known_hosts */
  hostKey?: string
  /** present if OpenSSH's client logs in, in place of the built-in one */
  openSsh?: SshRoute
  privateKey?: SecretRef
  /** the private key's passphrase */
  passphrase?: SecretRef
  /** use the SSH agent at SSH_AUTH_SOCK, which must keep running until the run ends */
  agent?: true
  password?: SecretRef
}

/** A root shell: a login as root, or, with `sudo`, as a user who may use sudo. */
export interface RootAccess extends SshAccess {
  sudo?: true
  /** default: the login's password, if sudo asks for one */
  sudoPassword?: SecretRef
}

/** A node that is a container, once Haywire has attached to it. */
export interface ContainerAccess {
  /** the engine's socket */
  socket: string
  /** the container's full id; names and addresses may pass to other containers */
  id: string
  /** the main network comes first */
  networks: ContainerNetwork[]
  /** the image of Haywire's sidecars, and the id that labels them */
  image: string
  attachment: string
  /** present if Haywire has made disks for its `dataDirectories` */
  disks?: ContainerDisk[]
}

export interface ContainerDisk {
  directory: string
  /** the engine's volume that mounts the disk */
  volume: string
}

export interface ContainerNetwork {
  name: string
  address: string
  gateway: string
  /** the container asks for this address; otherwise the engine chooses one at each start */
  fixed: boolean
}

/** Where the pods are. The fields from `kubeconfig` on are found when a run starts. */
export interface KubernetesAccess {
  context: string
  namespace: string
  selector: string
  container?: string
  /** the image of the sidecars; default: that of the member */
  image?: string
  /** the only workers that may be drained or powered off */
  workers?: string[]
  /** a node group may destroy a worker that is powered off */
  workersMayBeReplaced?: boolean
  /** what policies or a service mesh require of the client pod */
  clientPod?: { labels?: Record<string, string>; annotations?: Record<string, string>; serviceAccountName?: string }
  /** the value for KUBECONFIG, with absolute paths, so that a run can be healed from any shell */
  kubeconfig?: string
  /** tells this namespace from one of the same name in another cluster */
  namespaceUid?: string
  /** the API server's own ports, which a pod may use instead of its Service */
  apiPorts?: number[]
  /** if an operator may decide on a failover: the only TCP ports of a pod that a partition leaves open */
  sparedPorts?: number[]
  tools?: PodTools
  /** the run has `--destroy`, so a pod may be removed with its data */
  mayDeleteData?: true
  /** what Haywire cannot do here, each with the reason */
  lacks?: Partial<Record<KubernetesAbility, string>>
  /** the id that labels everything Haywire creates; absent until it has attached */
  attachment?: string
  clients?: ClientPodSettings
}

/** The file on this host that is uploaded to each sidecar. */
export interface PodTools {
  file: string
  /** where the archive starts in it, in bytes */
  offset: number
  /** the architecture, as `uname -m` prints it */
  machine: string
}

/** How to make the pod from which probes and clients connect. */
export interface ClientPodSettings {
  /** default: that of the members */
  image?: string | undefined
  /** it then has a member's variables, Secrets and ConfigMaps */
  runsCommands: boolean
  /** a further Secret, with the key for each variable */
  login?: { secret: string; keys: Record<string, string> } | undefined
  /** those of Haywire's tools that the commands use */
  programs: string[]
  /** the endpoints' Services, so that probes do not flood the cluster's DNS, or fail with it */
  hostAliases: { ip: string; hostnames: string[] }[]
}

export type PodTarget = Pick<Target, 'kubernetes' | 'nodes'>

export type KubernetesAbility = 'sidecar' | 'delete' | 'evict' | 'drain'

/** A node's pod when the run started. `membersOf` knows its current one. */
export interface PodAccess {
  name: string
  container: string
  /** the name of PID 1, if that is a process of the member */
  firstProcess?: string
  worker: string
  /** with `replacedBy`: that of its latest pod */
  currentName?: string
  /** what always leads to this member: its short DNS name, and the names and addresses of its own Services */
  aliases?: string[]
  /** the addresses of the Services that may lead to this member or to another */
  sharedAddresses?: string[]
  /** its workload, if that gives a replacement another name, as a Deployment does */
  replacedBy?: string
  /** commands run in the member's own container, so there is no root shell */
  withoutSidecar?: true
  /** its grace period in seconds, if it has a preStop hook */
  stopHookS?: number
}

export interface TargetNode {
  name: string
  /** a witness votes, but never serves and has no data; a proxy passes requests on, and has neither data nor a vote */
  role?: 'witness' | 'proxy'
  /** on a generic cluster: its own commands, which `onNodesOf` combines with those of the target */
  onNodes?: object
  /** nodes with the same site can be lost or partitioned together */
  site?: string
  /** by network name, such as `public` or `heartbeat` */
  addresses: Record<string, string>
  /** the file gives no address, so the node's name stands in for it until a run has discovered it */
  discoverAddress?: true
  /** the login; absent for a container, and for a node without SSH */
  ssh?: SshAccess
  /** as the target file names it, until Haywire has attached to it. Its sidecar is its console and its root shell */
  container?: { name: string } | ComposeService | ContainerAccess
  pod?: PodAccess
  /** `entry` opens the console from the login shell; it is absent if the login opens the console directly */
  console: NodeConsole
  /** its login runs commands, but not those of a Unix shell, as on Windows */
  unwrapped?: boolean
  /** the file has shell commands for it but also a `console`, so its login must show that it is a shell */
  mayBeConsole?: true
  /** a root shell; without one, scenarios that need it are skipped */
  root?: RootAccess
}

export interface NodeConsole {
  entry?: string
  prompt: string
  /** for questions after the login, or after any command */
  answers?: Answers
  /** a regular expression for the lines by which it rejects a command */
  errors?: string
  /** a regular expression for the whole prompt, if it changes more than Haywire expects */
  promptPattern?: string
  /** a text of the pager's prompt */
  pager?: string
  /** whether questions take one key, without Enter. Default: found out at each question */
  singleKey?: boolean
  /** default: UTF-8 */
  encoding?: string
}

/** A machine that can run commands and be faulted, but is no member of the cluster: a switch, storage or a server. */
export interface Device extends Omit<TargetNode, 'role' | 'site' | 'container' | 'pod'> {
  /** the target's `power` never switches a device */
  power?: PowerDriver
  /** the nodes that cannot work without it */
  neededBy?: string[]
}

export type SshNode = TargetNode & { ssh: SshAccess }

/** A driver from `harness/access/power/`, with its settings. */
export interface PowerDriver {
  driver: string
  [setting: string]: unknown
}

/** The user's commands that control a node's switch port. Each gets HAYWIRE_NODE and HAYWIRE_NETWORK. */
export interface NetworkDriver {
  driver: 'commands'
  /** prints `up` or `cut` */
  status: string
  cut: string
  mend: string
  /** their working directory */
  folder?: string
}

/** A user's command for one node. A string runs on the node, as root if possible; `here` runs on this host. */
export type OwnCommand = OwnUpgrade['command']

/** The user's commands for a rolling upgrade. */
export type OwnUpgrade = NonNullable<CommonKeys['upgrade']>

/** An upgrade package that the product installs through its own web UI or CLI. */
export interface SoftwarePackage {
  /** where the product gets it; usually a path on this host */
  file: string
  version: string
}

/** A container of a compose project. `replica` counts from 1, in a service that has several. */
export interface ComposeService {
  service: string
  replica?: number
}

/** Commands that skew one service's wall clock. Each runs as root on the service's node. */
export type ServiceClock = NonNullable<CommonKeys['clocks']>[string]

/** Faults that would harm a node or lock Haywire out of it. */
export interface Hazard {
  /** ids of fault kinds */
  faults: string[]
  why: string
}

/** A node would not rejoin after a boot, and Haywire could not make it. */
export interface LostAtBoot {
  why: string
  /** the cluster may boot a node after any fault */
  mayBeFenced: boolean
}

/** The fields that every target has. Each system adds its own in `harness/systems/<system>/target-schema.ts`. */
export interface Target extends Omit<CommonKeys, 'upgrade' | 'bounds'> {
  system: string
  nodes: TargetNode[]
  /** the product whose twin runs as this generic cluster */
  twinOf?: string
  devices?: Device[]
  /** the absolute path of the compose file whose services are the nodes */
  compose?: string
  kubernetes?: KubernetesAccess
  /** all services of the compose file, if the target file lists no nodes */
  nodesChosenFrom?: string[]
  /** the services beside the nodes that every result names as not checked */
  untested?: UntestedPart[]
  /** set if `dataDirectories` were chosen among those of a preset, or among the nodes' volumes */
  inheritsDataDirectories?: true
  /** a machine on the clients' network, with python3 and raw sockets, from which probes also run */
  client?: { ssh: RootAccess; address: string }
  /** once Haywire has attached to containers: their names, and where `clientCommands.inImage` runs commands */
  hostNames?: HostNames
  clientContainer?: ContainerAccess
  power?: PowerDriver
  /** the nodes that the file's `power` does not cover; if there are any, `power` is dropped */
  unswitched?: string[]
  /** during a run, its test plan. It is kept here so that its secrets are redacted wherever those of the target are */
  testPlan?: object
  /** partitions the network from outside, if the nodes' own firewalls cannot */
  network?: NetworkDriver
  upgrade?: OwnUpgrade | SoftwarePackage
  /** detected when a run starts: a node has no usable Python */
  python?: false
  /** a node has no systemd that can limit the resources of its services */
  quotas?: false
  /** whether each node has its own memory; a container shares that of its host */
  ownMemory?: boolean
  /** detected when a run starts: every node's kernel can add latency and packet loss */
  netem?: true
  /** detected when a run starts: nft is allowed and filters IP packets, but has no egress hook */
  basicNft?: true
  /** detected when a run starts: scenarios with these faults are skipped */
  hazards?: Hazard[]
  /** detected when a run starts: scenarios that can boot a node are skipped */
  lostAtBoot?: LostAtBoot
  bounds: LimitValues
}

/** Stands in while a member has no pod, whose address may now be a stranger's. A connection to it fails at once. */
export const noAddress = '255.255.255.255'

/** A node's main address: the one on the public network, or else its first. That of a pod changes during a run. */
export function addressOf({ addresses }: Pick<TargetNode, 'addresses'>): string {
  return addresses.public ?? Object.values(addresses)[0] ?? ''
}

/** The names and addresses by which the cluster's software may refer to a node. */
export function namesOf({ name, addresses, pod }: Pick<TargetNode, 'name' | 'addresses' | 'pod'>): string[] {
  return [name, pod?.currentName ?? [], pod?.aliases ?? [], Object.values(addresses)].flat()
}

/** The host by which clients reach a node. A pod's address changes, so the relay looks it up by the node's name. */
export function hostOf(node: TargetNode): string {
  return node.pod ? node.name : addressOf(node)
}

/** The nodes, and then the devices. */
export function machinesOf({ nodes, devices = [] }: Pick<Target, 'nodes' | 'devices'>): TargetNode[] {
  return [...nodes, ...devices]
}

export function deviceOf({ devices }: Pick<Target, 'devices'>, name: string): Device | undefined {
  return devices?.find(device => device.name === name)
}

/** The driver that switches this node or device. */
export function powerOf(target: Pick<Target, 'power' | 'devices'>, name: string): PowerDriver | undefined {
  return (deviceOf(target, name) ?? target).power
}

export function isSwitchedByHand(target: Pick<Target, 'power' | 'devices'>, name: string): boolean {
  return powerOf(target, name)?.driver === 'manual'
}

export function hasRootShell({ root, container, pod }: Pick<TargetNode, 'root' | 'container' | 'pod'>): boolean {
  return root !== undefined || container !== undefined || (pod !== undefined && !pod.withoutSidecar)
}

/** The prompt that is stored for a generic node without a console. Earlier runs have it too. */
export const shellPrompt = '$'

/** Whether a generic node's login leads to a product's console. */
export function hasConsole({ console }: Partial<Pick<TargetNode, 'console'>>): boolean {
  return console?.entry !== undefined || (console?.prompt || shellPrompt) !== shellPrompt
}

/** Whether a generic node can run scripts for `sh`. */
export function hasShell(node: TargetNode): boolean {
  if (node.pod || hasRootShell(node)) return true
  return node.ssh !== undefined && !hasConsole(node) && !node.unwrapped
}

/** Whether the nodes are a user's containers, which have sidecars instead of SSH. */
export function hasContainers({ nodes }: Pick<Target, 'nodes'>): boolean {
  return nodes.some(({ container }) => container !== undefined)
}

export function isPod(target: Pick<Target, 'kubernetes' | 'devices'>, name: string): boolean {
  return target.kubernetes !== undefined && !deviceOf(target, name)
}

/** For `--plan`: the worker of a node's pod when the run started. */
export function plannedWorkerOf({ nodes }: Pick<Target, 'nodes'>, name: string): string {
  return nodes.find(node => node.name === name)?.pod?.worker ?? 'WORKER'
}

/** Throws if the nodes are not pods. */
export function kubernetesOf({ kubernetes }: Pick<Target, 'kubernetes'>): KubernetesAccess {
  if (!kubernetes) throw new Error('the target has no `kubernetes`')
  return kubernetes
}

export function attachedContainerOf({ container }: Pick<TargetNode, 'container'>): ContainerAccess | undefined {
  return container && 'id' in container ? container : undefined
}

/** The directories whose unsynced writes Haywire itself drops at a power loss. Real machines need no such help. */
export function dataDirectoriesOf({ dataDirectories = [], power, kubernetes }: Target): string[] {
  return power?.driver === 'engine' && !kubernetes ? dataDirectories : []
}

/** The disk that may be filled: the target's `databaseDisk`, or else that of its first data directory. */
export function databaseDiskOf(target: Target): Target['databaseDisk'] {
  const [path] = dataDirectoriesOf(target)
  return target.databaseDisk ?? (path === undefined ? undefined : { path, user: 'root', largestGiB: dataDiskGiB })
}

/** The size of a data directory's disk. Its file is sparse, so only what is written takes space on the host. */
export const dataDiskGiB = 4

/** The nodes that have data and may serve: all except the witnesses. */
export function dataNodesOf<Node extends { role?: TargetNode['role'] | undefined }>(nodes: readonly Node[]): Node[] {
  return nodes.filter(({ role }) => role === undefined)
}
