// Runs Haywire's own container engine on hosts that have none. It has its own socket and data, and changes neither the
// host's firewall nor its sysctls.
import { spawn, spawnSync } from 'node:child_process'
import { closeSync, existsSync, mkdirSync, openSync, readdirSync, rmdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { milliseconds, type Duration } from '../time/duration.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import { identityOf, isAlive, type ProcessIdentity } from '../host/process-identity.ts'
import { findProgram, searchPath } from '../host/programs.ts'
import { readIfThere } from '../host/read-file.ts'
import { stateDir } from '../host/state.ts'
import { prepareDefaultBridge, removeDefaultBridge } from './default-bridge.ts'
import { hostContainerd } from './image-folder.ts'
import { saying } from './progress.ts'
import { groupName, takeShare } from './share.ts'
import { EngineUnfit } from './unfit.ts'
import { archiveRoot, haywireCommand, installAdvice } from '../host/installation.ts'

/** An idle 2-core machine needs 1 s, or 5 s right after the installation. */
const startsWithin: Duration = '60s'
/** dockerd gives its containers 15 s to stop. */
const stopsWithin: Duration = '30s'
/** These keep Haywire's containers apart in a containerd that the host shares. */
const namespaces = { containers: 'haywire', plugins: 'haywire-plugins' }
/** The longest socket path that containerd uses. sockaddr_un allows only 107 characters. */
const longestSocket = 'exec/containerd/containerd-debug.sock.ttrpc'

export function privateDir(): string {
  return join(stateDir(), 'engine')
}

export function privateSocket(): string {
  return join(privateDir(), 'docker.sock')
}

/** Starts the engine and waits until it answers. Concurrent calls are safe: one starts it, and both wait. */
export async function startPrivate(say: (line: string) => void, answers: () => Promise<boolean>): Promise<void> {
  const folder = privateDir()
  const program = findProgram('dockerd')
  if (process.platform !== 'linux')
    throw new EngineUnfit('there is no container engine, and Haywire can start its own only on Linux')
  if (archiveRoot()) throw new EngineUnfit(`no container engine answers. ${installAdvice()}`)
  if (process.getuid?.() !== 0)
    throw new EngineUnfit(
      'no container engine answers, and only root can start one for Haywire: ' +
        'start Docker (members of the group docker may use it), or run this as root',
    )
  if (!program) throw new EngineUnfit(`no container engine is installed. ${installAdvice()}`)
  if (join(folder, longestSocket).length > 107)
    throw new EngineUnfit(`${folder} is too long a path for sockets: set XDG_STATE_HOME to a shorter one`)
  mkdirSync(folder, { recursive: true, mode: 0o700 })
  say(`starting Haywire's own container engine in ${folder} (\`${haywireCommand()} engine stop\` stops it)`)
  writeFileSync(join(folder, 'daemon.json'), `${JSON.stringify(daemonSettings)}\n`)
  removeStalePidFiles(folder)
  const bridge = prepareDefaultBridge()
  const log = openSync(join(folder, 'dockerd.log'), 'a')
  const daemon = spawn(program, daemonArguments(folder, bridge), {
    cwd: '/',
    detached: true,
    stdio: ['ignore', log, log],
    env: { ...process.env, PATH: searchPath() },
  })
  closeSync(log)
  if (daemon.pid !== undefined) takeShare('engine', daemon.pid)
  const over = new AbortController()
  daemon.once('error', cause =>
    over.abort(new EngineUnfit(`${program} cannot be started: ${cause.message}`, { cause })),
  )
  // If two start at once, the second exits because of the first one's PID file. Then wait for the first.
  daemon.once('exit', code => {
    if (!runningDaemon())
      over.abort(
        new EngineUnfit(
          `Haywire's own engine exited with ${code} at startup; the end of its log:\n${endOfLog(folder)}`,
        ),
      )
  })
  daemon.unref()
  try {
    await saying('starting the engine', say, () =>
      eventually(
        'the engine answers',
        async () => {
          const satisfied = await answers()
          return { value: undefined, satisfied, observed: satisfied ? 'it answers' : 'no answer' }
        },
        { within: startsWithin, signal: over.signal },
      ),
    )
  } catch (cause) {
    if (!runningDaemon()) removeDefaultBridge()
    if (!(cause instanceof NotObserved)) throw cause
    throw new EngineUnfit(
      `Haywire's own engine does not answer after ${startsWithin}; the end of its log:\n${endOfLog(folder)}`,
      { cause },
    )
  }
}

/**
 * Kills containers that containerd still runs although the daemon lists them as `stopped`. A daemon that is killed
 * while starting a container leaves such a task, which the next daemon can neither stop nor start ("task … already
 * exists"). Tasks newer than the daemon are being started right now, and unknown ones may belong to another engine, so
 * both are left running.
 */
export function endForgottenTasks(stopped: string[], say: (line: string) => void): void {
  const program = findProgram('ctr')
  const daemon = runningDaemon()
  if (!program || !daemon) return
  // dockerd uses the host's containerd if there is one.
  const socket = [join(privateDir(), 'exec/containerd/containerd.sock'), hostContainerd].find(existsSync)
  if (!socket) return
  const tasks = (...words: string[]): string =>
    spawnSync(program, ['--address', socket, '--namespace', namespaces.containers, 'tasks', ...words], {
      encoding: 'utf8',
      timeout: milliseconds(stopsWithin),
    }).stdout ?? ''
  for (const line of tasks('list').split('\n').slice(1)) {
    const [id = '', pid] = line.split(/\s+/)
    const task = identityOf(Number(pid))
    if (!task || Number(task.startTime) >= Number(daemon.startTime) || !stopped.includes(id)) continue
    say(`stopping container ${id.slice(0, 12)}, which a killed engine left running`)
    tasks('delete', '--force', id)
  }
}

/**
 * Used instead of the host's daemon.json. It keeps images in the engine's folder, whereas Docker 29 would store them in
 * the host's containerd.
 */
export const daemonSettings = { features: { 'containerd-snapshotter': false } }

/** No firewall rules and no forwarding: containers reach only each other and this host. */
export function daemonArguments(folder: string, bridge = 'none'): string[] {
  return [
    '--config-file',
    join(folder, 'daemon.json'),
    '--data-root',
    join(folder, 'data'),
    '--exec-root',
    join(folder, 'exec'),
    '--host',
    `unix://${join(folder, 'docker.sock')}`,
    '--pidfile',
    join(folder, 'pid'),
    '--iptables=false',
    '--ip6tables=false',
    '--ip-forward=false',
    '--ip-masq=false',
    `--bridge=${bridge}`,
    '--userland-proxy=false',
    // Use a separate cgroup that can be removed later, and a driver that does not involve the host's systemd.
    '--exec-opt',
    'native.cgroupdriver=cgroupfs',
    '--cgroup-parent',
    `/${groupName}`,
    '--containerd-namespace',
    namespaces.containers,
    '--containerd-plugins-namespace',
    namespaces.plugins,
  ]
}

/** The running daemon: the process in the PID file, if it uses Haywire's data folder. */
export function runningDaemon(): ProcessIdentity | undefined {
  const folder = privateDir()
  return namedBy(join(folder, 'pid'), join(folder, 'data'))
}

/**
 * Whether the daemon died unexpectedly. It may have left containers, mounts and bridges that only an engine can remove.
 */
export function wasKilled(): boolean {
  return existsSync(join(privateDir(), 'pid')) && !runningDaemon()
}

/** The process in a PID file, if its command line contains `word`. */
function namedBy(pidFile: string, word: string): ProcessIdentity | undefined {
  const pid = Number(readIfThere(pidFile))
  const identity = pid > 0 ? identityOf(pid) : undefined
  return identity && (readIfThere(`/proc/${pid}/cmdline`) ?? '').split('\0').includes(word) ? identity : undefined
}

/**
 * Deletes stale PID files left by a kill or a reboot. dockerd would mistake a process with the reused PID for its
 * containerd, and wait for it forever.
 */
function removeStalePidFiles(folder: string): void {
  const containerd = join(folder, 'exec', 'containerd')
  if (!runningDaemon()) rmSync(join(folder, 'pid'), { force: true })
  if (!namedBy(join(containerd, 'containerd.pid'), join(containerd, 'containerd.toml')))
    rmSync(join(containerd, 'containerd.pid'), { force: true })
}

/**
 * Stops the engine, and returns what was done. Remove its containers and networks first, or their bridges stay. `purge`
 * also deletes its images and its namespaces in the host's containerd.
 */
export async function stopPrivate({ purge, say }: { purge: boolean; say(line: string): void }): Promise<string[]> {
  const done: string[] = []
  const daemon = runningDaemon()
  if (daemon) {
    process.kill(daemon.pid, 'SIGTERM')
    await saying('stopping the engine', say, () => ended(daemon))
    done.push('stopped the engine')
  }
  const folder = privateDir()
  unmountBelow(folder)
  for (const name of ['exec', 'docker.sock', 'pid']) rmSync(join(folder, name), { recursive: true, force: true })
  removeCgroups()
  removeDefaultBridge()
  if (purge) done.push(...removeNamespaces())
  if (purge && existsSync(folder)) {
    rmSync(folder, { recursive: true, force: true })
    done.push(`deleted ${folder}`)
  }
  return done
}

async function ended(daemon: ProcessIdentity): Promise<void> {
  const gone = async () => ({
    value: undefined,
    satisfied: !isAlive(daemon),
    observed: isAlive(daemon) ? 'alive' : 'gone',
  })
  const { signal } = new AbortController()
  try {
    await eventually('the engine has stopped', gone, { within: stopsWithin, signal })
  } catch {
    process.kill(daemon.pid, 'SIGKILL')
    await eventually('the engine is gone', gone, { within: stopsWithin, signal })
  }
}

/** Unmounts what dockerd leaves mounted below its folder when it exits. */
function unmountBelow(folder: string): void {
  const mounts = (readIfThere('/proc/self/mounts') ?? '')
    .split('\n')
    .map(line => line.split(' ')[1] ?? '')
    .filter(path => path.startsWith(`${folder}/`))
  for (const path of mounts.reverse()) spawnSync('umount', [path], { env: { ...process.env, PATH: searchPath() } })
}

/**
 * Removes Haywire's namespaces from the host's containerd, and returns what is left. containerd refuses if they are not
 * empty, as when another Haywire engine uses them.
 */
export function removeNamespaces(socket = hostContainerd): string[] {
  const program = findProgram('ctr')
  if (!program || !existsSync(socket)) return []
  const { status, stderr } = spawnSync(
    program,
    ['--address', socket, 'namespaces', 'remove', ...Object.values(namespaces)],
    {
      encoding: 'utf8',
      timeout: milliseconds(stopsWithin),
    },
  )
  return status === 0 ? [] : [`left in the containerd of this host: ${stderr.trim().split('\n').at(-1)}`]
}

/** Removes the cgroups of the engine's containers, except those that still have processes. */
function removeCgroups(): void {
  for (const root of [
    '/sys/fs/cgroup',
    ...entries('/sys/fs/cgroup').map(controller => join('/sys/fs/cgroup', controller)),
  ])
    removeCgroup(join(root, groupName))
}

function removeCgroup(path: string): void {
  for (const child of entries(path)) removeCgroup(join(path, child))
  try {
    rmdirSync(path)
  } catch {
    // not there, or not empty
  }
}

function endOfLog(folder: string): string {
  return (readIfThere(join(folder, 'dockerd.log')) ?? '').trimEnd().split('\n').slice(-12).join('\n')
}

function entries(path: string): string[] {
  try {
    return readdirSync(path, { withFileTypes: true })
      .filter(entry => entry.isDirectory())
      .map(({ name }) => name)
  } catch {
    return []
  }
}
