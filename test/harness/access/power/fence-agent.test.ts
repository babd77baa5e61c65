// The fence-agent driver, with Debian's agents and with scripts that misbehave. ipmi.test.ts has fence_ipmilan.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { parse } from 'yaml'
import { Answers } from '../../../../app/cli/target/answers.ts'
import { optionsOfAgent } from '../../../../app/cli/target/fence-agent.ts'
import { askPower } from '../../../../app/cli/target/power.ts'
import type { Power } from '../../../../harness/access.ts'
import { openPower } from '../../../../harness/access/power/index.ts'
import { missingPrograms } from '../../../../scripts/test-programs.ts'
import { untilEnd } from '../../../until-end.ts'
import { targetWith } from '../../systems/generic/endpoint-target.ts'
import { expectPowerContract } from './contract.ts'

function fileWith(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-fence-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  writeFileSync(join(folder, 'file'), text, { mode: 0o755 })
  return join(folder, 'file')
}

function powerBy(agent: string, keys = 'plugs: { n1: 1 }'): Power {
  const { power } = targetWith('web: "http://127.0.0.1/"', `power: { driver: fence-agent, agent: ${agent}, ${keys} }`)
  return openPower(power as never, 'n1')
}

test('options arrive on stdin as typed, and no error shows a secret', async () => {
  vi.stubEnv('PDU', 'p=w ')
  const agent = fileWith('#!/bin/sh\necho "$# arguments"; tee "$0.input"; exit 1')
  const power = powerBy(agent, 'options: { ip: a, ssl: true, password: env:PDU }, plugs: { n1: { ip: b, plug: 010 } }')
  await expect(power.status(untilEnd())).rejects.toThrow('0 arguments\nip=b\nssl=true\npassword="…"\nplug=010\n')
  expect(readFileSync(`${agent}.input`, 'utf8')).toBe('ip=b\nssl=true\npassword="p=w "\nplug=010\naction=status\n')
})

test.for([
  ['exit 0', 'on'],
  ['exit 2', 'off'],
  ['echo "usage: agent" >&2; exit 2', 'unknown'],
  ['echo "Status: UNKNOWN"', 'unknown'],
  ['echo "Status: OFF"; exit 1', 'unknown'],
])('`%s` means %s', async ([script, state]) => {
  const power = powerBy(fileWith(`#!/bin/sh\n${script}`))
  expect(await power.status(untilEnd()).catch(() => 'unknown')).toBe(state)
})

test.for([
  ['options: { password: plain }, plugs: { n1: 1 }', 'must refer to a secret'],
  ['plugs: { n1: { action: reboot } }', 'Haywire chooses the action'],
  ['plugs: { n1: "1\\naction=off" }', 'must be one line'],
])('%s is refused', ([keys, message]) => {
  expect(() => powerBy('fence_dummy', keys)).toThrow(message)
})

test('a machine that is still stopping is powered on once it has stopped', async () => {
  const agent = fileWith(`#!/bin/sh
[ -e "$0.off" ] || { : > "$0.off"; echo 'Failed: Unable to obtain correct plug status' >&2; exit 1; }
if grep -qx action=on; then : > "$0.on"; fi
[ -e "$0.on" ] || exit 2`)
  await powerBy(agent).on(untilEnd())
  expect(await powerBy(agent).status(untilEnd())).toBe('on')
})

const missing = missingPrograms(['fence_dummy'])

describe.skipIf(missing)(`Debian's agents ${missing ?? ''}`, () => {
  test('fence_dummy switches, but not if it would ignore an option', async () => {
    const state = fileWith('on')
    const isOn = (): boolean => readFileSync(state, 'utf8') === 'on'
    await expectPowerContract(powerBy('fence_dummy', `plugs: { n1: { status_file: ${state} } }`), isOn)
    const misspelt = powerBy('fence_dummy', `plugs: { n1: { status_file: ${state}, plugg: 1 } }`)
    await expect(misspelt.off(untilEnd())).rejects.toThrow('ignores the option plugg')
    expect(isOn()).toBe(true)
  })

  test("the manual's examples have all required options, and no unknown ones", async () => {
    const page = readFileSync('docs/clusters/power-and-network.md', 'utf8')
    const examples = page.match(/^power:\n {2}driver: fence-agent[^`]+/gm) ?? []
    expect(examples).toHaveLength(4)
    for (const example of examples) {
      const { power } = parse(example) as { power: { agent: string; options: object } }
      const given = [...Object.keys(power.options), 'plug', 'action']
      const known = await optionsOfAgent(power.agent)
      expect(known.map(({ name }) => name)).toEqual(expect.arrayContaining(given))
      expect(known.filter(({ name, isRequired }) => isRequired && !given.includes(name))).toEqual([])
    }
  })

  test('target new asks for what the agent requires', async () => {
    const typed = ['fence-agent', 'fence_pve', 'pve', '', 'root@pam', '', '101']
    vi.stubEnv('LAB_POWER_OPTIONS_PASSWORD', 'secret')
    onTestFinished(() => void vi.unstubAllEnvs())
    const answers = new Answers(['name=lab'], {
      ask: async (_: string, usual?: string) => typed.shift() || usual,
    } as never)
    answers.set('nodes', [{ name: 'a.example' }])
    await askPower(answers)
    expect(answers.get('power')).toEqual({
      driver: 'fence-agent',
      agent: 'fence_pve',
      options: {
        ip: 'pve',
        ssl: 'true',
        vmtype: 'qemu',
        username: 'root@pam',
        password: 'env:LAB_POWER_OPTIONS_PASSWORD',
      },
      plugs: { 'a.example': '101' },
    })
  })
})
