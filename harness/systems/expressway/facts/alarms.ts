// The alarms of a peer, as its console, its XML API and its web UI list them.
import type { Seen } from '../../../access/browser/page-query.ts'
import { Unreadable } from '../../../unreadable.ts'
import type { Fact } from '../../contract/fact.ts'
import { readAlarms, saysNoAlarms } from '../access/page-contents.ts'
import type { ExpresswayWording } from '../labels.ts'
import { alarmIds, alarmsIn } from '../parse/alarm-list.ts'
import { hasBlocks, statusIn } from '../parse/answer.ts'
import { alarmsInXml } from '../parse/xml.ts'

const ids = { isList: true, of: alarmIds } as const

export const consoleAlarms: Fact<string[]> = {
  ...ids,
  name: 'alarms-by-console.ids',
  called: 'the IDs of the alarms in `xStatus Alarm`',
  example: `extract: '\\bID: "(.+)"'`,
  builtIn(answer) {
    if (hasBlocks(answer)) return alarmsIn(statusIn(answer, /alarm/i))
    if (answer.split('\n').some(saysNoAlarms) && !/\d{5}/.test(answer)) return []
    throw new Unreadable('it neither lists alarms nor says that there are none')
  },
}

export const xmlAlarms: Fact<string[]> = {
  ...ids,
  name: 'alarms-by-xml.ids',
  called: 'the IDs of the alarms in XML',
  example: 'xpath: //ID',
  builtIn: alarmsInXml,
}

export function pageAlarms(words: ExpresswayWording): Fact<string[], Seen> {
  return {
    ...ids,
    name: 'alarms-by-page.ids',
    called: 'the IDs of the alarms in Status > Alarms',
    example: String.raw`extract: '\s(\d{5})$'`,
    builtIn(seen) {
      const alarms = readAlarms(seen, words)
      if (alarms === undefined) throw new Unreadable('it neither lists alarms nor says that there are none')
      return alarms
    },
  }
}
