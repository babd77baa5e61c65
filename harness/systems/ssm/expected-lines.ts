// Log errors that particular faults cause, each with its reason. A scenario lists those it expects.
import type { ExpectedLine } from '../../logs.ts'

/** Log errors expected when all database processes are killed. */
export const databaseKilled: ExpectedLine[] = [
  {
    program: 'postgres',
    pattern: '^FATAL:  terminating connection due to unexpected postmaster exit',
    why: 'sessions notice that the main process is gone before they are killed too',
  },
  {
    program: 'postgres',
    pattern: String.raw`^LOG:  .* \(PID \d+\) was terminated by signal 9: Killed`,
    why: 'the processes are killed one by one, so the main process may see another one die',
    excusesBadNews: true,
  },
]

/**
 * Log errors expected when Corosync or a Pacemaker daemon is killed. The texts are from Pacemaker 2.1: daemons/*,
 * lib/cluster, lib/cib, lib/fencing, lib/lrmd, lib/common/ipc_client.c, lib/common/mainloop.c.
 */
export const clusterSoftwareKilled: ExpectedLine[] = [
  {
    program: 'pacemaker(d|-[a-z]+)',
    pattern: String.raw`^(crit|error): (Lost connection to (cluster layer|the CIB manager), shutting down|Connection to (executor|the scheduler) failed|Fencing daemon connection failed|(The CIB manager|Fencer|Executor) disconnected|Couldn't perform \S+ operation \(timeout=|Connection to the (CPG|Quorum) API failed: |Connection to \S+ (IPC failed|closed)|Connection closed|\S+ IPC provider disconnected while waiting for message |Could not obtain the (CPG|CMAP|Quorum) API connection: )`,
    why: "Pacemaker's daemons lose their connections to each other or to Corosync, and exit",
  },
  {
    program: 'pacemaker-controld',
    pattern: '^error: Could not recover from internal error',
    why: 'the controller exits because the other daemons are gone',
    excusesBadNews: true,
  },
  {
    program: 'pacemaker-controld',
    pattern: String.raw`^error: (Input I_(ERROR|TERMINATE) received in state |\d+ resources? (was|were) active at shutdown)`,
    why: 'the controller exits without stopping its resources; the guard removes them',
  },
  {
    program: 'corosync',
    pattern: String.raw`^ *\[MAIN +\] event_send retuned -(32|104|107), expected \d+!`,
    why:
      'a Pacemaker daemon was killed while Corosync was sending to it (EPIPE, ECONNRESET, ENOTCONN): corosync, ' +
      'exec/ipc_glue.c',
  },
  {
    program: 'pacemakerd',
    pattern: String.raw`^(error: pacemaker-\w+\[\d+\] exited with status 102 \(Not connected\)|crit: Could not connect to Corosync CFG: )`,
    why: 'pacemakerd sees its daemons exit because Corosync is gone, and exits too',
  },
]

/** Log errors expected when the guard steps down: it kills the cluster software, then the database. */
export const guardGivesUp: ExpectedLine[] = [...clusterSoftwareKilled, ...databaseKilled]

/**
 * Log errors expected when the public network card disappears. The container engine may remove it, and a twin loses its
 * cards 0.1 s before its power. The texts are from resource-agents: heartbeat/IPaddr2, heartbeat/findif.sh.
 */
export const cardTaken: ExpectedLine[] = [
  {
    program: String.raw`IPaddr2\(vip\)`,
    pattern: String.raw`^ERROR: (Unable to find nic or netmask\.|\[findif\] failed)`,
    why: "the VIP's resource agent finds no card on its network and fails, which is how the cluster detects the loss",
  },
]

const logUnwritten: ExpectedLine[] = [
  {
    program: 'postgres',
    pattern: String.raw`^LOG:  .* \(PID \d+\) was terminated by signal 6: Aborted`,
    why: 'the process that could not write the log aborts, which ends the other processes',
    excusesBadNews: true,
  },
]

/** Log errors expected when a database disk is full. */
export const diskIsFull: ExpectedLine[] = [
  {
    program: 'postgres|ssm-(guard|web|rejoin)',
    pattern: 'No space left on device',
    why: 'the database, the guard and the web application each report their failed writes to the full disk',
    excusesBadNews: true,
  },
  ...logUnwritten,
]

/** Log errors expected when the active server's database disk turns read-only. */
export const diskIsReadOnly: ExpectedLine[] = [
  {
    program: 'postgres|ssm-(guard|web|rejoin)',
    pattern: 'Read-only file system',
    why: 'the database and the guard report their failed writes; the database aborts because it cannot write its log',
    excusesBadNews: true,
  },
  {
    program: 'kernel',
    pattern: 'EXT4-fs error|XFS|I/O error',
    why: 'the kernel reports why the file system became read-only',
    excusesBadNews: true,
  },
  ...logUnwritten,
]
