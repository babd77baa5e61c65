// The interfaces through which Haywire reaches a cluster: shells and consoles over SSH, power control and switch ports.
import type { StopEnding } from './history/schema/fault.ts'
import type { ProcessIdentity } from './host/process-identity.ts'
import type { SshAccess, Target } from './target/target.ts'
import type { SourceOptions, SourceResult } from './source-result.ts'
import type { Source } from './target/keys/source.ts'
import { AccessError } from './access-error.ts'

export { AccessError }

export interface CommandResult {
  /** null if a signal ended the command, or if the console shows no exit codes */
  code: number | null
  stdout: string
  stderr: string
  tookMs: number
  /** the console ended the session before it showed its prompt again, as it does for a reboot */
  hungUp?: true
  /** the first line of a console script that was not typed, because the line before it failed */
  skipped?: string
  /** the message at which a console script ended, because it may be an error, and the line that caused it */
  unfamiliar?: { command: string; message: string }
  /** other ways to read a console's output; `doubt` names the part of the screen that is uncertain */
  otherReadings?: { doubt: string; text: string }[]
}

export interface CommandOptions {
  stdin?: string
  /** for a user's command: its variables, which appear on no command line. It runs in the node's locale */
  userEnv?: Record<string, string>
  /** a line to type when the command prints this question */
  answer?: { question: string; text: string }
  /** the same for several questions */
  answers?: { question: string; text: string; isSecret?: boolean }[]
  /** the command is written for the node's own command line. A generic node without a Unix shell takes no other */
  verbatim?: true
  /** a console opens a new session for it, because an idle one may have died unnoticed */
  newSession?: boolean
  /** it ends a fault, so a console script must not stop at a mere progress message */
  isHeal?: boolean
  /** a proof will show its effect, so a console script stops only where its next line could do harm */
  hasProof?: boolean | undefined
  /** a console keeps the lines that look like log messages */
  readsLog?: boolean
  /** what the lines of a console script may print: the source's `expect` and `ignore` */
  foreseen?: { texts: string[]; ignores(line: string): boolean }
  /** after this time, the call rejects with an AccessError of kind `timeout` */
  timeoutMs?: number
  signal?: AbortSignal
  /** how a step's evidence shows a script that wraps a user's commands: by this name, and with its output rewritten */
  evidence?: { name: string; text?(output: string): string }
}

/** Runs commands on a machine, in a root shell or in the product's console. */
export interface Shell {
  run(command: string, options?: CommandOptions): Promise<CommandResult>
  /** Starts a long-running command, and passes each line of its stdout to `onLine`. Abort `signal` to end it. */
  stream(command: string, options: { onLine: (line: string) => void; signal: AbortSignal }): Promise<StreamHandle>
}

export interface StreamHandle {
  write(text: string): void
  /** resolves when the command has ended */
  ended: Promise<{ code: number | null; error?: Error }>
}

export type PowerState = 'on' | 'off'

export type PowerAction = 'off' | 'on' | 'status' | 'freeze' | 'thaw' | 'frozen'

export interface Power {
  status(signal: AbortSignal): Promise<PowerState>
  /** Names the outlets that are off while another one keeps the machine on. Absent if it has only one. */
  partlyOff?(signal: AbortSignal): Promise<string | undefined>
  /**
   * Rejects, with advice, if the machine could not be powered on again after a power loss. `off` checks this too.
   * Absent if the driver cannot tell.
   */
  requireReturn?(signal: AbortSignal): Promise<void>
  on(signal: AbortSignal): Promise<void>
  /** Cuts the power without a shutdown. No packet leaves the machine, and its disk is kept. */
  off(signal: AbortSignal): Promise<void>
  /** Starts a container that has stopped because it rebooted itself, and resolves with false if it is really off. */
  finishReboot?(signal: AbortSignal): Promise<boolean>
  /** Replaces the machine with a fresh installation that has the same addresses. Absent if unsupported. */
  reinstall?(signal: AbortSignal): Promise<void>
  /** Absent unless the machine is a container. */
  restarter?: Restarter
  /** Pauses and resumes the machine. Absent if unsupported. */
  freezer?: Freezer
  /** Detaches and reattaches network cards. Absent if unsupported. */
  cards?: NetworkCards
  /** The disks that Haywire has made for the machine. Absent if unsupported. */
  disks?: Disks
}

/** Each method takes one of the target's `dataDirectories`, and rejects unless that is on a disk that Haywire made. */
export interface Disks {
  countFiles(directory: string): Promise<number>
  sync(directories: readonly string[]): Promise<void>
  /** Blocks all writes for as long as a process on the node holds a record lock on the directory. */
  freeze(directory: string): Promise<void>
  /** The most recently changed file that matches the pattern. Both are relative to the directory. */
  findFile(directory: string, pattern: string): Promise<{ file: string; bytes: number }>
  /** Saves the original bytes under the lease's id first. */
  damage(lease: string, damage: FileDamage): Promise<void>
  /** `replaced` means that the product has rewritten or deleted the damaged part. */
  damageState(lease: string): Promise<'damaged' | 'replaced' | 'none'>
  /** Restores the original bytes if the damage is still there. */
  repair(lease: string): Promise<void>
}

/** A flipped bit at an offset of a file, or the loss of everything from there on. */
export interface FileDamage {
  directory: string
  file: string
  how: 'flip' | 'truncate'
  offset: number
}

/** The state of a network card, saved so that it can be restored. */
export interface NetworkCard {
  /** the network's name at the container engine or hypervisor */
  network: string
  device: string
  mac: string
  /** the IP address that identifies the card on that network */
  address: string
  /** the routes through it, in `ip route` format; reattaching the card does not restore them */
  routes: string[]
  /** all default routes of the machine, because a container engine moves them to the remaining cards */
  defaults: string[]
  /** the contents of /etc/hosts, which a container engine also changes */
  hosts: string
}

/** Detaches and reattaches a machine's network cards, without using the machine's own networks. */
export interface NetworkCards {
  /** The card with this address. Rejects if there is none. */
  find(address: string, signal: AbortSignal): Promise<NetworkCard>
  /** How the card differs from its saved state, or undefined if it is fully restored. */
  lacking(card: NetworkCard, signal: AbortSignal): Promise<string | undefined>
  /** Whether both the card and its address are gone. */
  gone(card: NetworkCard, signal: AbortSignal): Promise<boolean>
  takeAway(card: NetworkCard, signal: AbortSignal): Promise<void>
  /** Also works if the card is already attached, or partly so. */
  putBack(card: NetworkCard, signal: AbortSignal): Promise<void>
}

/** What the reboot of a container needs besides `Power.on`. */
export interface Restarter {
  /** Stops it gracefully, and resolves when it has exited. Tells `stopped` how that ended. */
  stop(stopped?: (ending: StopEnding) => void, hurry?: AbortSignal): Promise<void>
  /** The time of its last start, as the engine prints it. */
  startedAt(): Promise<string>
}

export interface Freezer {
  frozen(signal: AbortSignal): Promise<boolean>
  freeze(signal: AbortSignal): Promise<void>
  thaw(signal: AbortSignal): Promise<void>
}

/** Controls a node's links from the outside: at a switch port, or at the hypervisor. */
export interface Ports {
  isCut(network: string, signal: AbortSignal): Promise<boolean>
  /** Takes the link down, and resolves when its status confirms that. */
  cut(network: string, signal: AbortSignal): Promise<void>
  /** Brings the link up if it is down, and resolves when its status confirms that. */
  mend(network: string, signal: AbortSignal): Promise<void>
}

/** What the container engine can do to a node beyond power control. */
export interface Container {
  /** Its PID 1 as this host knows it; undefined if it does not run. */
  mainProcess(): Promise<ProcessIdentity | undefined>
  /** Signals its PID 1. The restart policy stays in force. */
  signalMain(signal: 'KILL' | 'STOP'): Promise<void>
  /** Stops it as `docker stop` does, but with more time until `hurry` aborts. Tells `stopped` how that ended. */
  stop(stopped?: (ending: StopEnding) => void, hurry?: AbortSignal): Promise<void>
  cpuLimit(): Promise<CpuLimit>
  limitCpu(limit: CpuLimit): Promise<void>
  /** Counts a process of its sidecar against its own memory limit. */
  adoptMemoryOf(pid: number): Promise<void>
  /** What it has printed since that time, in ms since 1970. */
  output(sinceMs: number): Promise<OutputLine[]>
}

/** As the engine stores it, with 0 for what is not set. The quota and its period are in µs. */
export interface CpuLimit {
  nanoCpus: number
  quota: number
  period: number
}

export interface OutputLine {
  wallMs: number
  text: string
}

export type Knock = 'accepts' | 'refuses' | 'silent'

/** A machine that is not a node of the cluster: a service that it depends on, a client or a SIP endpoint. */
export interface Peripheral {
  ssh: SshAccess
  /** whether the login opens a root shell or a product's console */
  login: 'root' | 'console'
}

/** Access to the machines of one cluster: shells, consoles, power control and switch ports. */
export interface Access<T extends Target = Target> {
  readonly target: T
  /** The product's console, logged in as its administrator. */
  console(node: string): Shell
  /** The console's tab completions for `text`. `entry` is the command that opens the console from a login shell. */
  completions(node: string, text: string, options: { entry: string; signal: AbortSignal }): Promise<string[]>
  /** A root shell. Throws an AccessError of kind `missing` if the target has none. */
  root(node: string): Shell
  power(node: string): Power
  /** On Kubernetes. Undefined unless the target has `power`, and lists that worker. */
  workerPower?(worker: string): Power | undefined
  /** Undefined unless the node is one of the user's containers. */
  container?(node: string): Container | undefined
  /** A root shell in a pod's network, which outlives the member's container. Undefined unless the node is a pod. */
  podNetwork?(node: string): Shell | undefined
  /** What a member's containers print, across restarts and replacements. Absent unless the nodes are pods. */
  podOutput?(node: string): Pick<Container, 'output'>
  /** The node's switch ports. Throws an AccessError of kind `missing` if the target has none. */
  ports(node: string): Ports
  /** A shell on a machine outside the cluster. Throws an AccessError of kind `missing` for an unknown name. */
  machine(name: string): Shell
  /** A shell on the client machine, if the target has one. */
  client(): Shell | undefined
  /** Sends one UDP datagram from the test host to port 9 (discard). A partition is proven by counting it as dropped. */
  sendPacket(address: string): Promise<void>
  /** Tries a TCP connection to the node's SSH port, optionally at another address. `silent` means that it timed out. */
  knock(node: string, options: { withinMs: number; signal: AbortSignal; address?: string }): Promise<Knock>
  /** Use `readSource` or `runSource` of source.ts. */
  readSource?(source: Source, options: SourceOptions): Promise<SourceResult>
  /** Why the node's console could not be sent the source, whose key is `called`. It contacts nothing. */
  whyUntypable?(called: string, source: Source, node: string): string | undefined
  close(): Promise<void>
}

/** Whether Haywire's own browser or connection broke, which says nothing about the product. */
export function isOwnTrouble(error: unknown): boolean {
  return error instanceof AccessError && ['broken', 'host-changed'].includes(error.kind)
}

/** Quotes any text as one word for `sh`. */
export function quote(text: string): string {
  return `'${text.replaceAll(`'`, `'\\''`)}'`
}
