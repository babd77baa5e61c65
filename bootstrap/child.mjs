// Runs a child process that gets each signal once, passes on its exit status, and never outlives its parent.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'

const forwarded = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR2', 'SIGWINCH']
/** Under npm one Ctrl-C arrives twice, from the terminal and from npm. Two real key presses are further apart. */
const sameSignalMs = 300

/** setpriv, found on the PATH, sets what happens to a child when its parent is killed. */
const setpriv = ['/usr/bin/setpriv', '/bin/setpriv'].find(path => existsSync(path))
/** With this command prefix, the kernel kills the child if its parent is killed. */
export const tied = setpriv ? [setpriv, '--pdeathsig', 'KILL'] : []

/**
 * Runs the command on this process's terminal. Resolves with its exit code, or the signal that killed it.
 * @param {string} command
 * @param {string[]} args
 * @param {Record<string, string | undefined>} [env]
 * @returns {Promise<{ code: number | null, signal: string | null }>}
 */
export function runChild(command, args, env = process.env) {
  const [program, ...words] = [...tied, command, ...args]
  // Catch signals before the child exists, or an early one would kill this process instead of being forwarded.
  const keep = () => undefined
  for (const signal of forwarded) process.on(signal, keep)
  // In its own session the child gets Ctrl-C only from this process, so one key press is one signal.
  const child = spawn(program, words, { env, detached: true, stdio: 'inherit' })
  handSignalsOn(child)
  for (const signal of forwarded) process.off(signal, keep)
  return new Promise((resolve, reject) => {
    child.once('error', reject)
    child.once('close', (code, signal) => resolve({ code, signal }))
  })
}

/**
 * Forwards signals until the child exits.
 * @param {import('node:child_process').ChildProcess} child
 * @param {{ group?: boolean | undefined }} [options] `group` signals the whole process group of a detached child
 */
export function handSignalsOn(child, { group = false } = {}) {
  const last = {}
  const forward = signal => {
    const now = performance.now()
    if (now - (last[signal] ?? -Infinity) < sameSignalMs && signal !== 'SIGWINCH') return
    last[signal] = now
    if (!group) child.kill(signal)
    else if (child.exitCode === null && child.signalCode === null) process.kill(-child.pid, signal)
  }
  for (const signal of forwarded) process.on(signal, forward)
  child.once('close', () => {
    for (const signal of forwarded) process.off(signal, forward)
  })
}

/** Exits with the child's exit code or signal. */
export function endLike({ code, signal }) {
  if (signal) process.kill(process.pid, signal)
  else process.exitCode = code ?? 1
}
