// What a client of a peer needs to read the target file's own sources.
import type { Access } from '../../../access.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { Target } from '../../../target/target.ts'

export type Sources = Pick<Access, 'target' | 'readSource'>

/** A client that was made without them reads only what is built in. */
export function sourcesOf(access: Partial<Sources>): Sources {
  return {
    target: access.target ?? ({ nodes: [] } as unknown as Target),
    readSource: access.readSource?.bind(access) ?? (() => Promise.reject(new Unreadable('its source cannot be used'))),
  }
}
