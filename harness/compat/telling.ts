// `Telling` and `Making`, the released forms of `Presentation` and `Writes`.
import type { Presentation, Writes } from '../presentation.ts'
import { presentation as expressway } from '../systems/expressway/presentation.ts'
import * as expresswayWrites from '../systems/expressway/workload/writes.ts'
import { presentation as ssm } from '../systems/ssm/presentation.ts'
import * as ssmWrites from '../systems/ssm/workload/writes.ts'
import { presentation as zstack } from '../systems/zstack/presentation.ts'
import * as zstackWrites from '../systems/zstack/workload/writes.ts'

export interface Making {
  make: string
  read: string
  thing: string
}

export interface Telling extends Pick<Presentation, 'legend' | 'addresses'> {
  tell: Presentation['present']
  makings: readonly Making[]
}

export const accounts: Making = makingOf(ssmWrites.accounts)
export const registrations: Making = makingOf(ssmWrites.registrations)
export const settings: Making = makingOf(expresswayWrites.settings)
export const zones: Making = makingOf(zstackWrites.zones)

export const expresswayTelling: Telling = tellingOf(expressway)
export const ssmTelling: Telling = tellingOf(ssm)
export const zstackTelling: Telling = tellingOf(zstack)

function makingOf({ create, read, thing }: Writes): Making {
  return { make: create, read, thing }
}

function tellingOf({ present, legend, allWrites, addresses }: Presentation): Telling {
  return { tell: present, legend, makings: allWrites.map(makingOf), addresses }
}
