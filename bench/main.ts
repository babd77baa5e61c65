// `npm run bench`: measures Haywire's speed and precision against basic tools, and fails if a ratio is too high.
// `npm run bench -- checker` measures only that part.
import { ExitError, exitCodes } from '../app/exit.ts'
import { listenForInterrupts } from '../app/run/interrupts.ts'
import { figureTable, measured, type Measured, type Part } from './figure.ts'
import { partsNamed } from './file-parts.ts'
import { parts, say } from './parts.ts'

const interrupts = listenForInterrupts()
const signal = interrupts.interrupted

try {
  const figures: Measured[] = []
  for (const measure of chosenParts()) figures.push(...(await measure(signal)).map(measured))
  process.stdout.write(
    process.argv.includes('--json') ? `${JSON.stringify(figures, null, 2)}\n` : `\n${figureTable(figures)}\n`,
  )
  if (figures.some(({ met }) => met === false)) process.exitCode = exitCodes.failed
} catch (error) {
  if (signal.aborted) process.exitCode = exitCodes.interrupted
  else if (error instanceof ExitError) {
    say(error.message)
    process.exitCode = error.code
  } else throw error
} finally {
  interrupts.stop()
}

function chosenParts(): Part[] {
  const names = partsNamed()
  const known = Object.keys(parts)
  const stranger = names.find(name => !known.includes(name))
  if (stranger !== undefined)
    throw new ExitError(exitCodes.usage, `the benchmark has no part ${stranger}; it has: ${known.join(', ')}`)
  return Object.entries(parts).flatMap(([name, measure]) => (names.length === 0 || names.includes(name) ? measure : []))
}
