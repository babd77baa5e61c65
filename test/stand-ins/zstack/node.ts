// One node of the cluster: networks, SSH, Consul, the HA suite's daemon, and the agent that runs business VMs.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'
import { configuration, nodes, perNode } from './cluster.ts'
import { installCommands, runningMark } from './commands.ts'
import { Consul } from './consul.ts'
import { checkNode } from './install.ts'
import { Agent } from './kvmagent.ts'
import { localTime, logger } from './log.ts'
import { comeFirst } from './priority.ts'
import { serve } from './rpc.ts'
import { serveSsh } from './ssh.ts'
import { Zsha } from './zsha.ts'

comeFirst()
const me = nodes.find(node => node.name === hostname())!
const broken = existsSync('/etc/broken') ? readFileSync('/etc/broken', 'utf8').trim() : ''
const ip = (words: string) => execFileSync('ip', words.split(' '), { stdio: 'inherit' })

// The networks as chapter 1.2 of the manual sets them up: bonds, and bridges on two of them. The VMs' network has none.
bond('storage', 0, me.storage)
bond('management', 1, me.management)
bond('data', 2)
const hasSubnets = existsSync('/etc/subnets')
if (hasSubnets) ip('route replace 172.20.0.0/16 dev br_bond1')

const go = (level: string, text: string) => `${localTime().replaceAll('-', '/')} [${level}] ${text}`
const zshaLog = logger('/var/log/z/z.log', go)
const consulLog = logger('/var/log/z/consul.log', go)
const secureLog = logger('/var/log/secure', (program, text) => `${localTime()} ${me.name} ${program}: ${text}`)
serveSsh(secureLog)

const consul = new Consul({
  me: me.storage,
  peers: nodes.map(node => node.storage),
  folder: '/var/lib/consul',
  forgetful: broken === 'minority-serves',
  log: consulLog,
})
const zsha = new Zsha({ me, consul, log: zshaLog, broken })
const agent = new Agent()
await agent.start(me.management)
const services = { consul, zsha, agent }
installCommands({ me, broken, ...services })
await serve(
  { host: me.storage, port: 7789 },
  {
    vm: () => zsha.vm !== undefined,
    running: () => zsha.running,
    stop: () => zsha.stop({ forGood: true }),
    check: checkNode,
    pause: () => {
      zsha.pause()
      consul.stop()
    },
    start: async () => {
      await consul.start()
      zsha.start()
    },
    migrate: (to: string) => zsha.migrate(to),
    migrated: () => Math.min(99, zsha.migrated),
    adopt: (from: string) => zsha.adopt(from),
  },
)

// A machine that was shut down has removed this file.
const lostPower = existsSync(runningMark)
writeFileSync(runningMark, '')
if (!(lostPower && broken === 'no-return')) {
  await consul.start()
  zsha.boot()
}
void firstConfiguration()

function bond(network: string, number: number, address?: string) {
  const name = `bond${number}`
  // After a reboot the cards are as they were, but for their links.
  if (existsSync(`/sys/class/net/${network}`)) {
    ip(`link set ${network} down`)
    ip(`link set ${network} name ${name} address 0c:c4:7a:00:0${number}:0${nodes.indexOf(me) + 1}`)
    ip(`address flush dev ${name}`)
    if (address) {
      ip(`link add br_${name} type bridge`)
      ip(`link set ${name} master br_${name}`)
      ip(`address add ${address}/24 dev br_${name}`)
    }
  }
  if (address) ip(`link set br_${name} up`)
  ip(`link set ${name} up`)
}

/** The installer puts the configuration into Consul. */
async function firstConfiguration() {
  const own = hasSubnets ? { Ipaddr: perNode('10'), Gateway: perNode('1') } : {}
  const first = { ...configuration, Network: configuration.Network.map(card => ({ ...card, ...own })) }
  for (;;)
    try {
      if (!(await consul.get('z/config'))) await consul.set('z/config', JSON.stringify(first, null, 2))
      return
    } catch {
      await new Promise(resolve => setTimeout(resolve, 1000))
    }
}
