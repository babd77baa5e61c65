// What an operator types on a node: zsha, consul, virsh, systemctl, and shutdown.
import { rmSync } from 'node:fs'
import { configuration, managementVm, operator } from './cluster.ts'
import { install, powerCommands, reworded, type Program } from './console.ts'
import type { Machine } from './machine.ts'
import { memberTable } from './member-table.ts'
import { zshaCommand } from './zsha-command.ts'

export const runningMark = '/var/lib/running'

export function installCommands(machine: Machine) {
  const zsha = reworded(zshaCommand(machine))
  const power = powerCommands(async () => {
    await machine.zsha.stop()
    machine.consul.stop()
    rmSync(runningMark, { force: true })
  })
  install({
    '/usr/local/bin/zsha': zsha,
    '/root/ZStack-Enterprise-HA-Suite-3.0.0.bin': zsha,
    '/usr/local/bin/consul': consulCommand(machine),
    '/usr/bin/virsh': virsh(machine),
    '/usr/bin/systemctl': systemctl(machine, power),
    '/usr/bin/rpm': rpm(machine),
    '/usr/bin/chronyc': chronyc(machine),
    ...power,
  })
}

/** Only `rpm -q NAME…`. */
function rpm({ me, broken }: Machine): Program {
  const versions: Record<string, string> = { libvirt: '3.9.0-14.el7', 'qemu-kvm-ev': '2.9.0-16.el7_4.14.1' }
  if (broken !== 'package-missing' || me.name !== 'nfs-3') versions['qemu-img-ev'] = '2.9.0-16.el7_4.14.1'
  return ([, ...names], terminal) => {
    for (const name of names)
      terminal.out(name in versions ? `${name}-${versions[name]}.x86_64\n` : `package ${name} is not installed\n`)
    return names.filter(name => !(name in versions)).length
  }
}

/** Only `chronyc -n sources`. */
function chronyc({ me, broken }: Machine): Program {
  const [server] = configuration.ChronyServers
  const source = server === me.storage && broken !== 'own-time-source' ? operator : server!
  return (_, terminal) => {
    terminal.out(
      '210 Number of sources = 1\nMS Name/IP address         Stratum Poll Reach LastRx Last sample\n' +
        `${'='.repeat(79)}\n^* ${source.padEnd(29)} 3   6   377    21    +12us[  +15us] +/-   11ms\n`,
    )
    return 0
  }
}

function consulCommand({ consul }: Machine): Program {
  return async (words, terminal) => {
    if (!consul.running) {
      terminal.err('Error connecting to Consul agent: dial tcp 127.0.0.1:8400: getsockopt: connection refused\n')
      return 1
    }
    const [what, how, key, value] = words
    if (what === 'members') terminal.out(memberTable(await consul.members()))
    else if (what === 'info')
      terminal.out(
        `consul:\n\tserver = true\nraft:\n\tleader_addr = ${consul.leaderAddress() ?? ''}${consul.leaderAddress() ? ':8300' : ''}\n`,
      )
    else if (what === 'kv' && how === 'get') {
      const found = await consul.get(key!)
      if (found === undefined) {
        terminal.err(`Error! No key exists at: ${key}\n`)
        return 1
      }
      terminal.out(`${found}\n`)
    } else if (what === 'kv' && how === 'put') {
      await consul.set(key!, value ?? '')
      terminal.out(`Success! Data written to: ${key}\n`)
    } else {
      terminal.err('usage: consul [--version] [--help] <command> [<args>]\n')
      return 127
    }
    return 0
  }
}

function virsh({ zsha, agent }: Machine): Program {
  return async (words, terminal) => {
    const domains = [...(zsha.vm ? [managementVm.domain] : []), ...agent.vms.keys()]
    const [what, name] = words
    if (what === 'list') {
      terminal.out(` Id    Name                           State\n${'-'.repeat(52)}\n`)
      terminal.out(
        `${domains.map((domain, id) => ` ${String(id + 1).padEnd(5)} ${domain.padEnd(30)} running\n`).join('')}\n`,
      )
      return 0
    }
    if (!domains.includes(name!)) {
      terminal.err(
        `error: failed to get domain '${name}'\nerror: Domain not found: no domain with matching name '${name}'\n\n`,
      )
      return 1
    }
    if (what === 'destroy') {
      if (name === managementVm.domain) await zsha.stopVm('virsh destroy')
      else agent.vms.get(name!)!.kill('SIGKILL')
      terminal.out(`Domain ${name} destroyed\n\n`)
    } else if (what === 'domstate') terminal.out('running\n\n')
    else {
      terminal.err(`error: unknown command: '${what}'\n`)
      return 1
    }
    return 0
  }
}

function systemctl({ consul, zsha }: Machine, power: Record<string, Program>): Program {
  const units: Record<string, { name: string; active: () => boolean; start(): unknown; stop(): unknown }> = {
    consul: {
      name: 'consul agent',
      active: () => consul.running,
      start: () => consul.start(),
      stop: () => consul.stop(),
    },
    z: { name: 'zstack ha service', active: () => zsha.running, start: () => zsha.start(), stop: () => zsha.stop() },
  }
  return async (words, terminal) => {
    const [what, ...named] = words.filter(word => !word.startsWith('-'))
    const off = power[`/usr/sbin/${what}`]
    if (off) return off([], terminal)
    if (what?.startsWith('list-')) return 0
    for (const name of named.map(name => name.replace(/\.service$/, ''))) {
      const unit = units[name]
      if (!unit) {
        terminal.err(`Failed to ${what} ${name}.service: Unit ${name}.service not loaded.\n`)
        return 5
      }
      if (what === 'stop' || what === 'restart') await unit.stop()
      if (what === 'start' || what === 'restart') await unit.start()
      const state = unit.active() ? 'active' : 'inactive'
      if (what === 'is-active') terminal.out(`${state}\n`)
      if (what === 'status')
        terminal.out(
          `● ${name}.service - ${unit.name}\n   Loaded: loaded (/usr/lib/systemd/system/${name}.service; enabled)\n` +
            `   Active: ${state} (${unit.active() ? 'running' : 'dead'})\n`,
        )
      if (/^(status|is-active)$/.test(what!) && !unit.active()) return 3
    }
    return 0
  }
}
