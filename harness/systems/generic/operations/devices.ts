// The `devices` of a target file: machines that run commands and can be faulted, but are no members of the cluster.
import type { Access } from '../../../access.ts'
import { switchedFor, powerSchema } from '../../../access/power/index.ts'
import { inspectPower } from '../../../faults/node/power-off.ts'
import { requireAnswer, shellOn } from '../../../own-commands.ts'
import { name, oneOrMore } from '../../../target/keys/fields.ts'
import { nodes } from '../../../target/schema/common.ts'
import {
  hasConsole,
  hasShell,
  machinesOf,
  powerOf,
  shellPrompt,
  type Device,
  type Target,
} from '../../../target/target.ts'
import { withImpliedAccess } from '../appliances/implied-access.ts'
import { loginKeys } from '../appliances/keys.ts'
import type { Feature } from '../feature.ts'

const schema = nodes({
  count: { min: 0, max: 99, else: 'a target has at most 99 devices' },
  prompt: shellPrompt,
  byName: true,
  own: {
    name: name.describe('The name by which faults and steps refer to it.'),
    ...loginKeys,
    power: powerSchema.optional().describe("Its own power driver, with the keys of the target's `power`."),
    neededBy: oneOrMore(name).optional().describe('The nodes that cannot work without it. Default: none.'),
  },
}).transform(all => all.map(withAddress).map(withImpliedAccess))

export const devices: Feature = {
  keys: { devices: schema.optional().describe('Switches, storage and servers that are no members of the cluster.') },
  validate(target, wrong) {
    for (const [index, device] of (target.devices ?? []).entries())
      for (const [key, message] of mistakesIn(device, target)) wrong(['devices', index, key], message)
  },
  trials: target =>
    (target.devices ?? []).map(device => ({
      key: `devices.${device.name}`,
      see: (access, signal) => tryDevice(device, access, signal),
    })),
}

function withAddress({ discoverAddress, ...device }: Device): Device {
  const { ssh } = device
  return discoverAddress && ssh ? { ...device, addresses: { public: ssh.openSsh?.hostName ?? ssh.host } } : device
}

function* mistakesIn(device: Device, target: Target): Generator<[key: string, message: string]> {
  const members = target.nodes.map(node => node.name)
  if ([...members, 'primary', 'standby', 'standbys', 'all', 'peer'].includes(device.name))
    yield ['name', 'is the name of a node or a role; choose another']
  if (device.neededBy?.some(node => !members.includes(node)))
    yield ['neededBy', `must list nodes: ${members.join(', ')}`]
  if (!device.ssh && (hasConsole(device) || device.unwrapped)) yield ['ssh', 'must be a host as you give it to `ssh`']
  if (!device.power) return
  const switched = (machine: string): string[] => {
    const power = powerOf(target, machine)
    if (!power) return []
    return switchedFor(power, machine).map(found => JSON.stringify([power.driver, power.agent, power.options, found]))
  }
  const own = switched(device.name)
  const other = machinesOf(target).find(
    machine => machine !== device && switched(machine.name).some(found => own.includes(found)),
  )
  if (own.length === 0) yield ['power', `has no entry for ${device.name}`]
  else if (other) yield ['power', `would switch ${other.name}`]
}

async function tryDevice(device: Device, access: Access, signal: AbortSignal): Promise<string> {
  if (hasShell(device)) await shellOn(access, device.name).run(':', { signal })
  else if (device.ssh) await requireAnswer(access, device.name, signal)
  const login = (device.ssh ?? device.root) ? 'its login works' : 'it has no login'
  return device.power ? `${login}; its power ${await inspectPower(device.name, access, signal)}` : login
}
