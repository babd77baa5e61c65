// Handles Ctrl-C and `haywire stop`: the first interrupt heals and stops, and a second Ctrl-C exits without healing.
import { stoppedSince } from '../../harness/host/stopped.ts'
import { ExitError, exitCodes } from '../exit.ts'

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
  const onSignal = (name: NodeJS.Signals): void => {
    const since = performance.now() - last
    last = performance.now()
    if (since < sameSignalMs) return
    if (signalled) return abandon.abort(new Error(`${name} for the second time`))
    signalled = true
    say(`\n${name}: healing all faults, then stopping. Press Ctrl-C again to exit without healing.`)
    interrupt.abort(new Error(`interrupted by ${name}`))
  }
  const polling = setInterval(() => {
    if (!stoppedSince()) return
    clearInterval(polling)
    say('\nhaywire stop: healing all faults, then stopping.')
    interrupt.abort(new Error('interrupted by haywire stop'))
  }, pollEveryMs).unref()
  process.on('SIGINT', onSignal)
  process.on('SIGTERM', onSignal)
  return {
    interrupted: interrupt.signal,
    abandoned: abandon.signal,
    stop() {
      clearInterval(polling)
      process.off('SIGINT', onSignal)
      process.off('SIGTERM', onSignal)
    },
  }
}
