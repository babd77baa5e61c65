// The values of an Expressway cluster that scenarios judge, each of which a target file can replace.
import type { FactName } from '../../contract/fact.ts'
import { wordingFor } from '../labels.ts'
import { consoleAlarms, pageAlarms, xmlAlarms } from './alarms.ts'
import { clusterSettings, xmlPrimary } from './cluster-settings.ts'
import { capacity, softwareVersion } from './machine.ts'
import { consolePeers, pagePeers } from './peer-states.ts'

const words = wordingFor({})

export const facts: FactName[] = [
  ...Object.values(consolePeers(words)),
  ...Object.values(pagePeers(words)),
  consoleAlarms,
  pageAlarms(words),
  xmlAlarms,
  ...Object.values(clusterSettings),
  xmlPrimary,
  softwareVersion,
  ...Object.values(capacity),
]
