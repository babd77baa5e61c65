// Refuses a remembered value that cannot be written in its place without guessing.
import type { Slot } from '../../text/variables.ts'
import type { Origin } from './origin.ts'

/** Thrown before anything is sent. Its message never has the value, which may be a secret. */
export class NotSent extends Error {
  override name = 'NotSent'

  /** `why` completes the sentence `$HAYWIRE_VALUE_NAME …`. */
  constructor({ name }: Pick<Slot, 'name'>, why: string) {
    super(`$${name} ${why}`)
  }
}

/** A slot, and whether its text changes something. A value with two meanings goes into a reading as it is. */
export interface Destination extends Slot {
  isAction: boolean
  origin: Origin
}

export const useCommand = 'to send it, encode it yourself in a `clientCommand`'
