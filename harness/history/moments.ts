// Finds the moments of a scenario that a reader of its logs will look at.
import { parseHistory } from './history.ts'
import { linesOf } from './lines.ts'

/** When faults began and were healed, and when steps failed, after that byte offset of the history. */
export function momentsIn(path: string, after: number): number[] {
  return linesOf(path, after)
    // Parsing every sample and operation would take seconds.
    .filter(line => /"type":"(fault|step)"/.test(line))
    .flatMap(line => parseHistory(`${line}\n`))
    .filter(event =>
      event.type === 'fault'
        ? ['requested', 'healed'].includes(event.phase)
        : event.type === 'step' && event.outcome === 'fail',
    )
    .map(({ t }) => t)
    .toArray()
}
