// The faults on the management VM and on the cluster's configuration meet the fault contract.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { AccessError, type Access, type CommandOptions, type Shell } from '../../../../../harness/access.ts'
import { importConfig, importConfigKind } from '../../../../../harness/systems/zstack/faults/import-config.ts'
import { haltVm, haltVmKind } from '../../../../../harness/systems/zstack/faults/halt-vm.ts'
import { virshDestroy, virshDestroyKind } from '../../../../../harness/systems/zstack/faults/virsh-destroy.ts'
import { nodePassword, nodePasswordKind } from '../../../../../harness/systems/zstack/faults/node-password.ts'
import { spareBridge, spareBridgeKind } from '../../../../../harness/systems/zstack/faults/spare-bridge.ts'
import { vmPassword, vmPasswordKind } from '../../../../../harness/systems/zstack/faults/vm-password.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'

const node = 'primary-node'

/** A cluster with scripted responses from its console, nodes and VM. Undefined means no response. */
function cluster(
  where: 'console' | 'root' | 'machine',
  answer: (command: string, given: string) => string | undefined,
): Access {
  const shell: Shell = {
    async run(command: string, { stdin = '' }: CommandOptions = {}) {
      const stdout = answer(command, stdin)
      if (stdout === undefined) throw new AccessError('unreachable', 'it is off')
      return { code: 0, stdout, stderr: '', tookMs: 1 }
    },
    stream: () => Promise.reject(new Error('no streams')),
  }
  const access = new MemoryCluster()
  const ssh = { privateKey: 'env:KEY' }
  const nodes = access.target.nodes.map(each => ({ ...each, ssh, root: ssh }))
  return Object.assign(access, { [where]: () => shell, target: { ...access.target, nodes, managementVm: { ssh } } })
}

const old = { CPU: 4, DNS: ['10.0.0.1'] }
let kept: object = old
faultContract({
  title: 'by the console of any node',
  kind: importConfigKind,
  open: async () => ({
    access: cluster('console', (command, given) => {
      if (command.includes('zsha import-config')) kept = JSON.parse(given) as object
      return `>>>MN-VM Running On\n\n>>>Last MN-VM Start Record\n\n>>>ZStack HA Services Running On\n\n>>>Configuration\n${JSON.stringify(kept)}\n\n`
    }),
    fault: importConfig(node, { CPU: 8 }),
    inForce: async () => kept !== old && JSON.stringify(kept) !== JSON.stringify(old),
  }),
})

let boot = 1
faultContract({
  title: 'in a VM that is started again at once',
  kind: haltVmKind,
  open: async () => ({
    access: cluster('machine', command => {
      if (command === 'halt -p') boot += 1
      return `${boot}\n`
    }),
    fault: haltVm(node),
  }),
})

let run = 1
faultContract({
  title: 'on a node that starts it again at once',
  kind: virshDestroyKind,
  open: async () => ({
    access: cluster('root', command => {
      if (command.startsWith('virsh destroy')) run += 1
      return ` Id    Name                           State\n${'-'.repeat(52)}\n ${run}     ZStack Management Node VM      running\n`
    }),
    fault: virshDestroy(node),
  }),
})

test('a VM with a longer name is not the management VM, unless the target file says so', async () => {
  const access = cluster('root', () => ' 1     ZStack Management Node VM 2    running\n')
  const prepare = () => virshDestroyKind.prepare?.({}, node, { access, signal: new AbortController().signal } as never)
  await expect(prepare()).rejects.toThrow('does not show a running management VM "ZStack Management Node VM"')
  Object.assign(access, { target: { ...access.target, words: { vmDomain: 'ZStack Management Node VM 2' } } })
  expect(await prepare()).toEqual({ id: '1' })
})

// The commands run in a real shell, on a file of our own, with programs that change it.
const shadow = join(mkdtempSync(join(tmpdir(), 'haywire-shadow-')), 'shadow')
afterAll(() => rmSync(dirname(shadow), { recursive: true }))
const first = 'root:$6$first:17000:0:99999:7:::\nbin:*:17000::::::\n'
writeFileSync(shadow, first)
const programs = `change() { sed -i -E "s#^root:[^:]*:[^:]*#root:$1#" ${shadow}; }
passwd() { change "$(cat):20000"; }
chpasswd() { read -r pair && change "\${pair#root:}:20000"; }
chage() { change "$(sed -n 's/^root:\\([^:]*\\):.*/\\1/p' ${shadow}):$2"; }
`
const inShell = (command: string, given: string): string =>
  execFileSync('sh', ['-c', programs + command.replaceAll('/etc/shadow', shadow)], { input: given, encoding: 'utf8' })
const isAnother = async (): Promise<boolean> =>
  readFileSync(shadow, 'utf8') !== first || readdirSync(dirname(shadow)).length > 1
faultContract({
  title: 'in the VM, whose other accounts stay',
  kind: vmPasswordKind,
  open: async () => ({ access: cluster('machine', inShell), fault: vmPassword(node), inForce: isAnother }),
})
faultContract({
  title: 'on a node, whose other accounts stay',
  kind: nodePasswordKind,
  open: async () => ({ access: cluster('root', inShell), fault: nodePassword(node), inForce: isAnother }),
})

for (const linked of [true, false]) {
  let link = 'none'
  faultContract({
    title: linked ? 'with a link' : 'without a link',
    kind: spareBridgeKind,
    open: async () => ({
      access: cluster('root', command => {
        if (command.includes('ip link add')) link = command.includes(' down') ? 'no' : 'yes'
        if (command.includes('ip link delete')) link = 'none'
        return `${link}\n`
      }),
      fault: spareBridge(node, { linked }),
      inForce: async () => link !== 'none',
    }),
  })
}
