// The options of `haywire run`.
import type { Lanes } from '../../run/room.ts'
import type { Shard } from '../../run/shard.ts'
import type { BoardPlace } from '../board.ts'

export interface Options extends BoardPlace {
  target?: string
  variant?: string
  defect: string[]
  without: string[]
  out?: string
  repeat: number
  retake: number
  strict?: boolean
  pause?: boolean
  keep?: boolean
  handBack?: boolean
  destroy?: boolean
  short?: boolean
  plan?: boolean
  yes?: string
  seed?: number
  build?: string
  shard?: Shard
  earlier?: string
  lanes: Lanes
  json?: boolean
  board?: boolean
}

export function asksForBoard({ board, boardAddress }: Options): boolean {
  return board === true || boardAddress !== undefined
}
