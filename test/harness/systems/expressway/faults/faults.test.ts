// The faults that use a peer's console meet the fault contract.
import type { Access, Shell } from '../../../../../harness/access.ts'
import { mapAddress, mapAddressKind } from '../../../../../harness/systems/expressway/faults/map-address.ts'
import { setting, settingKind } from '../../../../../harness/systems/expressway/faults/setting.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'

const node = 'primary-node'

/** A node whose console has these settings and accepts commands that change them. */
function peer(settings: Map<string, string>, change: (command: string, values: string[]) => void): Access {
  const shell: Shell = {
    async run(command: string) {
      const values = [...command.matchAll(/"([^"]*)"/g)].map(([, value = '']) => value)
      if (values.length > 0) change(command, values)
      const shown = Array.from(settings, ([path, value]) => `*c xConfiguration ${path}: "${value}"\n`).join('')
      return { code: null, stdout: `\n${values.length > 0 ? '' : `${shown}*c/end\n`}\nOK\n`, stderr: '', tookMs: 1 }
    },
    stream: () => Promise.reject(new Error('no streams')),
  }
  return Object.assign(new MemoryCluster(), { console: () => shell })
}

const modes = new Map([
  ['H323 Mode', 'On'],
  ['SIP Mode', 'On'],
])
faultContract({
  title: 'H.323 off',
  kind: settingKind,
  open: async () => ({
    access: peer(modes, (_, [value = '']) => modes.set('H323 Mode', value)),
    fault: setting(node, 'H323 Mode', 'Off'),
    inForce: async () => modes.get('H323 Mode') === 'Off',
  }),
})

const mappings = new Map([['Cluster AddressMapping Mode', 'On']])
const name = 'Cluster AddressMapping 1 Fqdn'
faultContract({
  title: 'another address for a name',
  kind: mapAddressKind,
  open: async () => ({
    access: peer(mappings, (command, [fqdn = '']) =>
      command.includes(' Add ') ? mappings.set(name, fqdn) : mappings.delete(name),
    ),
    fault: mapAddress(node, { fqdn: 'expe02.apolo.local', address: '10.15.13.21' }),
    inForce: async () => mappings.has(name),
  }),
})
