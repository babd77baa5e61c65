// Builds the cluster in a lab, waits until it serves, writes the target file of a user, and runs the user's command.
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { emulator, nodes, passwords, storageServer, subnets } from './cluster.ts'
import { faults } from './faults.ts'
import { rootPassword } from './ssh.ts'

const here = import.meta.dirname
const folder = process.env.LAB
const hasSubnets = process.argv[2] === '--subnets'
const words = process.argv.slice(hasSubnets ? 3 : 2)
const [option, fault] = words
const broken = option === '--broken' ? fault! : ''
const command = words.slice(broken ? 2 : 0)
if (!folder || command.length === 0 || (option === '--broken' && !(broken in faults))) {
  console.error(`usage: lab run start [--subnets] [--broken NAME] COMMAND…\n`)
  for (const [name, what] of Object.entries(faults)) console.error(`  ${name.padEnd(22)}${what}`)
  process.exit(2)
}

const run = (program: string, ...words: string[]) =>
  execFileSync(program, words, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] })
const lab = (...words: string[]) => run(`${here}/../lab`, ...words)

// All machines see this side's /dev: a folder of the lab's own there is their shared storage.
run('mount', '-t', 'tmpfs', 'shared', '/dev/shm')
mkdirSync('/dev/shm/mngt')
writeFileSync('/dev/shm/mngt/mnvm.img', '')
const ownSubnets = hasSubnets ? subnets : subnets.slice(0, 1)
lab('network', 'management', ...ownSubnets.map(subnet => `${subnet}.1/24`))
lab('network', 'storage', `${storageServer.host}/24`)
lab('network', 'data', '10.20.0.1/24')
for (const [i, node] of nodes.entries()) {
  lab(
    'machine',
    node.name,
    `${here}/boot`,
    'management',
    `${node.management}/24`,
    'storage',
    `${node.storage}/24`,
    'data',
    `10.20.0.${i + 3}/24`,
  )
  furnish(node.name, passwords.node)
}
lab('machine', 'mnvm', `${here}/boot`)
furnish('mnvm', passwords.vm)
const hypervisor = spawn(process.execPath, [`${here}/hypervisor.ts`], {
  detached: true,
  stdio: ['ignore', 'inherit', 'inherit'],
})
hypervisor.on('exit', code => console.error(`the hypervisor ended with ${code}`))
while (!existsSync('/dev/shm/zstack/hypervisor')) await sleep(50)
for (const node of nodes) lab('on', node.name)

const began = Date.now()
let address: string | undefined
while (!(address = await servedAt())) {
  if (Date.now() - began > 180_000) throw new Error(`the cluster does not serve after 180 s; see ${folder}/*/console`)
  await sleep(500)
}
writeFileSync(`${folder}/target.yaml`, targetFile(address))
console.error(
  `ZStack serves after ${Math.round((Date.now() - began) / 1000)} s; its target file is ${folder}/target.yaml`,
)

const secrets = { NODE_PASSWORD: passwords.node, VM_PASSWORD: passwords.vm, ADMIN_PASSWORD: passwords.admin }
const user = spawn(command[0]!, command.slice(1), { stdio: 'inherit', env: { ...process.env, ...secrets } })
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => user.kill(signal))
user.on('exit', (code, signal) => {
  hypervisor.removeAllListeners('exit').kill()
  process.exit(signal ? 1 : code!)
})

/** Makes the root file system of this host look like that of CentOS 7.4. */
function furnish(machine: string, password: string) {
  const disk = `${folder}/${machine}/disk`
  const files = {
    [rootPassword]: password,
    '/etc/broken': broken,
    ...(hasSubnets && { '/etc/subnets': '' }),
    '/etc/hostname': machine,
    '/etc/redhat-release': 'CentOS Linux release 7.4.1708 (Core) ',
    '/etc/os-release':
      'NAME="CentOS Linux"\nVERSION="7 (Core)"\nID="centos"\nID_LIKE="rhel fedora"\nVERSION_ID="7"\nPRETTY_NAME="CentOS Linux 7 (Core)"',
    '/etc/hosts': ['127.0.0.1 localhost', ...nodes.map(node => `${node.storage} ${node.name}`)].join('\n'),
    '/etc/inputrc': 'set enable-bracketed-paste off',
    '/root/.bashrc': "alias cp='cp -i'\nPS1='[\\u@\\h \\W]\\$ '",
    '/root/.bash_profile': '. ~/.bashrc',
  }
  for (const name of ['/etc/ssh', '/root', '/usr/bin', dirname(emulator)])
    mkdirSync(`${disk}${name}`, { recursive: true })
  for (const [name, text] of Object.entries(files)) writeFileSync(`${disk}${name}`, `${text}\n`)
  symlinkSync('/usr/share/zoneinfo/Asia/Shanghai', `${disk}/etc/localtime`)
  symlinkSync('/bin/sleep', `${disk}${emulator}`)
  for (const type of ['ed25519', 'ecdsa'])
    run('ssh-keygen', '-q', '-t', type, '-N', '', '-C', '', '-f', `${disk}/etc/ssh/ssh_host_${type}_key`)
  const absent = readdirSync('/usr/bin').filter(name => /^(python[23]?(\.\d+)?|node|docker|apt-get|dpkg)$/.test(name))
  lab('lacks', machine, ...absent.map(name => `/usr/bin/${name}`), '/usr/sbin/nft', '/root/.pyenv/shims')
  const python = python2()
  if (python)
    for (const name of ['python', 'python2', 'python2.7']) {
      if (absent.includes(name)) run('rm', `${disk}/usr/bin/${name}`)
      symlinkSync(python, `${disk}/usr/bin/${name}`)
    }
}

/** A real Python 2.7 of this host, be it the system's own or one of pyenv. Without one, the machines have no Python. */
function python2(): string | undefined {
  const pyenv = `${homedir()}/.pyenv/versions`
  const versions = existsSync(pyenv) ? readdirSync(pyenv).filter(version => version.startsWith('2.7')) : []
  return ['/usr/bin/python2.7', ...versions.map(version => `${pyenv}/${version}/bin/python2.7`)].find(existsSync)
}

async function servedAt() {
  for (const address of ownSubnets.map(subnet => `${subnet}.10`)) {
    const asked = fetch(`http://${address}:5000/health`, { signal: AbortSignal.timeout(1000) })
    if ((await asked.then(answer => answer.text()).catch(() => '')).includes('UP')) return address
  }
  return undefined
}

/** The file that a user would write with docs/clusters/your-cluster.md at hand. */
function targetFile(address: string) {
  const login = (host: string, machine: string, secret: string) => {
    const key = readFileSync(`${folder}/${machine}/disk/etc/ssh/ssh_host_ed25519_key.pub`, 'utf8').trim()
    return `{ host: ${host}, user: root, hostKey: ${key}, password: env:${secret} }`
  }
  const tool = resolve(here, '../lab')
  return `name: zstack-lab
system: zstack
simulator: true
nodes:
${nodes
  .map(
    node => `  - name: ${node.name}
    addresses: { management: ${node.management}, storage: ${node.storage} }
    ssh: &${node.name} ${login(node.management, node.name, 'NODE_PASSWORD')}
    root: *${node.name}`,
  )
  .join('\n')}
managementVm:
  address: ${address}
  ui: "http://${address}:5000"
  api: "http://${address}:8080"
  password: env:ADMIN_PASSWORD${hasSubnets ? '\n  addressPerNode: true' : ''}
  ssh: ${login(address, 'mnvm', 'VM_PASSWORD')}
businessVms: [erp-db, reports]
suite: { file: /root/ZStack-Enterprise-HA-Suite-3.0.0.bin, password: env:NODE_PASSWORD }
power: { driver: commands, status: ${tool} status $HAYWIRE_NODE, on: ${tool} on $HAYWIRE_NODE, off: ${tool} off $HAYWIRE_NODE }
network:
  driver: commands
  status: ${tool} port $HAYWIRE_NODE $HAYWIRE_NETWORK
  disconnect: ${tool} cut $HAYWIRE_NODE $HAYWIRE_NETWORK
  reconnect: ${tool} mend $HAYWIRE_NODE $HAYWIRE_NETWORK
workload: { prefix: hw, perSecond: 2, cleanUp: remove }
limits: { failureDetection: 60s, cpuWait: 150ms }    # a lost host is seen after 10 to 25 s; all of it runs on this host
`
}
