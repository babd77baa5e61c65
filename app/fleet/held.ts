// Passes a lab's lock to child processes through the environment, such as from a worker to its run.
import type { Hold } from './labs.ts'

const variable = 'HAYWIRE_HOLD'

/** Undefined if neither this process nor its parent has locked the lab. */
export function heldEpoch(lab: string): number | undefined {
  const [held, epoch] = (process.env[variable] ?? '').split(' ')
  return held === lab ? Number(epoch) : undefined
}

export function holdIs(hold: Hold | undefined): void {
  if (hold) Object.assign(process.env, holdFor(hold))
  else delete process.env[variable]
}

export function holdFor({ lab, epoch }: Hold): Record<string, string> {
  return { [variable]: `${lab} ${epoch}` }
}
