// A small BMC that can answer as those of several vendors do.
import { X509Certificate } from 'node:crypto'
import { once } from 'node:events'
import type { IncomingMessage } from 'node:http'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { openPower, powerSchema } from '../../../../harness/access/power/index.ts'
import { certificate, key } from '../../probes/misbehaving-server.ts'
import { limitThatPasses, until, untilEnd } from '../../../until-end.ts'

interface Vendor {
  /** of its systems */
  ids: string[]
  allows: string[]
  /** behind a link, not in the system itself */
  allowsElsewhere?: boolean
  accepts: { status: number; body?: unknown; location?: string }
  /** its refusal where the machine is so already */
  already: { status: number; body: unknown }
  /** what it does once it has accepted; absent: nothing */
  obeys: 'at once' | 'slowly' | 'never'
  /** another client does it just before the command arrives */
  rival?: boolean
  /** takes no Basic login; a session is good for so many requests */
  sessionsOf?: number
  /** redirects a path without a trailing slash to the one with it */
  wantsSlash?: boolean
  /** by which name of this host it sends them there */
  elsewhere?: string
}

const messages = (...details: object[]) => ({
  error: { code: 'Base.1.8.GeneralError', '@Message.ExtendedInfo': details },
})

const vendors: Record<string, Vendor> = {
  iDRAC: {
    ids: ['System.Embedded.1'],
    allows: ['On', 'ForceOff', 'ForceRestart', 'GracefulShutdown', 'PushPowerButton', 'Nmi'],
    accepts: { status: 204 },
    already: {
      status: 409,
      body: messages({ MessageId: 'IDRAC.2.8.PSU501', Message: 'Server is already powered OFF.' }),
    },
    obeys: 'at once',
  },
  iLO: {
    ids: ['1'],
    allows: ['On', 'ForceOff', 'ForceRestart', 'Nmi', 'PushPowerButton'],
    accepts: { status: 200, body: messages({ MessageId: 'Base.1.4.Success' }) },
    already: { status: 400, body: messages({ MessageId: 'iLO.2.14.InvalidOperationForSystemState' }) },
    obeys: 'slowly',
  },
  OpenBMC: {
    ids: ['system'],
    allows: ['ForceOff', 'On', 'ForceOn', 'PowerCycle'],
    allowsElsewhere: true,
    accepts: { status: 204 },
    already: { status: 400, body: messages() },
    obeys: 'slowly',
  },
  AMI: {
    ids: ['Self'],
    allows: ['ForceOff', 'ForceOn', 'GracefulShutdown'],
    accepts: { status: 202, location: '/redfish/v1/TaskService/Tasks/7', body: { TaskState: 'New' } },
    already: { status: 400, body: messages() },
    obeys: 'slowly',
  },
}

/** Like no other limit there. */
const settleMs = 77_000

async function bmc(vendor: Partial<Vendor> & { name?: string; state?: string }) {
  const { ids, allows, allowsElsewhere, accepts, already, obeys, rival, sessionsOf, wantsSlash, elsewhere } = {
    ...vendors[vendor.name ?? 'iDRAC'],
    ...vendor,
  } as Vendor
  const machine = { state: vendor.state ?? 'On', told: [] as unknown[], looksSince: 0 }
  const sessions = { begun: 0, left: new Map<string, number>() }
  const systems = '/redfish/v1/Systems'
  const info = '/redfish/v1/Systems/system/ResetActionInfo'
  const pages: Record<string, () => unknown> = {
    '/redfish/v1/': () => ({ Systems: { '@odata.id': systems } }),
    [systems]: () => ({ Members: ids.map(id => ({ '@odata.id': `${systems}/${id}` })) }),
    [info]: () => ({ Parameters: [{ Name: 'ResetType', AllowableValues: allows }] }),
  }
  for (const id of ids)
    pages[`${systems}/${id}`] = () => ({
      PowerState: machine.state,
      Actions: {
        '#ComputerSystem.Reset': {
          target: `${systems}/${id}/Actions/ComputerSystem.Reset`,
          ...(allowsElsewhere ? { '@Redfish.ActionInfo': info } : { 'ResetType@Redfish.AllowableValues': allows }),
        },
      },
    })

  interface Answer {
    status: number
    body?: unknown
    location?: string
    token?: string
  }

  async function answer(request: IncomingMessage): Promise<Answer> {
    const asked = await text(request)
    const { url = '', method } = request
    if (wantsSlash && !url.endsWith('/'))
      return {
        status: 301,
        location: elsewhere ? `https://${elsewhere}:${request.socket.localPort}${url}/` : `${url}/`,
      }
    const path = url === '/redfish/v1/' ? url : url.replace(/\/$/, '')
    if (sessionsOf !== undefined && path === '/redfish/v1/SessionService/Sessions') {
      if (asked !== JSON.stringify({ UserName: 'admin', Password: 'a secret' })) return { status: 401 }
      const token = `token-${++sessions.begun}`
      sessions.left.set(token, sessionsOf)
      return { status: 201, location: `${path}/${token}`, token }
    }
    const token = String(request.headers['x-auth-token'])
    const left = sessions.left.get(token) ?? 0
    if (sessionsOf !== undefined && left === 0) return { status: 401 }
    if (sessionsOf === undefined && request.headers.authorization !== `Basic ${btoa('admin:a secret')}`)
      return { status: 401 }
    sessions.left.set(token, left - 1)
    if (method === 'DELETE') return { status: path.endsWith(token) && sessions.left.delete(token) ? 204 : 404 }
    const page = pages[path]
    if (request.method === 'GET' && machine.told.length > 0) machine.looksSince += 1
    if (request.method === 'GET') return page ? { status: 200, body: page() } : { status: 404 }
    if (request.headers['if-match'] !== undefined) return { status: 412 }
    const { ResetType } = JSON.parse(asked)
    machine.told.push(ResetType)
    const wanted = ResetType === 'ForceOff' ? 'Off' : 'On'
    if (rival) machine.state = wanted
    if (machine.state === wanted) return already
    if (obeys === 'at once') machine.state = wanted
    if (obeys === 'slowly') {
      machine.state = `Powering${wanted}`
      setTimeout(() => {
        machine.state = wanted
      }, 700)
    }
    return accepts
  }

  const server = createServer({ key, cert: certificate }, (request, response) => {
    void answer(request).then(({ status, body, location, token }) => {
      response.writeHead(status, {
        ...(location === undefined ? {} : { location }),
        ...(token === undefined ? {} : { 'x-auth-token': token }),
      })
      response.end(body === undefined ? undefined : JSON.stringify(body))
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  vi.stubEnv('BMC_PASSWORD', 'a secret')
  onTestFinished(() => {
    vi.unstubAllEnvs()
    server.close()
    server.closeAllConnections()
  })
  const { port } = server.address() as AddressInfo
  const power = (own: object = {}, shared: object = {}) =>
    openPower(
      powerSchema.parse({
        driver: 'redfish',
        username: 'admin',
        password: 'env:BMC_PASSWORD',
        settleMs,
        ...shared,
        bmcs: { 'node-1': { url: `https://127.0.0.1:${port}`, certificate: fingerprint, ...own } },
      }),
      'node-1',
    )
  return { machine, sessions, power, called: `the BMC of node-1 at 127.0.0.1:${port}` }
}

const fingerprint = new X509Certificate(certificate).fingerprint256

test.each([
  ['iDRAC', ['ForceOff', 'On']],
  ['iLO', ['ForceOff', 'On']],
  ['OpenBMC', ['ForceOff', 'On']],
  ['AMI', ['ForceOff', 'ForceOn']],
])('a machine with %s is switched off and on, each once', async (name, told) => {
  const { machine, power } = await bmc({ name })
  const { off, on, status } = power()
  await off(untilEnd())
  await off(untilEnd())
  expect([machine.state, await status(untilEnd())]).toEqual(['Off', 'off'])
  await on(untilEnd())
  await on(untilEnd())
  expect([machine.state, await status(untilEnd()), machine.told]).toEqual(['On', 'on', told])
})

test('a BMC that wants a session gets one for each order, and it is ended', async () => {
  const { machine, sessions, power } = await bmc({ sessionsOf: 1000 })
  const { off, on, status, requireReturn } = power()
  await requireReturn?.(untilEnd())
  await off(untilEnd())
  expect([machine.state, [...sessions.left]]).toEqual(['Off', []])
  const begun = sessions.begun
  await on(untilEnd())
  expect([await status(untilEnd()), machine.told, sessions.begun - begun, [...sessions.left]]).toEqual([
    'on',
    ['ForceOff', 'On'],
    2,
    [],
  ])
  await expect(power({ username: 'nobody' }).status(untilEnd())).rejects.toMatchObject({ kind: 'refused-login' })
})

test('a session that runs out meanwhile is followed by another', async () => {
  const { machine, power } = await bmc({ sessionsOf: 3 })
  await power().off(untilEnd())
  expect([machine.state, machine.told]).toEqual(['Off', ['ForceOff']])
})

test.each([{}, { sessionsOf: 1000 }])('a BMC that redirects is followed: %j', async more => {
  const { machine, sessions, power } = await bmc({ wantsSlash: true, ...more })
  await power().off(untilEnd())
  expect([machine.state, machine.told, [...sessions.left.keys()].filter(key => key !== 'undefined')]).toEqual([
    'Off',
    ['ForceOff'],
    [],
  ])
})

test('a redirect to another host does not get the password', async () => {
  const { called, power } = await bmc({ wantsSlash: true, elsewhere: 'localhost' })
  await expect(power().status(untilEnd())).rejects.toThrow(
    `${called} refers to https://localhost:${called.split(':').at(-1)}, which must not get its password`,
  )
})

test('what could not be switched on again is not switched off', async () => {
  const { called, machine, power } = await bmc({ allows: ['ForceOff', 'GracefulShutdown'] })
  const why = `${called} cannot switch it on: it allows ForceOff, GracefulShutdown, not On or ForceOn`
  await expect(power().requireReturn?.(untilEnd())).rejects.toThrow(why)
  await expect(power().off(untilEnd())).rejects.toThrow(why)
  expect(machine.told).toEqual([])
})

test('a machine that is on its way off is on until it is off, and is then switched on', async () => {
  const { machine, power } = await bmc({ state: 'PoweringOff' })
  expect(await power().status(untilEnd())).toBe('on')
  setTimeout(() => {
    machine.state = 'Off'
  }, 300)
  await power().on(untilEnd())
  expect([machine.state, machine.told]).toEqual(['On', ['On']])
})

test.each(['iDRAC', 'iLO'])('%s refuses what another client has just done, which is not a failure', async name => {
  const { machine, power } = await bmc({ name, rival: true })
  await power().off(untilEnd())
  expect([machine.state, machine.told]).toEqual(['Off', ['ForceOff']])
})

test('a BMC that says yes and does nothing is caught, with what it said', async () => {
  const { machine, called, power } = await bmc({ name: 'AMI', obeys: 'never' })
  const limit = limitThatPasses(settleMs)
  const failed = expect(power().off(untilEnd())).rejects.toThrow(
    `${called} was told to switch it off and answered 202, see /redfish/v1/TaskService/Tasks/7, but 77 s later its power is on`,
  )
  await until(() => machine.looksSince > 1)
  limit.now()
  await failed
})

test('a refusal quotes the BMC', async () => {
  const body = messages({ MessageId: 'IDRAC.2.8.RAC0218', Message: 'The maximum number of user sessions is reached.' })
  const { called, power } = await bmc({ accepts: { status: 503, body }, obeys: 'never' })
  await expect(power().off(untilEnd())).rejects.toThrow(
    `${called} refuses {"ResetType":"ForceOff"}: 503 IDRAC.2.8.RAC0218: The maximum number of user sessions is reached.`,
  )
  const args = messages({ MessageId: 'iLO.0.10.InvalidOperationForSystemState', MessageArgs: ['Power is off'] })
  const terse = await bmc({ accepts: { status: 400, body: args }, obeys: 'never' })
  await expect(terse.power().off(untilEnd())).rejects.toThrow(
    '400 iLO.0.10.InvalidOperationForSystemState: Power is off',
  )
  const graceful = await bmc({ allows: ['On', 'GracefulShutdown'] })
  await expect(graceful.power().off(untilEnd())).rejects.toThrow(
    `${graceful.called} cannot switch it off: it allows On, GracefulShutdown, not ForceOff`,
  )
})

test('a wrong password is distinguished from an unreachable BMC', async () => {
  const { called, power } = await bmc({})
  await expect(power({ username: 'nobody' }).status(untilEnd())).rejects.toMatchObject({
    kind: 'refused-login',
    message: `${called} refuses the login of nobody: the user or the password is wrong; Redfish does not say which (401)`,
  })
  const gone = createServer().listen(0, '127.0.0.1')
  await once(gone, 'listening')
  const { port } = gone.address() as AddressInfo
  await new Promise(closed => gone.close(closed))
  await expect(power({ url: `https://127.0.0.1:${port}` }).status(untilEnd())).rejects.toMatchObject({
    kind: 'unreachable',
    message: `the BMC of node-1 at 127.0.0.1:${port} cannot be reached (refused)`,
  })
})

test('a BMC with several systems is asked for the one that is meant', async () => {
  const { called, power } = await bmc({ ids: ['blade-1', 'blade-2'] })
  await expect(power().status(untilEnd())).rejects.toThrow(
    `${called} does not have exactly one system; its systems: blade-1, blade-2. Choose one with \`system\``,
  )
  await expect(power({ system: 'blade-3' }).status(untilEnd())).rejects.toThrow(`${called} has no system blade-3`)
  expect(await power({ system: 'blade-2' }).status(untilEnd())).toBe('on')
})

test('no password goes to a BMC with another certificate than the pinned one, or with none that can be trusted', async () => {
  const { called, power } = await bmc({})
  const pinned = `sha256 Fingerprint=${fingerprint.toLowerCase()}`
  expect(await power({ certificate: pinned }).status(untilEnd())).toBe('on')
  await expect(power({ certificate: 'ab'.repeat(32) }).status(untilEnd())).rejects.toThrow(
    `${called} presents a certificate that differs from the pinned one: ${fingerprint}`,
  )
  await expect(power({ certificate: undefined }).status(untilEnd())).rejects.toThrow(
    `${called} presents an untrusted certificate (DEPTH_ZERO_SELF_SIGNED_CERT); if it is the right one, pin it: certificate: ${fingerprint}`,
  )
  expect(() => power({ certificate: 'ab:cd' })).toThrow('must be the SHA-256 fingerprint of a certificate')
})
