// Heals and stops on a signal, on lost output or on `haywire stop`; only a further Ctrl-C exits without healing.
import { stoppedSince } from '../../harness/host/stopped.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { markOwnRunsStopping } from '../../harness/host/run-registry.ts'
import { stopSignals } from '../../harness/host/stop-signals.ts'
import { noted } from '../../harness/leases/journal.ts'

/** Under npx one Ctrl-C arrives twice, from the terminal and from npm. Two real key presses are further apart. */
const sameSignalMs = 300
/** How often to check for the file that `haywire stop` writes. */
const pollEveryMs = 200

export interface Interrupts {
  interrupted: AbortSignal
  abandoned: AbortSignal
  stop(): void
}

/** Throws ExitError 3 if `haywire stop` has blocked new runs. */
export function listenForInterrupts(
  say: (text: string) => void = text => void process.stderr.write(`${text}\n`),
): Interrupts {
  const stopped = stoppedSince()
  if (stopped)
    throw new ExitError(
      exitCodes.unfit,
      `\`haywire stop\` has blocked all runs since ${stopped}. Run \`haywire resume\` to allow them again.`,
    )
  const interrupt = new AbortController()
  const abandon = new AbortController()
  let last = -Infinity
  let signalled = false
  const healAndStop = (cause: string, hint = ''): void => {
    noted(markOwnRunsStopping)
    say(`\n${cause}: healing all faults, then stopping.${hint}`)
    interrupt.abort(new Error(`interrupted by ${cause}`))
  }
  const onSignal = (name: NodeJS.Signals): void => {
    // CI servers follow up with SIGTERM, and a lost terminal sends SIGHUP twice. Neither asks to leave the faults.
    if (signalled && name !== 'SIGINT') return
    const since = performance.now() - last
    last = performance.now()
    if (since < sameSignalMs) return
    if (signalled) return abandon.abort(new Error(`${name} for the second time`))
    signalled = true
    healAndStop(name, name === 'SIGINT' ? ' Press Ctrl-C again to exit without healing.' : '')
  }
  const onLostOutput = (): void => {
    if (!interrupt.signal.aborted) healAndStop('lost output')
  }
  const polling = setInterval(() => {
    if (!stoppedSince()) return
    clearInterval(polling)
    healAndStop('haywire stop')
  }, pollEveryMs).unref()
  const outputs = [process.stdout, process.stderr]
  for (const signal of stopSignals) process.on(signal, onSignal)
  for (const output of outputs) output.on('error', onLostOutput)
  return {
    interrupted: interrupt.signal,
    abandoned: abandon.signal,
    stop() {
      clearInterval(polling)
      // A follow-up signal must not cut the remaining cleanup short either.
      for (const signal of signalled ? (['SIGINT'] as const) : stopSignals) process.off(signal, onSignal)
      for (const output of outputs) output.off('error', onLostOutput)
    },
  }
}
