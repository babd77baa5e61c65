// An administrator's actions in the web UI: opening a page, selecting rows, pressing a button and changing a setting.
import type { PageReader } from '../../../access/browser/page-reader.ts'
import type { Seen } from '../../../access/browser/page-query.ts'
import { NoPage } from '../../../access/browser/tab.ts'
import { Unreadable } from '../../../unreadable.ts'
import { isSame } from '../facts/sections.ts'
import type { ZstackGui } from './gui.ts'
import { hostsPage, open, type MenuPlace } from './menu.ts'
import { anyOf, type ZstackWording } from '../labels.ts'

/** Selects the hosts by their addresses, and enables them or puts them into maintenance mode. */
export function changeHosts(
  gui: ZstackGui,
  addresses: string[],
  action: 'maintain' | 'enable',
  signal: AbortSignal,
): Promise<void> {
  return gui.visit(
    reader => actOn(reader, hostsPage(gui.wording), addresses, gui.wording, action, signal),
    signal,
    `the action ${action}`,
  )
}

export function startVm(gui: ZstackGui, name: string, signal: AbortSignal): Promise<void> {
  const { vmInstances, resourcePool } = gui.wording
  const vms = { entry: anyOf(vmInstances), below: anyOf(resourcePool) }
  return gui.visit(reader => actOn(reader, vms, [name], gui.wording, 'startVm', signal), signal, 'the action startVm')
}

/** Waits until the page of business VMs shows one of the names, and returns that name. */
export function vmShown(gui: ZstackGui, names: string[], signal: AbortSignal): Promise<string> {
  const { vmInstances, resourcePool } = gui.wording
  return gui.visit(
    async reader => {
      await open(reader, { entry: anyOf(vmInstances), below: anyOf(resourcePool) }, signal)
      return reader.until(
        `one of ${names.slice(0, 5).join(', ')}`,
        seen => names.find(name => seen.shows(name) && seen.tick(name)),
        signal,
      )
    },
    signal,
    'the page of business VMs',
  )
}

/** Reads the URL and status of the image server and of the primary storage. */
export async function storagesIn(gui: ZstackGui, signal: AbortSignal): Promise<{ url: string; ready: string }[]> {
  const { backupStorage, primaryStorage, hardware, urlColumn, statusColumn } = gui.wording
  const storages = [backupStorage, primaryStorage].map(entry => ({
    name: entry[0],
    entry: anyOf(entry),
    below: anyOf(hardware),
  }))
  const rows = (seen: Seen) =>
    seen.rows({ url: anyOf(urlColumn), ready: anyOf(statusColumn) })?.filter(({ url }) => url !== '')
  const found = []
  // One visit for each: both tables have the same columns, so the first could be mistaken for the second.
  for (const place of storages)
    found.push(
      await gui.visit(
        async reader => {
          await open(reader, place, signal)
          return reader.until(
            `a table of ${String(place.entry)}`,
            seen => (seen.shows(place.entry) && rows(seen)?.length ? rows(seen) : undefined),
            signal,
          )
        },
        signal,
        `the page ${place.name}`,
      ),
    )
  return found.flat()
}

/** Reads the HA switch on the page of global settings. */
export function haSwitchIn(gui: ZstackGui, signal: AbortSignal): Promise<string> {
  return gui.visit(
    async reader => {
      await open(reader, settingsPage(gui.wording), signal)
      return shownSwitch(reader, gui.wording, signal)
    },
    signal,
    'the page of global settings',
  )
}

/** Sets the HA switch, and returns the value that the page then shows. */
export function setHaSwitch(gui: ZstackGui, wanted: boolean, signal: AbortSignal): Promise<string> {
  const { edit, haSwitch, valueColumn, confirm } = gui.wording
  return gui.visit(
    async reader => {
      await open(reader, settingsPage(gui.wording), signal)
      const before = await shownSwitch(reader, gui.wording, signal)
      await reader.press(anyOf(edit), signal, { beside: anyOf(haSwitch) })
      // If the dialog has only one field, it may have no label.
      const field = await reader.until(
        'a field for the value',
        seen =>
          seen.field(anyOf(valueColumn))
            ? anyOf(valueColumn)
            : seen.phrases.filter(({ role }) => role === 'textbox').length === 1
              ? ''
              : undefined,
        signal,
      )
      await reader.fill(field, String(wanted), signal)
      await reader.press(anyOf(confirm), signal)
      let value: string | undefined
      const isChanged = (seen: Seen): boolean => ![undefined, before].includes((value = shownValue(seen, gui.wording)))
      const isSet = (seen: Seen): boolean => isChanged(seen) || isSame(value ?? '', String(wanted))
      await reader
        .until('the new value', seen => isSet(seen) || undefined, signal)
        .catch((error: unknown) => {
          throw isSame(value ?? '', String(!wanted)) ? new NoPage(`the HA switch stays ${value}`) : error
        })
      return value ?? ''
    },
    signal,
    'the form of the HA switch',
  )
}

/** Reads the HA switch, and opens the advanced settings if it is not among the basic ones. */
async function shownSwitch(reader: PageReader, wording: ZstackWording, signal: AbortSignal): Promise<string> {
  const { nameColumn, valueColumn, advancedSettings } = wording
  const other = anyOf(advancedSettings)
  const found = await reader.until<{ value?: string }>(
    'the global settings',
    seen => {
      const value = shownValue(seen, wording)
      const listed = seen.rows({ name: anyOf(nameColumn), value: anyOf(valueColumn) })?.length
      return value !== undefined
        ? { value }
        : listed && seen.phrases.some(({ text }) => other.test(text))
          ? {}
          : undefined
    },
    signal,
  )
  if (found.value !== undefined) return found.value
  await reader.press(other, signal)
  return reader.until('the HA switch', seen => shownValue(seen, wording), signal)
}

function settingsPage({ globalSettings, settings }: ZstackWording): MenuPlace {
  return { entry: anyOf(globalSettings), below: anyOf(settings) }
}

function shownValue(seen: Seen, { nameColumn, valueColumn, haSwitch }: ZstackWording): string | undefined {
  const rows = seen.rows({ name: anyOf(nameColumn), value: anyOf(valueColumn) })
  return rows?.find(({ name }) => anyOf(haSwitch).test(name))?.value
}

async function actOn(
  reader: PageReader,
  place: MenuPlace,
  rows: string[],
  wording: ZstackWording,
  action: 'maintain' | 'enable' | 'startVm',
  signal: AbortSignal,
): Promise<void> {
  await open(reader, place, signal)
  for (const row of rows) await reader.tick(row, signal)
  const [wanted, more] = [anyOf(wording[action]), anyOf(wording.moreActions)]
  const menu = await reader.until(
    `${String(wanted)} to press`,
    seen => (seen.button(wanted) ? wanted : seen.button(more) ? more : undefined),
    signal,
  )
  if (menu === more) await reader.press(more, signal)
  const before = buttonsIn(await reader.look(signal))
  await reader.press(wanted, signal)
  // Some pages ask for confirmation.
  const [yes, seen] = [anyOf(wording.confirm), await reader.look(signal)]
  if (seen.button(yes)) return reader.press(yes, signal)
  const answers = buttonsIn(seen).filter(text => !before.includes(text))
  if (answers.length > 1)
    throw new Unreadable(`the web UI asks a question, with ${answers.join(' and ')}. Set \`labels.confirm\``)
}

function buttonsIn({ phrases }: Seen): string[] {
  return phrases.flatMap(({ role, text }) => (role === 'button' && text !== '' ? text : []))
}
