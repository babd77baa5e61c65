// The values of history fields that code also needs as lists at run time.

/**
 * What a fault does to its node. Base a check on this and the fault's `Mechanism`, not on the fault's name.
 *
 * - `off`: the node has no power, is rebooting, or its kernel has crashed
 * - `frozen`: the node is paused, and later resumes where it stopped
 * - `cut-off`: the node runs, but is partitioned from clients or other nodes
 * - `cut-apart`: clients can reach the node, but it is partitioned from its peers
 * - `blips`: the node's links flap
 * - `stopped`: the cluster software was stopped gracefully, and the machine still runs
 * - `upgraded`: the node gets another version, for which its software or the machine may restart
 * - `restarted`: a part of the node is broken, and the heal power-cycles it
 * - `hurt`: the node runs and is reachable, but a part of it is broken
 * - `redundancy-lost`: a part that has a spare is broken, such as one link of a bond, so the node should work as before
 * - `unharmed`: the node is intact, but something that it depends on is broken
 */
export type Effect = (typeof effects)[number]
export const effects = [
  'off',
  'frozen',
  'cut-off',
  'cut-apart',
  'blips',
  'stopped',
  'upgraded',
  'restarted',
  'hurt',
  'redundancy-lost',
  'unharmed',
] as const

/**
 * How a fault has its effect, if that changes what a correct cluster does.
 *
 * - `kill`: a process is killed
 * - `kill-until-heal`: the service is killed, and the heal starts it
 * - `hang`: a process is paused, and answers its old requests when it resumes
 * - `service-stop`: one service is stopped, and only the heal starts it
 * - `node-stop`: all of the node's cluster software is stopped, which its health check must notice
 * - `reboot`: the node stops taking logins, and returns by itself. Services may run in between
 * - `crash`: the kernel crashes
 * - `disk-stall`: writes to the disk block
 * - `disk-full`: writes to the disk fail
 * - `packet-delay`: the node's packets are late or lost
 * - `clock-change`: the node's clock is wrong
 * - `blocked-by-peers`: the other nodes drop the node's packets, so that its reboot does not end the partition
 * - `rollback`: nothing happens until the heal, which restores the node's former version
 * - `data-loss`: the node loses its copy of the data
 * - `vm-shutdown`: the cluster's VMs stop, and the heal starts them
 */
export type Mechanism = (typeof mechanisms)[number]
export const mechanisms = [
  'kill',
  'kill-until-heal',
  'hang',
  'service-stop',
  'node-stop',
  'reboot',
  'crash',
  'disk-stall',
  'disk-full',
  'packet-delay',
  'clock-change',
  'blocked-by-peers',
  'rollback',
  'data-loss',
  'vm-shutdown',
] as const

/** The id of the built-in reboot; users have faults of their own that are called `reboot`. */
export const rebootName = 'graceful-reboot'

/** The part of a scenario that an exempt check does not judge. */
export type ExemptPhase = (typeof exemptPhases)[number]
export const exemptPhases = ['preparation', 'fault', 'scenario'] as const

export type Severity = (typeof severities)[number]
export const severities = ['blocking', 'before go-live', 'minor'] as const

/** The check that a scenario's own steps count towards, including the questions that a person answers. */
export const stepsCheck = 'scenario-steps'

/** The operation that asks one node to commit a record. */
export const directWrite = 'direct-write'

/** The entry of Haywire's clients in the `stalledMs` of a host sample, beside those of the nodes. */
export const clientsKey = 'client container'
