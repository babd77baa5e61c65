// What a model node answers to Haywire's own scripts. Each is recognized by a text that only it contains.
import { showServices } from '../../../harness/host/systemd-units.ts'
import { action, printed, runCommandIn, untilInstalled, type Call, type Exit } from './commands.ts'
import { addressesOf } from './target.ts'
import { surveyOf } from '../../harness/faults/machine-facts.ts'

const shutdownMs = 2000

const scripts = Object.entries<(call: Call) => Exit>({
  'echo "boot $id': call => printed(`boot ${bootIdOf(call)} 0 ${uptimeOf(call)}\n`),
  '/proc/uptime && echo $up': call => ({ ...printed(uptimeOf(call)), code: runsRecorder(call) ? 0 : 1 }),
  'flight-recorder.py': startRecorder,
  "cat '/var/lib/haywire-flight-": () => printed(''),
  "rm -rf '/var/lib/haywire-flight-": action(({ world, node }) => world.recorders.delete(node)),
  'logs.py': () =>
    printed(JSON.stringify({ wallMs: Date.now(), ns: String(process.hrtime.bigint()), startedNs: '0', logs: [] })),
  '| tail -n 2000 |': () => printed(''),
  'echo == memory': () => printed('== room\n1024 /\n== memory\nVmRSS: 102400 kB\n== files\n0\n'),
  'section ours': nodeState,
  'date +%s%N': () => printed(`${Date.now()}000000`),
  '== host name': ({ node }) => printed(`== host name\n${node}\n`),
  'echo "ssh $SSH_CONNECTION"': network,
  'systemctl poweroff': action(shutDown),
  'first-root': call => printed(surveyOf({ boot: bootIdOf(call) })),
  '}\nreboot': action(reboot),
  'echo shutdown in journal': () => printed(''),
  'systemctl show -p Id -p ActiveState': ({ world, node }) =>
    printed(world.cluster.runsService(node) ? 'Id=db.service\nActiveState=active\nControlGroup=/db\n' : ''),
  'echo "self $$"': () => printed(''),
  [showServices]: () => printed(''),
  'haywire-upgrade[-]': untilInstalled,
  '/proc/net/tcp': () => printed('0'),
  'cat /proc/net/fib_trie': localAddresses,
})

export function runOnNode(script: string, call: Call): Exit {
  return scripts.find(([text]) => script.includes(text))?.[1](call) ?? runCommandIn(script, call)
}

function bootIdOf({ world, node }: Call): string {
  return String(world.cluster.boot(node).count).padStart(36, '0')
}

function uptimeOf({ world, node }: Call): string {
  return ((world.clock.now() - world.cluster.boot(node).at) / 1000).toFixed(2)
}

function runsRecorder({ world, node }: Call): boolean {
  return world.recorders.get(node) === world.cluster.boot(node).count
}

function startRecorder(call: Call): Exit {
  const { world, node } = call
  world.recorders.set(node, world.cluster.boot(node).count)
  return printed(JSON.stringify({ pid: 100, startTime: String(Date.now()), boot: bootIdOf(call) }))
}

function nodeState({ world, node }: Call): Exit {
  const ours = world.recorders.has(node) ? '/var/lib/haywire-flight-run\n' : ''
  const empty = ['nft', 'addresses', 'routes', 'links', 'units', 'services', 'files', 'stopped']
  return printed(`== ours\n${ours}== room\n1024 /\nok\n${empty.map(name => `== ${name}\nok\n`).join('')}`)
}

/** Haywire connects through a plain card, and the nodes talk to each other over a bond. */
function network({ node }: Call): Exit {
  const addresses = addressesOf(node)
  return printed(String.raw`ssh 192.0.2.100 50000 ${addresses.public} 22
2: eth0    inet ${addresses.public}/24 scope global eth0
3: bond0    inet ${addresses.sync}/24 scope global bond0
route 192.0.2.100 dev eth0
link 2: eth0: <UP> \ link/ether 02:00:00:00:00:01
link 3: bond0: <UP> \ link/ether 02:00:00:00:00:02 \ bond mode active-backup
`)
}

function localAddresses({ world, node }: Call): Exit {
  const addresses = ['127.0.0.1', addressesOf(node).public, ...(world.cluster.hasVip(node) ? ['192.0.2.50'] : [])]
  return printed(addresses.map(address => `  |-- ${address}\n     /32 host LOCAL\n`).join(''))
}

function shutDown({ world: { cluster }, node }: Call): void {
  cluster.impose(node, 'stopped')
  setTimeout(() => {
    cluster.impose(node, 'off')
    cluster.lift(node, 'stopped')
  }, shutdownMs)
}

/** Like much real software, the service does not hand its role over when its machine reboots. */
function reboot({ world: { cluster }, node }: Call): void {
  setTimeout(() => {
    cluster.impose(node, 'off')
    setTimeout(() => cluster.lift(node, 'off'), shutdownMs)
  }, shutdownMs)
}
