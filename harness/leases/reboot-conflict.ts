// Keeps a reboot apart from the other faults of its node: it would end them unnoticed, and cancel their undo timers.
import type { Fault, FaultKind } from '../fault.ts'
import { rebootName } from '../history/vocabulary.ts'

type Kinds = Readonly<Record<string, FaultKind>>

/** Throws if the fault must not be injected while the `open` ones last. */
export function requireNoRebootConflict(fault: Fault, open: Fault[], kinds: Kinds): void {
  const other = open.find(one => isUpsetBy(fault, one, kinds) || isUpsetBy(one, fault, kinds))
  if (other)
    throw new Error(
      `${fault.title}: not injected, because a node cannot reboot while it has another fault. ` +
        `Heal "${other.title}" first`,
    )
}

function isUpsetBy(reboot: Fault, { kind: name, node, parameters, custom, isChange }: Fault, kinds: Kinds): boolean {
  const kind = kinds[name]
  if (reboot.kind !== rebootName || isChange || !kind) return false
  if (![node, ...(kind.alsoHealsOn?.(parameters) ?? [])].includes(reboot.node)) return false
  const effect = kind.effect(parameters)
  // A maintenance mode outlasts a reboot. Its own proof is read again before the heal, and its undo needs no timer.
  if (custom) return node === reboot.node && (effect === 'off' || effect === 'cut-off')
  const isStoredSetting = (effect === 'unharmed' || effect === 'upgraded') && !kind.inForce && !kind.drops
  return !isStoredSetting
}
