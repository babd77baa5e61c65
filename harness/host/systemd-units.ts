// Reads systemd's units, and tells the services that are meant to keep running from those that come and go.
import { quote } from '../access.ts'

/** A unit's properties, as `systemctl show` prints them. Older versions leave out those that they do not have. */
export type UnitProperties = Partial<Record<string, string>>

const serviceProperties =
  'Id,Type,SubState,Transient,TriggeredBy,StopWhenUnneeded,UnitFileState,WantedBy,RequiredBy,DropInPaths,' +
  'ActiveEnterTimestampMonotonic'

/** Shell commands that print the services that run or are about to. They print nothing without systemd. */
export const showServices = `if [ -d /run/systemd/system ]; then
  listed=$(systemctl list-units --type=service --full --plain --no-legend) &&
    names=$(printf '%s\\n' "$listed" | awk '$1 ~ /[.]service$/ && $3 != "failed" && $4 != "exited" { print $1 }') &&
    systemctl show -p ${serviceProperties} -- $names
fi`

/** systemd passes a stop along these dependencies, but not a start (systemd.unit(5)). Each has its inverse. */
const passesStop = {
  Requires: 'RequiredBy',
  Requisite: 'RequisiteOf',
  BindsTo: 'BoundBy',
  PartOf: 'ConsistsOf',
  StopPropagatedFrom: 'PropagatesStopTo',
}
/** The properties that name the units with which a unit stops, and those that stop with it. */
export const stopsWith: string[] = Object.keys(passesStop)
export const stopsAlong: string[] = Object.values(passesStop)

/** A shell command that prints the state and the dependencies of these units. */
export function showUnits(ids: string[]): string {
  const state = 'LoadState,ActiveState,Job,CanStart,RemainAfterExit,ControlGroup'
  const asked = [serviceProperties, state, 'Wants,Conflicts,ConflictedBy', ...stopsWith, ...stopsAlong]
  return `systemctl show -p ${asked.join(',')} -- ${ids.map(quote).join(' ')}`
}

export function readUnits(shown: string): UnitProperties[] {
  return shown
    .split(/\r?\n\r?\n/)
    .map((unit): UnitProperties =>
      Object.fromEntries(Array.from(unit.matchAll(/^(\w+)=(.*)$/gm), ([, key, value]) => [key, value])),
    )
    .filter(({ Id }) => Id !== undefined)
}

/** The units that these properties list. systemctl quotes a name that has a backslash. */
export function unitsIn(unit: UnitProperties, properties: string[]): string[] {
  return properties.flatMap(key => unit[key]?.replaceAll('\\\\', '\\').match(/[^\s"]+/g) ?? [])
}

/** Debian's PostgreSQL clusters are `enabled-runtime`. A SysV script is `generated` whether or not a boot starts it. */
export function startsAtBoot({ UnitFileState: state = '', WantedBy }: UnitProperties): boolean {
  return ['enabled', 'enabled-runtime'].includes(state) || (state === 'generated' && Boolean(WantedBy))
}

/** It is not enabled, and neither a cluster manager nor another unit starts it. */
export function staysDownAtBoot(unit: UnitProperties): boolean {
  return unit.UnitFileState === 'disabled' && !isWanted(unit) && !isClusterResource(unit) && isLasting(unit)
}

/** False for a job, for a login's services, and for one that a timer, a socket or D-Bus starts on demand. */
export function isLasting(unit: UnitProperties): boolean {
  const isOnDemand =
    Boolean(unit.TriggeredBy) || unit.StopWhenUnneeded === 'yes' || (unit.Type === 'dbus' && !isWanted(unit))
  const isOfLogin = /^(?:user|sshd?|autovt|(?:\w+-)?getty)@|^console-getty\./.test(unit.Id ?? '')
  return !isOnDemand && !isOfLogin && unit.Type !== 'oneshot' && unit.Transient !== 'yes'
}

/** It cannot be enabled and no unit pulls it in, so a program starts it if needed, as an NFS mount does rpc-statd. */
export function isHelper(unit: UnitProperties): boolean {
  return unit.UnitFileState === 'static' && !isWanted(unit) && !isClusterResource(unit)
}

/** Pacemaker and DRBD Reactor add a drop-in to the units that they start. Pacemaker removes it at the stop. */
export function isClusterResource({ DropInPaths = '' }: UnitProperties): boolean {
  return /\/(?:50-pacemaker|reactor)\.conf\b/.test(DropInPaths)
}

function isWanted({ WantedBy, RequiredBy }: UnitProperties): boolean {
  return Boolean(WantedBy || RequiredBy)
}
