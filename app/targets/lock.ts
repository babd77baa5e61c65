// Locks a cluster for one run at a time, because two runs would each see the other's faults as failures.
import { hash } from 'node:crypto'
import { linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { dirname, join } from 'node:path'
import { quote, type Access, type Shell } from '../../harness/access.ts'
import { aborted, limited } from '../../harness/time/deadline.ts'
import { identityOf, isAlive } from '../../harness/host/process-identity.ts'
import type { RunContext } from '../../harness/run-context.ts'
import { stateDir } from '../../harness/host/state.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { hasRootShell } from '../../harness/target/target.ts'
import { userAccount } from '../../harness/host/user.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { placesOf } from './places.ts'

interface Holder {
  /** the name of its target; earlier releases locked only by that name */
  cluster?: string
  run: string
  runDir: string
  pid: number
  startTime: string
  user: string
  since: string
  /** the fencing number of its reservation, if several machines share the cluster */
  epoch?: number
}

type Reservation = Pick<Holder, 'cluster' | 'epoch'>

/**
 * Runs from every machine see this lock. It lasts as long as the SSH session, so a killed run releases it.
 */
const lockOnNode = '/run/haywire.lock'
const heldByOther = 9
/** Timeout for locking one node. */
const takeLimitMs = 20_000
/**
 * A script that kills the processes that hold the lock on a node, and waits until it is free. It stops them all first,
 * because one of them would delete the lock file as soon as another exits.
 */
export const endHolders = (lock: string): string => `for signal in STOP KILL; do
  for file in /proc/[0-9]*/fd/*; do
    if [ "$file" -ef ${lock} ]; then process=\${file#/proc/}; kill -$signal "\${process%%/*}"; fi
  done
done
flock --wait 10 ${lock} true`

/**
 * Locks the cluster until disposed: on this machine by its name and by where its nodes are, and on each node that has a
 * root shell. Throws ExitError 3 if another live run has the lock.
 */
export async function holdCluster(
  { target, run, runDir, epoch }: Pick<RunContext, 'target' | 'run' | 'runDir' | 'epoch'>,
  access: Access,
): Promise<AsyncDisposable> {
  const paths = pathsOf(target.name, await placesOf(target))
  const holder: Holder = {
    cluster: target.name,
    run,
    runDir,
    pid: process.pid,
    startTime: identityOf(process.pid)?.startTime ?? '',
    user: `${userAccount().username}@${hostname()}`,
    since: new Date().toISOString(),
    ...(epoch === undefined ? {} : { epoch }),
  }
  const taken: string[] = []
  const over = new AbortController()
  const release = (): void => {
    over.abort(new Error('the run is over'))
    for (const path of taken) rmSync(path, { force: true })
  }
  try {
    for (const path of paths) {
      take(path, holder, target.name)
      taken.push(path)
    }
    // Each run has its own sidecars in a pod, so pods are locked by attaching to them.
    for (const node of target.nodes.filter(each => hasRootShell(each) && !each.pod))
      await holdNode(
        access.root(node.name),
        node.name,
        `${holder.run}, of ${holder.user} since ${holder.since}${epoch === undefined ? '' : `, on ${target.name}, epoch ${epoch}`}`,
        over.signal,
        holder,
      ).catch((cause: unknown) => {
        throw cause instanceof ExitError ? cause : notAnswering(node.name, cause)
      })
  } catch (error) {
    release()
    throw error
  }
  return { [Symbol.asyncDispose]: async () => release() }
}

/** The process that holds the lock exits when its standard input closes, that is, when the session ends or breaks. */
async function holdNode(shell: Shell, node: string, who: string, over: AbortSignal, own: Reservation): Promise<void> {
  const held = Promise.withResolvers<void>()
  const keep = `echo ${quote(who)} > ${lockOnNode}; echo held; cat > /dev/null; rm -f ${lockOnNode}`
  using limit = limited(takeLimitMs, over)
  const started = shell.stream(
    `exec flock --nonblock --conflict-exit-code ${heldByOther} ${lockOnNode} sh -c ${quote(keep)}`,
    { onLine: () => held.resolve(), signal: over },
  )
  const code = await Promise.race([
    held.promise,
    aborted(limit.signal),
    started.then(({ ended }) => ended).then(({ code, error }) => (error ? Promise.reject(error) : code)),
  ])
  if (code === undefined) return
  if (code !== heldByOther)
    throw new ExitError(exitCodes.unfit, `${node} cannot be locked for this run: flock on ${lockOnNode} exited ${code}`)
  const { stdout } = await shell.run(`cat ${lockOnNode}`, { timeoutMs: takeLimitMs })
  const [, cluster, epoch] = /(?:, on (\S+))?, epoch (\d+)\s*$/.exec(stdout) ?? []
  if (epoch !== undefined && isPast({ cluster, epoch: Number(epoch) }, own)) {
    await shell.run(endHolders(lockOnNode), { timeoutMs: takeLimitMs, signal: over })
    return holdNode(shell, node, who, over, {})
  }
  throw new ExitError(
    exitCodes.unfit,
    `the node ${node} is locked by another run: ${stdout.trim()}. Wait for it, or stop it.`,
  )
}

function notAnswering(node: string, cause: unknown): ExitError {
  return new ExitError(
    exitCodes.unfit,
    `${node} did not confirm the lock ${lockOnNode} (${messageOf(cause)}), so the run did not start. ` +
      'Check that the node responds to commands, and run again.',
    { cause },
  )
}

/** Whether the other run's reservation has passed to us. If its machine is frozen or cut off, its sessions linger. */
function isPast({ cluster, epoch = Infinity }: Reservation, own: Reservation): boolean {
  // A fleet counts the epochs of each name separately.
  return (cluster ?? own.cluster) === own.cluster && epoch < (own.epoch ?? -Infinity)
}

/**
 * Throws ExitError 3 if a live run on this machine has locked the cluster, or one of these places. Call this before
 * connecting, because that run's faults look like a broken network.
 */
export function requireFree(cluster: string, places: string[] = [], epoch?: number): void {
  for (const other of pathsOf(cluster, places).map(holderOf))
    if (other && isAlive(other) && !isPast(other, { cluster, epoch })) throw heldBy(other, cluster)
}

/**
 * Deletes the lock file of a killed run. On a real cluster the next run takes the lock over, but a twin's name is
 * never reused, so its lock file is deleted with the twin.
 */
export function dropDeadHold(cluster: string): void {
  const path = pathOf(cluster)
  const holder = holderOf(path)
  if (holder && !isAlive(holder)) rmSync(path, { force: true })
}

/** No cluster's name starts with a dot. */
function pathsOf(cluster: string, places: string[]): string[] {
  return [cluster, ...places.map(place => `.node-${hash('sha256', place).slice(0, 24)}`)].map(pathOf)
}

function pathOf(cluster: string): string {
  return join(stateDir(), 'locks', `${cluster}.json`)
}

function heldBy({ run, user, since, pid, cluster: other }: Holder, cluster: string): ExitError {
  const alias = (other ?? cluster) === cluster ? '' : ` shares a node with ${other}, which`
  return new ExitError(
    exitCodes.unfit,
    `the cluster ${cluster}${alias} is locked by another run: ${run}, of ${user} since ${since} (pid ${pid}). ` +
      'Wait for it, or stop it.',
  )
}

function take(path: string, holder: Holder, cluster: string): void {
  mkdirSync(dirname(path), { recursive: true })
  // Write and link: another run would take an empty file for that of a dead run.
  const draft = `${path}.${process.pid}`
  try {
    writeFileSync(draft, JSON.stringify(holder))
    linkSync(draft, path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    const other = holderOf(path)
    if (other && isAlive(other)) {
      if (!isPast(other, holder)) throw heldBy(other, cluster)
      process.kill(other.pid, 'SIGKILL')
    }
    rmSync(path, { force: true })
    take(path, holder, cluster)
  } finally {
    rmSync(draft, { force: true })
  }
}

function holderOf(path: string): Holder | undefined {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Holder
  } catch {
    return undefined
  }
}
