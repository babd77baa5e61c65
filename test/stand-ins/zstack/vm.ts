// The management VM: boots, takes its address from the HA suite's configuration, starts the management server, then the UI.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { Cloud } from './cloud.ts'
import type { Configuration } from './cluster.ts'
import { install, powerCommands } from './console.ts'
import { Database } from './database.ts'
import { localTime, logger } from './log.ts'
import { comeFirst } from './priority.ts'
import { serveRest } from './rest.ts'
import { managementNode, seed } from './seed.ts'
import { Sessions } from './sessions.ts'
import { serveSsh } from './ssh.ts'
import { serveUi } from './ui.ts'
import { zstackCtl } from './zstack-ctl.ts'

// Where the product takes minutes. Tomcat's port is open some 40 s before the application answers.
const untilTomcatMs = 2000
const untilApplicationMs = 7000
const untilReadyMs = 2000
const untilUiMs = 2000
/** managementServer.xml: `node.heartbeatInterval` */
const heartbeatMs = 5000

comeFirst()
const { Network: cards, DNS: nameServers } = JSON.parse(readFileSync('/etc/zin.json', 'utf8')) as Configuration
const broken = readFileSync('/etc/broken', 'utf8').trim()
const ip = (words: string) => execFileSync('ip', words.split(' '), { stdio: 'inherit' })
while (!existsSync('/sys/class/net/eth0')) await sleep(50)
const card = cards.find(card => card.IsMgmt)!
ip(`address replace ${card.Ipaddr}/24 dev eth0`)
ip('link set eth0 up')
ip('route replace default dev eth0')

execFileSync('hostname', ['managementnode'])
writeFileSync('/etc/resolv.conf', nameServers.map(address => `nameserver ${address}\n`).join(''))

const secureLog = logger('/var/log/secure', (program, text) => `${localTime()} managementnode ${program}: ${text}`)
serveSsh(secureLog)
const state = { ready: false, ui: false }
const database = new Database('/var/lib/mysql/zstack/rows', { lazy: broken === 'lost-writes' })
install({
  '/usr/bin/zstack-ctl': zstackCtl(state),
  ...powerCommands(async () => database.close()),
})

await sleep(untilTomcatMs)
const log = logger('/usr/local/zstack/apache-tomcat/logs/management-server.log', (level, text) => {
  return `${localTime()},${String(Date.now() % 1000).padStart(3, '0')} ${level} [ManagementServer] (main) ${text}`
})
if (database.rows('accounts').length === 0) seed(database)
// Each start joins anew: ManagementNodeInventory.java.
const joinDate = Date.now()
const beat = () =>
  database.save('management-nodes', { uuid: managementNode, hostName: card.Ipaddr, joinDate, heartBeat: Date.now() })
beat()
setInterval(beat, heartbeatMs)
const cloud = new Cloud(database, log)
const application = Promise.withResolvers<void>()
serveRest({
  database,
  cloud,
  log,
  sessions: new Sessions(database),
  application: application.promise,
  ready: () => state.ready,
})
await sleep(untilApplicationMs)
application.resolve()
await sleep(untilReadyMs)
state.ready = true
log('INFO', 'Management node is ready')
void cloud.start()
await sleep(untilUiMs)
serveUi({ broken })
state.ui = true
