// One Expressway: boots from its own disk, joins its peers, and serves the console, the pages, the APIs and endpoints.
import { copyFileSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { openAlarms } from './alarms.ts'
import { joinCluster } from './cluster.ts'
import { serveConsole } from './console.ts'
import { factory, openDatabase } from './database.ts'
import { defaults, timings } from './facts.ts'
import { openLog } from './log.ts'
import type { Installation, Machine } from './machine.ts'
import { protect } from './protection.ts'
import { askAlternates } from './ras.ts'
import { serveSip } from './sip.ts'
import { serveWeb } from './web.ts'

const pause = (ms: number): Promise<void> => new Promise(resolve => setTimeout(resolve, ms))
const restarted = '/run/restarted' // is gone after a loss of power
const resetAtStart = '/var/expressway/reset'

const installation = JSON.parse(readFileSync('/etc/expressway/installation.json', 'utf8')) as Installation
process.env.TZ = installation.settings['TimeZone Name'] ?? defaults['TimeZone Name']
const has: Machine['has'] = defect => installation.defects.includes(defect)
const startedAt = Date.now()
const startMs = existsSync(restarted) ? timings.restartMs : timings.rebootMs
rmSync(restarted, { force: true })
await pause(startMs - timings.consoleBeforeWebMs)

const log = openLog(installation.name)
const installed = factory()
Object.assign(installed.settings, installation.settings)
installed.lists.denyList.push(...installation.denyList)
installed.lists.domains.push({ Name: installation.sipDomain })
const database = openDatabase({ log, installed, losesWrites: has('acknowledged-lost') })
if (existsSync(resetAtStart)) resetToFactory()

database.set('SystemUnit Maintenance Mode', 'Off', { process: 'management', user: 'system' }) // a restart ends it

const machine = {
  installation,
  has,
  startedAt,
  log,
  database,
  alarms: openAlarms(log),
  protection: protect(log),
  stop,
} as Machine
machine.sip = serveSip(machine)
machine.cluster = joinCluster(machine)
machine.alternates = askAlternates(machine)
log.event('management', [
  ['Event', 'System Start'],
  ['Detail', 'Expressway is starting'],
])
serveConsole(machine)
await pause(timings.consoleBeforeWebMs)
machine.sip.start()
serveWeb(machine)

// The machine's first process starts this program again, unless it was told to shut down.
function stop(how: 'Restart' | 'Reboot' | 'Shutdown', author: { user: string; process: string }): void {
  const event = { Restart: 'Restart Requested', Reboot: 'Reboot Requested', Shutdown: 'Shutdown Requested' }[how]
  log.event(author.process, [
    ['Event', event],
    ['User', author.user],
  ])
  if (how === 'Restart') writeFileSync(restarted, '')
  if (machine.cluster.isFactoryResetPending()) writeFileSync(resetAtStart, '')
  setTimeout(() => process.exit(how === 'Shutdown' ? 9 : 0), 700)
}

// Kept are the address of LAN 1, accounts, SSH keys and option keys. The certificate is a new one of the machine's own,
// and the only one that it trusts.
function resetToFactory(): void {
  const kept = ['IP DNS Hostname', 'IP DNS Domain Name']
  const next = factory()
  for (const path of kept) next.settings[path] = database.get(path)
  next.settings['SystemUnit Name'] = ''
  database.reset(next)
  for (const ending of ['pem', 'key'])
    copyFileSync(`/etc/expressway/factory.${ending}`, `/etc/expressway/server.${ending}`)
  copyFileSync('/etc/expressway/server.pem', '/etc/expressway/ca.pem')
  rmSync(resetAtStart)
}
