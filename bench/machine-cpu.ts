// Measures the CPU that all processes of a node or container use.
import { tickMs } from './run-processes.ts'

/** The processes that have ended count in their parents. */
const countTicks = "cat /proc/[0-9]*/stat | sed 's/.*) //' | awk '{ sum += $12 + $13 + $14 + $15 } END { print sum }'"

type Run = (command: string) => Promise<{ stdout: string }>

/** In percent of a core, as the mean of the places in which these functions run a command. */
export async function percentDuring(places: Run[], work: () => Promise<void>): Promise<number> {
  const usedMs = async (): Promise<number> => {
    const results = await Promise.all(places.map(run => run(countTicks)))
    return results.reduce((sum, { stdout }) => sum + Number.parseInt(stdout) * tickMs, 0) / results.length
  }
  const [before, began] = [await usedMs(), performance.now()]
  await work()
  return (100 * ((await usedMs()) - before)) / (performance.now() - began)
}
