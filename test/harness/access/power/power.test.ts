// Power control: links go down before processes are killed, and an interrupted power-off is finished first.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { commandPower } from '../../../../harness/access/power/commands.ts'
import { enginePower } from '../../../../harness/access/power/engine.ts'
import type { Containers } from '../../../../harness/engine/power.ts'
import { identityOf } from '../../../../harness/host/process-identity.ts'
import { runFiles } from '../../../run-files.ts'
import { until, untilEnd } from '../../../until-end.ts'

/** A container in memory. Its first process has a PID that does not exist, so it always counts as gone. */
function container({ running = true, silences = true, linksDown = false } = {}): {
  log: string[]
  containers: Containers
} {
  const log: string[] = []
  let state = { running, frozen: false, pid: running ? process.pid : 0 }
  return {
    log,
    containers: {
      state: async () => state,
      fleeting: async () => false,
      async execute(_name, [, , script = '']) {
        const asks = script.includes('flags')
        log.push(asks ? 'are any links down?' : 'links down')
        return asks ? { code: linksDown ? 1 : 0, output: '' } : { code: silences ? 0 : 1, output: 'no ip command' }
      },
      async kill() {
        log.push('kill')
        state = { running: false, frozen: false, pid: 0 }
      },
      async start() {
        log.push('start')
        state = { running: true, frozen: false, pid: process.pid }
      },
      async freeze() {
        log.push('freeze')
        state = { ...state, frozen: true }
      },
      async thaw() {
        log.push('thaw')
        state = { ...state, frozen: false }
      },
      async stopped() {
        log.push('stopped')
      },
      networks: async () => [],
      disconnect: async () => undefined,
      connect: async () => undefined,
    },
  }
}

test('powering off takes the links down first, and then kills the container', async () => {
  const { log, containers } = container()
  const power = enginePower(
    {
      ...containers,
      state: async () => ({ running: !log.includes('kill'), frozen: false, pid: log.includes('kill') ? 0 : 4_194_305 }),
    },
    'node',
  )
  await power.off(untilEnd())
  expect(log).toEqual(['links down', 'kill'])
  expect(await power.status(untilEnd())).toBe('off')
})

test('a container that its engine removes once it stops is not switched off', async () => {
  const { containers } = container()
  const power = enginePower({ ...containers, fleeting: async () => true }, 'node')
  await expect(power.requireReturn?.(untilEnd())).rejects.toThrow('the container node was started with --rm')
})

test('a container is reinstalled and started; if that fails, it is left unchanged', async () => {
  const { log, containers } = container()
  const installing = (code: number): Containers => ({
    ...containers,
    state: async () => ({ running: !log.includes('kill'), frozen: false, pid: log.includes('kill') ? 0 : 4_194_305 }),
    async execute(name, command) {
      if (command[0] !== '/usr/lib/haywire/reinstall') return containers.execute(name, command)
      log.push('reinstall')
      return { code, output: 'no such file' }
    },
  })
  await expect(enginePower(installing(127), 'node').reinstall?.(untilEnd())).rejects.toThrow(
    'node could not be reinstalled: no such file',
  )
  expect(log).toEqual(['reinstall'])
  await enginePower(installing(0), 'node').reinstall?.(untilEnd())
  expect(log).toEqual(['reinstall', 'reinstall', 'links down', 'kill', 'stopped', 'start'])
})

test('a container drops all packets while frozen, and is not frozen if that fails', async () => {
  const { log, containers } = container()
  const { freezer } = enginePower(
    {
      ...containers,
      execute: async (_name, [, , script = '']) => {
        log.push(script.includes('delete') ? 'speak' : 'mute')
        return { code: 0, output: '' }
      },
    },
    'node',
  )
  await freezer?.freeze(untilEnd())
  expect(await freezer?.frozen(untilEnd())).toBe(true)
  await freezer?.thaw(untilEnd())
  await freezer?.thaw(untilEnd())
  expect(log).toEqual(['mute', 'freeze', 'thaw', 'speak', 'speak'])
  await expect(
    enginePower({ ...containers, execute: async () => ({ code: 1, output: 'no nft' }) }, 'node').freezer?.freeze(
      untilEnd(),
    ),
  ).rejects.toThrow('node cannot be frozen, because its packets cannot be dropped: no nft')
  expect(log.filter(what => what === 'freeze')).toHaveLength(1)
})

test('a frozen container is thawed before it loses its power: nothing can be run in it', async () => {
  const { log, containers } = container()
  const frozen = {
    ...containers,
    state: async () => ({
      running: !log.includes('kill'),
      frozen: !log.includes('thaw'),
      pid: log.includes('kill') ? 0 : 4_194_305,
    }),
  }
  await enginePower(frozen, 'node').off(untilEnd())
  expect(log).toEqual(['thaw', 'links down', 'kill'])
})

test('a container whose first process survives is not off', async () => {
  const { containers } = container()
  await expect(enginePower({ ...containers, kill: async () => undefined }, 'node').off(untilEnd())).rejects.toThrow(
    `node: its first process ${process.pid} survived SIGKILL`,
  )
})

test('a container whose links stay up is still killed, but the power-off fails', async () => {
  const { log, containers } = container({ silences: false })
  await expect(
    enginePower({ ...containers, state: async () => ({ running: true, frozen: false, pid: 4_194_305 }) }, 'node').off(
      untilEnd(),
    ),
  ).rejects.toThrow('node: it was killed with its links or disks still up: no ip command')
  expect(log).toEqual(['links down', 'kill'])
})

test.each([
  ['off', { running: false }, ['stopped', 'start']],
  ['on', {}, ['are any links down?']],
  ['half off, with its links down', { linksDown: true }, ['are any links down?', 'kill', 'stopped', 'start']],
])('switching on a container that is %s', async (_how, state, expected) => {
  const { log, containers } = container(state)
  await enginePower(containers, 'node').on(untilEnd())
  expect(log).toEqual(expected)
})

test('commands of the user are run with the node in HAYWIRE_NODE', async () => {
  const power = commandPower(
    { status: 'test "$HAYWIRE_NODE" = primary-node && echo on', on: 'true', off: 'exit 7' },
    'primary-node',
  )
  expect(await power.status(untilEnd())).toBe('on')
  await power.on(untilEnd())
  await expect(power.off(untilEnd())).rejects.toThrow('the power command for primary-node exited with 7: exit 7')
})

test('a status other than on or off is an error', async () => {
  await expect(
    commandPower({ status: 'echo unknown', on: '', off: '' }, 'primary-node').status(untilEnd()),
  ).rejects.toThrow('the power command for primary-node must print on or off, but printed "unknown": echo unknown')
})

test.each([
  ['on', 'on'],
  ['OFF', 'off'],
  ['Chassis Power is on', 'on'],
  ['Chassis Power is off', 'off'],
])('a status of %s is %s', async (printed, state) => {
  expect(await commandPower({ status: `echo ${printed}`, on: '', off: '' }, 'primary-node').status(untilEnd())).toBe(
    state,
  )
})

test('a freezer is commands of the user as well', async () => {
  const freezer = (status: string) =>
    commandPower({ status: '', on: '', off: '', freezer: { status, freeze: 'true', thaw: 'exit 7' } }, 'primary-node')
      .freezer
  expect(await freezer('echo frozen')?.frozen(untilEnd())).toBe(true)
  expect(await freezer('echo running')?.frozen(untilEnd())).toBe(false)
  await freezer('')?.freeze(untilEnd())
  await expect(freezer('echo asleep')?.frozen(untilEnd())).rejects.toThrow(
    'the freezer command for primary-node must print frozen or running, but printed "asleep": echo asleep',
  )
  await expect(freezer('')?.thaw(untilEnd())).rejects.toThrow(
    'the freezer command for primary-node exited with 7: exit 7',
  )
})

test('a command that hangs ends with everything it started', async () => {
  const stop = new AbortController()
  const power = commandPower({ status: 'sleep 60 & sleep 60; echo on', on: '', off: '' }, 'primary-node')
  const asked = power.status(stop.signal)
  setTimeout(() => stop.abort(new Error('enough')), 50)
  await expect(asked).rejects.toThrow('enough')
})

test('a command that has ended, but left a daemon that holds its output, is not waited for', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-power-'))
  const file = join(folder, 'pids')
  const stop = new AbortController()
  // The daemon reports only once it has left the command's process group, which the abort kills.
  const status = `setsid sh -c 'echo $0 $$ > ${file}.new; mv ${file}.new ${file}; exec sleep 600' $$ & echo on`
  const asked = commandPower({ status, on: '', off: '' }, 'primary-node').status(stop.signal)
  asked.catch(() => undefined)
  await until(() => existsSync(file))
  const [command = 0, daemon = 0] = readFileSync(file, 'utf8').split(' ').map(Number)
  onTestFinished(() => {
    process.kill(daemon, 'SIGKILL')
    rmSync(folder, { recursive: true })
  })
  await until(() => identityOf(command) === undefined)
  stop.abort(new Error('enough'))
  await expect(asked).rejects.toThrow('enough')
  expect(identityOf(daemon)).toBeDefined()
})

test('a command that is refused while the machine is stopping runs again once it has stopped', async () => {
  const { folder } = runFiles()
  const status =
    'echo >> asked; if [ -e on ]; then echo on; elif [ $(wc -l < asked) -gt 3 ]; then echo off | tee off; ' +
    'else echo stopping; fi'
  const power = commandPower({ folder, status, on: 'mv off on', off: ':' }, 'n1')
  await power.on(untilEnd())
  expect(await power.status(untilEnd())).toBe('on')
})
