// Released exports for Expressway whose signatures have changed.
import { Administrators } from '../systems/expressway/workload/administrators.ts'
import { expectToCarry } from '../systems/expressway/expectations/capacity.ts'
import type { Expressway } from '../systems/expressway/expectations/expectations.ts'
import type { Setting } from '../systems/expressway/parse/xconfiguration.ts'
import type { Maker } from './types.ts'
import { primariesIn } from '../systems/expressway/facts/cluster-settings.ts'

export class AdministratorsWithWords extends Administrators implements Maker {
  readonly words = { create: this.writes.create, read: this.writes.read, clients: this.writes.clients }
}

/** The platform argument is ignored, because the peers report their platform themselves. */
export function expectCallsRefused(expressway: Expressway, _: string, options: { rows: string[] }): Promise<void> {
  return expectToCarry(expressway, 'audio calls', options)
}

export function isDeniedIn(xml: string, name: string): boolean {
  return xml.includes(`>${name}<`)
}

/** The primary's number in `xConfiguration Alternates`. */
export function primaryNumber(settings: Setting[]): number | undefined {
  return primariesIn(settings).map(Number)[0]
}
