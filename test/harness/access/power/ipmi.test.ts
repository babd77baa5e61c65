// What ipmitool prints is recorded from version 1.8.19; where it and ipmi_sim are installed, they are asked themselves.
import { spawn } from 'node:child_process'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openPower, powerCan, powerSchema } from '../../../../harness/access/power/index.ts'
import { findProgram } from '../../../../harness/host/programs.ts'
import { eventually } from '../../../../harness/time/eventually.ts'
import { limitThatPasses, until, untilEnd } from '../../../until-end.ts'
import { expectPowerContract } from './contract.ts'

function folder(): string {
  const made = mkdtempSync(join(tmpdir(), 'haywire-ipmi-'))
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(made, { recursive: true })
  })
  return made
}

/** Like no other limit there. */
const settleMs = 77_000

function settings(port = 623, username = 'admin') {
  return powerSchema.parse({
    driver: 'ipmi',
    username: 'someone',
    password: 'env:BMC_PASSWORD',
    settleMs,
    bmcs: { 'node-1': { host: '127.0.0.1', port, username } },
  })
}

/** An ipmitool that answers each `chassis power` command in that way. */
function ipmitool(answers: string): { calls: () => string } {
  const place = folder()
  writeFileSync(join(place, 'calls'), '')
  writeFileSync(
    join(place, 'ipmitool'),
    `#!/bin/sh
cd "$(dirname "$0")" || exit 1
echo "$@" >> calls
[ "$IPMI_PASSWORD" = 'secret' ] || exit 9
for command; do :; done
case $command in ${answers} esac
`,
    { mode: 0o755 },
  )
  vi.stubEnv('PATH', `${place}${delimiter}${process.env.PATH}`)
  vi.stubEnv('BMC_PASSWORD', 'secret')
  return { calls: () => readFileSync(join(place, 'calls'), 'utf8') }
}

const noSession = 'Error: Unable to establish IPMI v2 / RMCP+ session'

test.each([
  [
    'a wrong password',
    `> RAKP 2 HMAC is invalid\n${noSession}`,
    'refused-login',
    'refuses the login: the password of admin is wrong',
  ],
  [
    'an unknown user',
    `RAKP 2 message indicates an error : unauthorized name\n${noSession}`,
    'refused-login',
    'refuses the login: the user admin does not exist or may not use IPMI',
  ],
  [
    'a user who may only look',
    `RAKP 2 message indicates an error : unauthorized role requested\n${noSession}`,
    'refused-login',
    'refuses the login: admin needs the operator role to control power',
  ],
  [
    'a BMC whose sessions are all in use',
    `Error in open session response message : insufficient resources for session\n\n${noSession}`,
    'broken',
    'has no free session: wait a few minutes, or until other users log out',
  ],
  [
    'a dead BMC',
    `Get Auth Capabilities error\nError issuing Get Channel Authentication Capabilities request\n${noSession}`,
    'timeout',
    'does not answer: it is dead, unreachable, or has IPMI over LAN switched off',
  ],
  [
    'a BMC that answers, and grants no operator session',
    `Set Session Privilege Level to OPERATOR failed: Unknown (0x81)\n${noSession}`,
    'broken',
    `ipmitool chassis power status exited with 1: Set Session Privilege Level to OPERATOR failed: Unknown (0x81)\n${noSession}`,
  ],
  [
    'a BMC whose reply gets lost during the login',
    `> Error: no response from RAKP 1 message\n${noSession}`,
    'timeout',
    `ipmitool chassis power status exited with 1: > Error: no response from RAKP 1 message\n${noSession}`,
  ],
  [
    'anything else',
    'Set Chassis Power Control to Down/Off failed: Node busy',
    'broken',
    'ipmitool chassis power status exited with 1: Set Chassis Power Control to Down/Off failed: Node busy',
  ],
])('%s is reported as such', async (_what, stderr, kind, says) => {
  const { calls } = ipmitool(`*) printf '%s\\n' 'Loading IANA PEN Registry...' '${stderr}' >&2; exit 1;;`)
  await expect(openPower(settings(), 'node-1').status(untilEnd())).rejects.toMatchObject({
    kind,
    message: expect.stringMatching(new RegExp(`^the BMC of node-1 at 127.0.0.1:623:? ${RegExp.escape(says)}$`)),
  })
  expect(calls()).toBe('-I lanplus -H 127.0.0.1 -p 623 -U admin -C 3 -L OPERATOR -E -v chassis power status\n')
})

test.each([
  'invalid authentication algorithm',
  'invalid integrity algorithm',
  'no matching authentication algorithm',
  'no matching integrity payload',
  'invalid confidentiality algorithm',
  'no matching cipher suite',
  'no cipher suite match with proposed security algorithms',
])('a BMC that has dropped cipher suite 3 is asked with 17: %s', async says => {
  const refusal = `printf '%s\\n' 'Error in open session response message : ${says}' '${noSession}' >&2; exit 1`
  const { calls } = ipmitool(`*) case "$*" in *' -C 17 '*) echo 'Chassis Power is on';; *) ${refusal};; esac;;`)
  const power = openPower(settings(), 'node-1')
  expect([await power.status(untilEnd()), await power.status(untilEnd())]).toEqual(['on', 'on'])
  expect(calls().match(/-C \d+/g)).toEqual(['-C 3', '-C 17', '-C 17'])
  ipmitool(`*) ${refusal};;`)
  await expect(openPower(settings(), 'node-1').status(untilEnd())).rejects.toThrow(
    'the BMC of node-1 at 127.0.0.1:623 has no cipher suite 3 and no 17: set cipherSuite to one that it has',
  )
  const own = openPower({ ...settings(), cipherSuite: 8 }, 'node-1')
  await expect(own.status(untilEnd())).rejects.toThrow('has no cipher suite 8: set')
})

/** The error of an order for which the time is up once a status was asked for `after` that one. */
async function givenUp(order: (signal: AbortSignal) => Promise<void>, after: 'on' | 'off', calls: () => string) {
  const limit = limitThatPasses(settleMs)
  const failed = order(untilEnd()).then(
    () => 'nothing failed',
    (error: Error) => error.message,
  )
  await until(() => new RegExp(`power ${after}\n[^]*power status\n[^]*power`).test(calls()))
  limit.now()
  return failed
}

test('a BMC that says yes and does nothing is caught', async () => {
  const { calls } = ipmitool(`status) echo 'Chassis Power is on';; off) echo 'Chassis Power Control: Down/Off';;`)
  expect(await givenUp(openPower(settings(), 'node-1').off, 'off', calls)).toBe(
    'the BMC of node-1 at 127.0.0.1:623 was told to switch it off and answered "Chassis Power Control: Down/Off", but 77 s later its power is on',
  )
})

test('a refusal is ignored if the machine already has the wanted state', async () => {
  const refuses = `echo 'Set Chassis Power Control to Down/Off failed: Command not supported in present state' >&2; exit 1;;`
  ipmitool(
    `status) [ -e off ] && echo 'Chassis Power is off' || echo 'Chassis Power is on';; off) touch off; ${refuses}`,
  )
  await openPower(settings(), 'node-1').off(untilEnd())
  ipmitool(`status) echo 'Chassis Power is on';; off) ${refuses}`)
  await expect(openPower(settings(), 'node-1').off(untilEnd())).rejects.toThrow(
    'Command not supported in present state',
  )
})

test('an unanswered command is retried', async () => {
  ipmitool(
    `status) [ -e on ] && echo 'Chassis Power is on' || echo 'Chassis Power is off';; on) [ -e asked ] && touch on && exit; touch asked; echo '${noSession}' >&2; exit 1;;`,
  )
  const power = openPower(settings(), 'node-1')
  await power.on(untilEnd())
  expect(await power.status(untilEnd())).toBe('on')
  const dead = ipmitool(`status) echo 'Chassis Power is off';; on) echo '${noSession}' >&2; exit 1;;`)
  expect(await givenUp(openPower(settings(), 'node-1').on, 'on', dead.calls)).toMatch(
    /^the BMC of node-1 at 127.0.0.1:623 did not accept the command to switch it on within 77 s: the BMC of node-1 at 127.0.0.1:623 does not answer/,
  )
})

test('a simulated BMC is switched off and on', async ({ skip }) => {
  const missing = ['ipmi_sim', 'ipmitool', 'fence_ipmilan'].filter(program => !findProgram(program))
  skip(
    missing.length > 0,
    `${missing.join(' and ')} not installed: Debian's packages are openipmi, ipmitool and fence-agents`,
  )
  const place = folder()
  const port = await freePort()
  mkdirSync(join(place, 'state'))
  writeFileSync(join(place, 'power'), '1\n')
  writeFileSync(
    join(place, 'chassis'),
    `#!/bin/sh
case "$2 $3" in "get power") echo "power:$(cat ${place}/power)";; "set power") echo "$4" > ${place}/power;; esac
`,
    { mode: 0o755 },
  )
  writeFileSync(
    join(place, 'lan.conf'),
    `name "node-1"
set_working_mc 0x20
startlan 1
addr 127.0.0.1 ${port}
priv_limit admin
allowed_auths_admin none md2 md5 straight
allowed_auths_operator none md2 md5 straight
guid a123456789abcdefa123456789abcdef
endlan
chassis_control "${place}/chassis node-1"
user 2 true "admin" "secret" operator 10 none md2 md5 straight
`,
  )
  writeFileSync(
    join(place, 'bmc.emu'),
    `mc_setbmc 0x20
mc_add 0x20 0 no-device-sdrs 0x23 9 8 0x9f 0x1291 0xf02
sel_enable 0x20 1000 0x0a
mc_enable 0x20
`,
  )
  const simulator = spawn(
    'ipmi_sim',
    ['-n', '-c', join(place, 'lan.conf'), '-f', join(place, 'bmc.emu'), '-s', join(place, 'state')],
    { stdio: 'ignore' },
  )
  onTestFinished(async () => {
    simulator.kill('SIGKILL')
    if (simulator.exitCode === null && simulator.signalCode === null) await once(simulator, 'exit')
  })
  vi.stubEnv('BMC_PASSWORD', 'secret')
  const power = openPower(settings(port), 'node-1')
  await eventually(
    'the simulator answers',
    async signal => {
      const state = await power.status(signal)
      return { value: state, satisfied: state === 'on', observed: state }
    },
    { within: '45s', signal: untilEnd() },
  )
  const isOn = (): boolean => readFileSync(join(place, 'power'), 'utf8') === '1\n'
  await expectPowerContract(power, isOn)
  const login = { lanplus: '1', cipher: '3', privlvl: 'operator', username: 'admin', password: 'env:BMC_PASSWORD' }
  const plugs = { 'node-1': { ip: '127.0.0.1', ipport: String(port), power_wait: '0' } }
  const agent = powerSchema.parse({ driver: 'fence-agent', agent: 'fence_ipmilan', options: login, plugs })
  await expectPowerContract(openPower(agent, 'node-1'), isOn)
  await expect(openPower(settings(port, 'nobody'), 'node-1').status(untilEnd())).rejects.toThrow('the user nobody')
  vi.stubEnv('BMC_PASSWORD', 'wrong')
  await expect(power.status(untilEnd())).rejects.toThrow('the password of admin is wrong')
})

test('a password belongs elsewhere, and a machine with a BMC cannot be frozen', () => {
  expect(powerCan(settings(), 'freezer')).toBe(false)
  expect(() => openPower(settings(), 'node-2')).toThrow('the power driver names no BMC for node-2')
  const { error } = powerSchema.safeParse({ ...settings(), password: 'secret' })
  expect(error?.issues.map(({ message }) => message)).toEqual([
    'must refer to a secret as env:NAME or file:/path; a secret itself does not belong here',
  ])
})

async function freePort(): Promise<number> {
  const socket = createSocket('udp4').bind(0, '127.0.0.1')
  await once(socket, 'listening')
  const { port } = socket.address()
  socket.close()
  return port
}

test('a wrong password is sent once', async () => {
  const { calls } = ipmitool(`*) echo '> RAKP 2 HMAC is invalid' >&2; exit 1 ;;`)
  for (const action of ['status', 'on'] as const)
    await expect(openPower(settings(), 'node-1')[action](untilEnd())).rejects.toMatchObject({ kind: 'refused-login' })
  expect(calls().trim().split('\n')).toHaveLength(1)
})
