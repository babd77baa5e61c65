// Measures the offset of another machine's clock. The time that it reports lies between the request and the reply.
import { quote, type Shell, type StreamHandle } from '../access.ts'
import { clocksInNs, python } from '../python.ts'
import { either } from '../time/deadline.ts'

/** `theirs = ours + offset`, give or take the error; all in nanoseconds. */
export interface ClockOffset {
  offsetNs: bigint
  errorNs: bigint
}

/** A machine that shares our clock: a container on this host. */
export const sharedClock: ClockOffset = { offsetNs: 0n, errorNs: 0n }

export function offsetFrom({
  asked,
  theirs,
  answered,
}: {
  asked: bigint
  theirs: bigint
  answered: bigint
}): ClockOffset {
  return { offsetNs: theirs - (asked + answered) / 2n, errorNs: (answered - asked) / 2n }
}

/** The estimate with the smallest error. Clocks drift, so pass only estimates of about the same age. */
export function best(estimates: ClockOffset[]): ClockOffset | undefined {
  return estimates.reduce((least, one) => (least && least.errorNs <= one.errorNs ? least : one), estimates[0])
}

/** The number of round trips, of which the best is used. Each takes well under 1 ms on a LAN. */
const questions = 8

/** Not `for line in sys.stdin`: Python 2 reads ahead there, and would answer late. */
const answering = `import sys
${clocksInNs}
while sys.stdin.readline(): print(time.monotonic_ns())`

/** Measures the clock of the machine that `shell` runs on. Rejects if it does not answer. */
export async function measureClock(shell: Shell, signal: AbortSignal): Promise<ClockOffset> {
  const estimates: ClockOffset[] = []
  const over = new AbortController()
  using until = either(signal, over.signal)
  let asked = 0n
  const ask = (): void => {
    asked = process.hrtime.bigint()
    handle.write('\n')
  }
  const onLine = (line: string): void => {
    estimates.push(offsetFrom({ asked, theirs: BigInt(line), answered: process.hrtime.bigint() }))
    if (estimates.length < questions) ask()
    else over.abort(new Error('asked often enough'))
  }
  const handle: StreamHandle = await shell.stream(`exec ${python} -uc ${quote(answering)}`, {
    onLine,
    signal: until.signal,
  })
  ask()
  await handle.ended
  signal.throwIfAborted()
  const found = best(estimates)
  if (!found) throw new Error('its clock could not be read')
  return found
}
