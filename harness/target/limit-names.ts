// Translates the id of a limit, as histories store it (`outageMs`), to the name that people read and write (`outage`).
import type { Unit } from '../units.ts'

/** Each limit that a target file can set: its id and its name. */
export const limitNames: ReadonlyMap<string, string> = new Map([
  ['outageMs', 'outage'],
  ['dataLossMs', 'dataLoss'],
  ['writeStallMs', 'writeStall'],
  ['readGapMs', 'readGap'],
  ['recoveryGapMs', 'recoveryGap'],
  ['plannedGapMs', 'maintenanceGap'],
  ['convergenceMs', 'convergence'],
  ['recoveryWatchMs', 'recoveryWatch'],
  ['giveUpMs', 'demotion'],
  ['letGoMs', 'demotionAfterFreeze'],
  ['stepDownMs', 'leaderOverlap'],
  ['takeOverMs', 'minTakeoverDelay'],
  ['toldMs', 'failureDetection'],
  ['viewsAgreeMs', 'statusLag'],
  ['consoleMs', 'consoleResponse'],
  ['startMs', 'apiStartup'],
  ['vmRestartMs', 'vmRestart'],
  ['copyMs', 'replicationLag'],
  ['repairMs', 'replicationRepair'],
  ['alarmsMs', 'alarmDelay'],
  ['silenceMs', 'gatekeeperTimeout'],
  ['endpointsMs', 'sipFailover'],
  ['hostLateMs', 'probeDelay'],
  ['hostCrowdedMs', 'cpuWait'],
  ['diskGrowthMb', 'diskGrowth'],
  ['loadPerSecond', 'minWriteRate'],
])

/** A limit that only a user's scenario has keeps its id. */
export function limitName(id: string): string {
  return limitNames.get(id) ?? id
}

/** The unit of a limit, which is the suffix of its id. */
export function limitUnit(id: string): Unit {
  return id.endsWith('PerSecond') ? '/s' : id.endsWith('Mb') ? 'MiB' : 'ms'
}
