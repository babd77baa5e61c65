// What `target new` asks about `guarantees`.
import type { Dialogue, SetupTopic } from '../contract/setup.ts'
import type { Guarantee } from './target.ts'
import { displayId, displayIds } from '../../history/stored-ids.ts'

export const guaranteesTopic: SetupTopic = {
  name: 'guarantees',
  about: 'quorum, fencing, failback, duplicates',
  ask: dialogue =>
    askGuarantees(dialogue, {
      'minority-holds-nothing': 'a node without a majority stops serving',
      'last-node-serves': 'the last node that runs serves, without a majority',
      fencing: 'a lost primary is fenced, or steps down, before another takes over',
      'always-fences': 'the same, and a partitioned or frozen primary is always fenced',
      'no-automatic-failback': 'a node that returns does not take the primary role back',
      'lost-nodes-are-told': 'the health check fails on the other nodes while one is down',
      'no-record-stored-twice': 'no record is duplicated',
      'records-keep-their-order': 'records are listed in the order in which they were written',
      'quorum-shrinks': 'a node that stops gracefully no longer counts towards the majority',
      'two-way-replication': 'the primary of a pair also replicates from its standby',
    }),
}

export async function askGuarantees(dialogue: Dialogue, offered: Partial<Record<Guarantee, string>>): Promise<void> {
  const shown = Object.entries(offered).map(([id, says]) => [displayId('check', id), says] as const)
  addGuarantees(dialogue, await dialogue.choose('Guarantees', Object.fromEntries(shown)))
}

/** Adds the chosen ones to those that are already stated. */
export function addGuarantees(dialogue: Dialogue, chosen: string[]): void {
  const stated = (dialogue.get('guarantees') ?? []) as string[]
  if (chosen.length > 0) dialogue.set('guarantees', displayIds('check', [...stated, ...chosen]))
}
