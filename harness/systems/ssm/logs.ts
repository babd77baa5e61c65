// SSM On-Prem's logs: where they are, how to parse them, which lines are fatal, and which errors are always expected.
import type { FatalLogPattern, Continuation, ExpectedLine, LogLine, ProductLog, RawLine } from '../../logs.ts'
import { pacemakerDaemons } from './pacemaker-daemons.ts'
import type { SsmTarget } from './target.ts'

/** PostgreSQL's `log_line_prefix = '%m [%p] '`, in UTC; then the severity (src/backend/utils/error/elog.c). */
const postgresLine = /^(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d\.\d{3}) UTC \[(\d+)\] ([A-Z0-9]+):  ([\s\S]*)$/
/** With any other prefix, the severity is still the word before the colon and two spaces. */
const otherwisePrefixed = /\b(PANIC|FATAL|ERROR):  [\s\S]*$/
/** The product's default location. */
const usualDatabaseLog = '/var/log/postgresql/ssm.log'

/** Syslog priorities. DETAIL, HINT and STATEMENT lines continue the previous line. */
const severities: Record<string, number> = { PANIC: 2, FATAL: 3, ERROR: 3, WARNING: 4, NOTICE: 5, LOG: 6, INFO: 6 }
/** For these interpreters, the systemd unit identifies the program better. */
const interpreters = ['python3', 'sh', 'bash']

function understand(line: RawLine): LogLine | Continuation {
  return line.log === 'journal' ? ofJournal(line) : ofDatabase(line.text)
}

function ofDatabase(text: string): LogLine | Continuation {
  const [, day, time, backend, severity = '', said = ''] = postgresLine.exec(text) ?? []
  if (severity in severities)
    return {
      wallMs: Date.parse(`${day}T${time}Z`),
      program: 'postgres',
      pid: Number(backend),
      priority: severities[severity] ?? 6,
      text: `${severity}:  ${said}`,
    }
  if (severity !== '') return { goesOn: `${severity}:  ${said}` }
  if (text.startsWith('\t')) return { goesOn: text }
  const [worse = text, itsSeverity = 'LOG'] = otherwisePrefixed.exec(text) ?? []
  return { wallMs: null, program: 'postgres', pid: null, priority: severities[itsSeverity] ?? 6, text: worse }
}

/** Maps each daemon's name in older releases to its current name. */
const daemonsToday = new Map(
  pacemakerDaemons.map((names): [string, string] => {
    const [today = '', before = today] = names.split('|')
    return [before, today]
  }),
)

function ofJournal({ text, wallMs, identifier, unit, pid, priority }: RawLine): LogLine {
  const program =
    identifier === null || interpreters.includes(identifier)
      ? (unit?.replace(/\.service$/, '') ?? identifier ?? 'unknown')
      : (daemonsToday.get(identifier) ?? identifier)
  // Pacemaker's lines begin with a space.
  return {
    wallMs,
    program,
    pid,
    priority: priority ?? 6,
    text: program.startsWith('pacemaker') ? text.trimStart() : text,
  }
}

const badNews: FatalLogPattern[] = [
  // A pcsd worker exits on SIGTERM by raising SystemExit (pcs, daemon/async_tasks/worker/executor.py). If that happens
  // inside a finalizer, Python prints a harmless traceback. Chained exceptions are separated by an empty line.
  {
    pattern: String.raw`^Traceback \(most recent call last\):(?!(?:(?!\n\n)[\s\S])*, in _sigterm_handler\n *raise SystemExit\(0\)\nSystemExit: 0$)`,
    why: 'an uncaught exception',
    source: 'CPython, Lib/traceback.py',
  },
  {
    program: 'postgres',
    pattern: '^PANIC:',
    why: 'PostgreSQL aborted during a critical operation',
    source: 'PostgreSQL, Message Severity Levels',
  },
  {
    program: 'postgres',
    pattern:
      'invalid page in block|page verification failed|could not read block|unexpected data beyond EOF|missing chunk number|could not access status of transaction|unexpected zero page|is not a btree',
    why: 'the data is corrupt',
    source:
      'PostgreSQL: storage/page/bufpage.c, storage/buffer/bufmgr.c, storage/smgr/md.c, ' +
      'access/common/toast_internals.c, access/transam/slru.c',
  },
  {
    program: 'postgres',
    pattern: 'calculated (CRC )?checksum does not match|incorrect checksum',
    why: 'a database file is corrupt',
    source: 'PostgreSQL: utils/misc/pg_controldata, access/transam/xlog.c',
  },
  {
    pattern: String.raw`[Oo]ut of memory|invalid memory alloc request size|Cannot allocate memory|MemoryError`,
    why: 'out of memory',
    source: 'PostgreSQL, utils/mmgr/mcxt.c; Linux, mm/oom_kill.c; strerror(ENOMEM)',
  },
  { pattern: 'No space left on device', why: 'the disk is full', source: 'strerror(ENOSPC)' },
  {
    program: 'postgres',
    pattern: 'was terminated by (signal|exception)',
    why: 'a database process was killed or crashed',
    source: 'PostgreSQL, postmaster/postmaster.c, LogChildExit()',
  },
  {
    program: 'postgres',
    pattern: 'TRAP: |failed Assert',
    why: 'a PostgreSQL assertion failed',
    source: 'PostgreSQL, utils/error/assert.c',
  },
  {
    program: 'postgres',
    pattern:
      "is not a child of this server's history|of the primary is behind recovery timeline|requested starting point .* is not in this server's history|has already been removed",
    why: 'the two databases have diverged, so one cannot replicate from the other',
    source:
      'PostgreSQL: access/transam/xlogrecovery.c, replication/walreceiver.c, replication/walsender.c, ' +
      'access/transam/xlogreader.c',
  },
  {
    pattern: String.raw`segfault at|general protection (fault|ip:)|code=dumped|dumped core|stack smashing detected|double free or corruption|free\(\): invalid|corrupted size vs\. prev_size|Assertion .* failed`,
    why: 'a program crashed',
    source: 'Linux, arch/x86; systemd, core/service.c; glibc, malloc/malloc.c, assert/assert.c',
  },
  {
    program: 'ssm-rejoin',
    pattern: '"event": "(rewind-failed|kept-aside-failed)"',
    why:
      'a rejoining server could not be rewound, or could not save its diverged rows: its database is discarded, ' +
      'and there is no second copy until the new one is complete',
    source: "the twin's rejoin",
  },
  {
    program: 'corosync',
    pattern: 'FAILED TO RECEIVE',
    why: 'a member cannot receive messages that the others have',
    source: 'corosync, exec/totemsrp.c',
  },
  {
    pattern: 'might be active on \\d+ nodes',
    why: 'a resource may be active on both servers',
    source: 'pacemaker, lib/pacemaker/pcmk_sched_primitive.c',
  },
  {
    pattern: 'Triggered assert at|CRIT: |Forcing .* to be terminated|Could not recover from internal error',
    why: 'a Pacemaker assertion failed, or Pacemaker cannot continue',
    source: 'pacemaker, lib/common/results.c (CRM_ASSERT), daemons/controld/controld_control.c',
  },
]

const expected: ExpectedLine[] = [
  {
    program: 'postgres',
    pattern:
      '^FATAL:  the database system is (starting up|shutting down|in recovery mode|not yet accepting connections)',
    why: 'the guard, resource agent, console and probes keep polling while a database starts or stops',
  },
  {
    program: 'postgres',
    pattern:
      '^FATAL:  terminating (connection|autovacuum process|background worker "[^"]+") due to administrator command',
    why: 'a graceful stop ends open sessions (guard, web application, probes) and background workers',
  },
  {
    program: 'postgres',
    pattern: '^FATAL:  canceling authentication due to timeout',
    why:
      'a client that is authenticating when the database stops gets this error even without a timeout (PostgreSQL, ' +
      'tcop/postgres.c, ProcessInterrupts()); a real one-minute hang would show at the VIP and in the workload',
  },
  {
    program: 'postgres',
    pattern: '^FATAL:  terminating walreceiver process due to administrator command',
    why: 'a standby ends its WAL receiver when it is promoted or stopped',
  },
  {
    program: 'postgres',
    pattern: '^FATAL:  connection to client lost',
    why: 'a client disconnected before its answer: a probe that timed out, or a killed web application',
  },
  {
    program: 'postgres',
    pattern: '^FATAL:  terminating walreceiver due to timeout',
    why: 'the active server was silent for wal_receiver_timeout, so the receiver restarts',
  },
  {
    program: 'postgres',
    pattern:
      '^FATAL:  could not (receive data from WAL stream: (?!ERROR:)|send data to WAL stream: |send end-of-streaming message to primary: )',
    why: 'the active server went down, so the receiver restarts',
  },
  {
    program: 'postgres',
    pattern: '^FATAL:  could not connect to the primary server: ',
    why: 'a standby retries every 0.5 s while the active server is down',
  },
  {
    program: 'pacemakerd',
    pattern: String.raw`^error: Could not get executable for PID \d+: No such file or directory`,
    why: 'pacemakerd checks a daemon that has just exited and is not yet reaped: pacemaker, lib/common/pid.c',
  },
  {
    program: 'corosync|pacemaker-[a-z]+',
    pattern: String.raw`^( *\[QB +\]|error:) Error in connection setup \(\S+\): Broken pipe`,
    why:
      'a client, such as a console command or a killed Pacemaker daemon, exited while connecting: libqb, ' +
      'lib/ipc_setup.c',
  },
  {
    program: 'corosync',
    pattern: String.raw`^ *\[MAIN +\] event_send retuned -32, `,
    why:
      'a local client, such as a Pacemaker daemon that was just stopped, exited before Corosync could send it an ' +
      'event; -32 is EPIPE: corosync, exec/ipc_glue.c, msg_send_or_queue()',
  },
  {
    program: 'pacemaker-(based|fenced|attrd)',
    pattern: String.raw`^error: Error in connection setup \(\S+\): (Operation not permitted|Connection refused)`,
    why:
      'the daemon is stopping and refuses new clients: pacemaker, cib_ipc_accept(), st_ipc_accept() and ' +
      'attrd_ipc_accept()',
  },
  {
    program: 'pacemaker-controld',
    pattern: String.raw`^error: Could not (connect to attrd|update attribute #feature-set=\S+ for cluster node \S+): Connection refused`,
    why:
      'at startup the controller may be ready about 0.1 s before the attribute manager; the lost update matters ' +
      'only in mixed-version clusters (pacemaker 2.1.5, update_attrd_helper())',
  },
  {
    program: 'pacemaker-fenced',
    pattern: String.raw`^error: (apply_v2_patchset: Triggered fatal assertion at patchset\.c:\d+ : position == 0|No (create|modify|delete|move) match for /cib/status/)`,
    why:
      'when servers join, a patch may reach a copy of the configuration that lacks the elements it refers to. SSM ' +
      'has no fencing, so this daemon is unused, and it continues despite the word "fatal" (pacemaker 2.1.5, ' +
      'crm_abort()). In pacemaker-based the same line would be fatal',
  },
]

export function productLog({ databaseLog = usualDatabaseLog }: Pick<SsmTarget, 'databaseLog'>): ProductLog {
  return {
    units: [
      'corosync.service',
      'pacemaker.service',
      'pcsd.service',
      'ssm-guard.service',
      'ssm-web.service',
      'satellite.service',
    ],
    identifiers: ['ssm-rejoin', 'systemd-journald', 'systemd-coredump'],
    files: [databaseLog],
    understand,
    lists: { badNews, expected },
  }
}
