// Finds the alarms that are in force in a list of the console, the XML API or the web UI.
import { Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { clusterAlarms } from '../peers.ts'
import { blocksIn, isBlank, plain, unknownWord, valuesCalled, wordIn } from './wording.ts'
import type { XStatus } from './xstatus.ts'

/** `Warnings` names an alarm by its UUID. Cisco document 217230 shows these three beside their ids. */
const idByUuid = new Map([
  ['3bca6888-f622-11df-93be-07cc953d7b99', '20004'],
  ['0f96695e-d954-4f6f-85c1-2ef1eae6f764', '20006'],
  ['e2b8e3d1-b731-4d7d-b606-4682a8f0c2e6', '20007'],
])

/**
 * From the Administrator Guide, Status > Alarms, and a published /status.xml of X8.11. An acknowledged alarm still has
 * its cause.
 */
export const alarmStates = ['Raised', 'New', 'Unacknowledged', 'Acknowledged', 'Lowered']

/** The ids of the alarms that are not lowered. Throws `Unreadable` unless each has an id, or the list is empty. */
export function alarmsIn(status: XStatus): string[] {
  const blocks = blocksIn(status)
  const alarms = blocks.flatMap(([name, block]) => idOf(name, block).map(id => ({ id, block })))
  const hasId = (name: string, block: XStatus): boolean =>
    [[name, block] as const, ...blocksIn(block)].some(inside => idOf(...inside).length > 0)
  const parts = new Set(alarms.flatMap(({ block }) => blocksIn(block).map(([, part]) => part)))
  const nameless = blocks.find(
    ([name, block]) =>
      !isBlank(block) && !hasId(name, block) && (alarms.length === 0 || (/\d$/.test(name) && !parts.has(block))),
  )
  if (nameless) throw new Unreadable(`expected an ID for each alarm; got only ${Object.keys(nameless[1]).join(', ')}`)
  if (blocks.length === 0) throw new Unreadable('it has no list of alarms')
  return alarmIds(alarms.flatMap(({ id, block }) => (isLowered(id, block) ? [] : id)))
}

/** Sorted, and each once. Throws `Unreadable` unless each text is an id or a known UUID. */
export function alarmIds(texts: string[]): string[] {
  return [...new Set(texts.map(alarmId))].sort()
}

function alarmId(text: string): string {
  const id = idByUuid.get(text.toLowerCase()) ?? /^(?:\p{L}+ )?\W*(\d{5})\W*$/u.exec(text)?.[1]
  if (id === undefined)
    throw new Unreadable(`it lists the alarm ${quoted(text)}; give its five-digit ID as a key of \`means\``)
  return id
}

function idOf(name: string, block: XStatus): string[] {
  const own = valuesCalled(block, ['ID', 'Alarm ID'])
  return own.length > 0 ? own.slice(0, 1) : (/^(?:alarm )?(\d{5})$/i.exec(name)?.slice(1) ?? [])
}

function isLowered(text: string, block: XStatus): boolean {
  const shown = Object.values(block).flatMap(value => (typeof value === 'string' && wordIn(value, alarmStates)) || [])
  const lowered = shown.filter(state => state === 'Lowered')
  if (lowered.length > 0 && lowered.length < shown.length)
    throw new Unreadable(`alarm ${text} is both ${shown.join(' and ')}`)
  const [other] = valuesCalled(block, ['State', 'Status']).filter(state => plain(state) !== '')
  if (shown.length === 0 && other !== undefined && isJudged(alarmId(text))) throw unknownWord(other, alarmStates)
  return lowered.length > 0
}

/** Scenarios expect cluster alarms and software alarms. The state of any other does not decide a verdict. */
function isJudged(id: string): boolean {
  return clusterAlarms([id]).length > 0 || id.startsWith('15')
}
