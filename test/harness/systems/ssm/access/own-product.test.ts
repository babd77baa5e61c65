// The user's own product: Haywire undoes its own registration, never touches another, and never shows the token.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { healOpenLeases } from '../../../../../harness/leases/heal.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { faultKinds } from '../../../../../harness/systems/index.ts'
import {
  productRegistration,
  productRegistrationKind,
} from '../../../../../harness/systems/ssm/faults/product-registration.ts'
import { licencesUsedBy, OwnProductConsole } from '../../../../../harness/systems/ssm/access/own-product.ts'
import type { SsmTarget } from '../../../../../harness/systems/ssm/target.ts'
import { faultContract } from '../../../faults/contract.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { certificate, serve } from '../../../probes/misbehaving-server.ts'
import { runFiles } from '../../../../run-files.ts'
import { untilEnd } from '../../../../until-end.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-product-'))
const vip = await serve((_request, response) => response.writeHead(403).end())
afterAll(async () => {
  rmSync(folder, { recursive: true })
  await vip[Symbol.asyncDispose]()
})
writeFileSync(join(folder, 'ca.pem'), certificate)

const token = 'c2VzYW1l%0A'
const stateFile = join(folder, 'state')
const state = (): string => readFileSync(stateFile, 'utf8').trim()
beforeEach(() => {
  process.env.HAYWIRE_TEST_TOKEN = token
  writeFileSync(stateFile, 'UNREGISTERED')
})

/** The layout of ASA and IOS XE 16. */
const status = `cat <<END
Registration:
  Status: $(cat state)

License Authorization: 
  Status: AUTHORIZED on Feb 10 2023 08:20:02 UTC

Transport:
  Type: Callhome

License Usage
==============

Standard (STD):
  Description: Standard
  Count: 1
  Status: AUTHORIZED

Memory (MEM):
  Count: 2
  Status: AUTHORIZED

Product Information
===================
Spare:
  Count: 40
END`

function cluster(register = `[ "$HAYWIRE_TOKEN" = ${token} ] && echo REGISTERED >state`): MemoryCluster {
  const commands = { status, register, deregister: 'echo UNREGISTERED >state', workingDirectory: folder }
  const target: SsmTarget = {
    ...(memoryTarget as SsmTarget),
    vip: '127.0.0.1',
    gui: {
      url: `https://127.0.0.1:${vip.port}`,
      username: 'admin',
      password: 'env:PASSWORD',
      ca: `file:${folder}/ca.pem`,
    },
    licensing: { account: 'Lab', product: { name: 'router', token: 'env:HAYWIRE_TEST_TOKEN', commands } },
  }
  return new MemoryCluster({ target })
}

faultContract({
  title: "by the user's commands",
  kind: productRegistrationKind,
  open: async () => ({
    access: cluster(),
    fault: productRegistration('router'),
    inForce: async () => state() === 'REGISTERED',
  }),
})

function register(): Promise<unknown> {
  return new Leases({ access: cluster(), ...runFiles(), kinds: faultKinds }).inject(productRegistration('router'))
}

test.each(['REGISTERED', 'REGISTERED - SPECIFIC LICENSE RESERVATION', 'REGISTERING - REGISTRATION IN PROGRESS'])(
  'a product that is %s stays so',
  async was => {
    writeFileSync(stateFile, was)
    await expect(register()).rejects.toThrow(`router is ${was}, and Haywire never replaces a registration`)
    expect(state()).toBe(was)
  },
)

test('a token of several words is not sent', async () => {
  process.env.HAYWIRE_TEST_TOKEN = `${token} force`
  await expect(register()).rejects.toThrow('env:HAYWIRE_TEST_TOKEN is not a registration token')
  expect(state()).toBe('UNREGISTERED')
})

test('neither the output nor an error shows the token', async () => {
  const run = (command: string): Promise<string> => new OwnProductConsole(cluster(command)).run('register', untilEnd())
  expect(await run('echo "got $HAYWIRE_TOKEN"')).toBe('got …\n')
  await expect(run('echo "bad $HAYWIRE_TOKEN"; exit 1')).rejects.toThrow(/\nbad …$/)
})

test('only the counts under License Usage are added up', async () => {
  expect(licencesUsedBy(await new OwnProductConsole(cluster()).status(untilEnd()))).toBe(3)
})

test.each([
  ['heal', 'REGISTERED', 'you may have registered it since the run'],
  ['guardian', 'UNREGISTERED', 'UNREGISTERED'],
] as const)('an hour later, a heal by %s leaves the product %s', async (by, expected, said) => {
  const parts = { access: cluster(), ...runFiles(), kinds: faultKinds }
  await new Leases(parts).inject(productRegistration('router'))
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() + 3_600_000 })
  onTestFinished(() => void vi.useRealTimers())
  expect(await healOpenLeases({ ...parts, by })).toEqual({ healed: [expect.stringContaining(said)], left: [] })
  expect(state()).toBe(expected)
})
