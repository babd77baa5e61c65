// The workload reports an account as refused only if it provably was not created, and as acknowledged only if the
// product said so.
import { beforeEach, describe, expect, test, vi } from 'vitest'
import { SsmAccounts } from '../../../../../harness/systems/ssm/workload/accounts.ts'
import { readings } from '../../../../../harness/systems/ssm/readings.ts'
import type { SsmTarget } from '../../../../../harness/systems/ssm/target.ts'
import { LogInRefused, UserToken } from '../../../../../harness/systems/ssm/access/user-token.ts'
import type { CreateAnswer } from '../../../../../harness/workload/workload.ts'
import {
  certificate,
  onCreate,
  serve,
  servePlain,
  wellBehaved,
  type Behaviour,
  type TestServer,
} from '../../../probes/misbehaving-server.ts'
import { timeStandsStill, untilEnd } from '../../../../until-end.ts'

process.env.HAYWIRE_TEST_PASSWORD = 'of no use elsewhere'
process.env.HAYWIRE_TEST_CA = certificate

beforeEach(timeStandsStill)

const targetAt = (port: number, { ca }: Pick<SsmTarget['gui'], 'ca'> = { ca: 'env:HAYWIRE_TEST_CA' }): SsmTarget => ({
  name: 'local',
  system: 'ssm',
  twin: true,
  vip: '127.0.0.1',
  nodes: [],
  bounds: {},
  gui: { url: `https://127.0.0.1:${port}`, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD', ca },
  api: { account: 'a b' },
  capabilities: { nft: false, iptables: false, recorder: false, sql: false },
  workload: { prefix: 'hw', perSecond: 100, cleanUp: 'keep' },
})

const status =
  (code: number): Behaviour =>
  (_request, response) => {
    response.writeHead(code).end()
  }

describe('classifying the response to a create request', () => {
  const table: [string, Behaviour, CreateAnswer][] = [
    ['200', status(200), { phase: 'ok' }],
    ['303, to wherever', status(303), { phase: 'info', error: 'http 303' }],
    ['400, a form that is not understood', status(400), { phase: 'fail', error: 'http 400' }],
    ['401, a token that has expired', status(401), { phase: 'fail', error: 'http 401' }],
    ['403, a user who may not', status(403), { phase: 'fail', error: 'http 403' }],
    ['409, a name that is taken', status(409), { phase: 'fail', error: 'http 409' }],
    ['500', status(500), { phase: 'info', error: 'http 500' }],
    ['502, a proxy that lost its server', status(502), { phase: 'info', error: 'http 502' }],
    ['503, whatever its page says', status(503), { phase: 'info', error: 'http 503' }],
    [
      'a reset',
      (_request, _response, wire) => {
        wire.resetAndDestroy()
      },
      { phase: 'info', error: 'reset' },
    ],
    [
      'a goodbye',
      request => {
        request.socket.end()
      },
      { phase: 'info', error: 'reset' },
    ],
    [
      'half a head',
      request => {
        request.socket.end('HTTP/1.1 200 O')
      },
      { phase: 'info', error: 'reset' },
    ],
    [
      'half a body',
      (request, response) => {
        response.writeHead(200, { 'content-length': 100 }).write('half')
        request.socket.destroySoon()
      },
      { phase: 'info', error: 'reset' },
    ],
  ]
  test.each(table)('%s', async (_what, behaviour, answer) => {
    await using server = await serve(onCreate(behaviour))
    expect(await new SsmAccounts(targetAt(server.port)).create('hw-1')).toEqual(answer)
    // Whatever the outcome, the request is sent only once.
    expect(server.forms.filter(form => form.includes('hw-1'))).toEqual(['name=hw-1&description=made+by+Haywire'])
  })
})

describe('a request that never reached the product created nothing', () => {
  /** Logs in while the product works, then replaces it on the same port with `instead`. */
  async function createAfter(instead: (port: number) => Promise<AsyncDisposable | void>): Promise<CreateAnswer> {
    const server = await serve(wellBehaved)
    const accounts = new SsmAccounts(targetAt(server.port))
    await accounts.logIn(untilEnd())
    await server[Symbol.asyncDispose]()
    const replaced = await instead(server.port)
    const answer = await accounts.create('hw-1')
    await replaced?.[Symbol.asyncDispose]()
    return answer
  }

  test('the port is closed', async () => {
    expect(await createAfter(async () => undefined)).toEqual({ phase: 'fail', error: 'refused' })
  })

  test('a reset before TLS', async () => {
    expect(await createAfter(port => servePlain(socket => socket.resetAndDestroy(), port))).toEqual({
      phase: 'fail',
      error: 'reset',
    })
  })

  test('the server does not speak TLS', async () => {
    expect(await createAfter(port => servePlain(socket => socket.end('SSH-2.0-OpenSSH_9.2\r\n'), port))).toEqual({
      phase: 'fail',
      error: 'ERR_SSL_WRONG_VERSION_NUMBER',
    })
  })

  test("the server's certificate is not trusted", async () => {
    await using server = await serve(wellBehaved)
    expect(await new SsmAccounts(targetAt(server.port, {})).create('hw-1')).toEqual({
      phase: 'fail',
      error: 'log-in: /oauth/token: certificate DEPTH_ZERO_SELF_SIGNED_CERT',
    })
    expect(server.forms).toEqual([])
  })

  describe('silence', () => {
    test('before TLS: fails after 1 s, because nothing was sent', async () => {
      const accepted = Promise.withResolvers<void>()
      const answer = createAfter(port => servePlain(() => accepted.resolve(), port))
      await accepted.promise
      vi.advanceTimersByTime(1000)
      expect(await answer).toEqual({ phase: 'fail', error: 'timeout' })
    })

    test('after sending: the outcome is unknown after 10 s', async () => {
      const taken = Promise.withResolvers<void>()
      await using server = await serve(onCreate(() => taken.resolve()))
      const answer = new SsmAccounts(targetAt(server.port)).create('hw-1')
      await taken.promise
      vi.advanceTimersByTime(10_000)
      expect(await answer).toEqual({ phase: 'info', error: 'timeout' })
    })
  })
})

describe('tokens', () => {
  const logIns = ({ forms }: { forms: string[] }): number => forms.filter(form => form.startsWith('grant_type=')).length

  test.each([401, 403])('an expired token, answered with %i, is renewed and loses no account', async refusal => {
    let created = 0
    await using server = await serve(
      onCreate((request, response, wire) => {
        created += 1
        if (created === 2) status(refusal)(request, response, wire)
        else wellBehaved(request, response, wire)
      }),
    )
    const accounts = new SsmAccounts(targetAt(server.port))
    expect([await accounts.create('hw-1'), await accounts.create('hw-2')]).toEqual([{ phase: 'ok' }, { phase: 'ok' }])
    expect(logIns(server)).toBe(2)
  })

  test('a user without permission is refused, and does not log in again', async () => {
    await using server = await serve(onCreate(status(403)))
    expect(await new SsmAccounts(targetAt(server.port)).create('hw-1')).toEqual({ phase: 'fail', error: 'http 403' })
    expect(logIns(server)).toBe(1)
  })

  test('a refused password is not resent for each account, which would lock the user', async () => {
    await using server = await serve((request, response, wire) => {
      if (request.url === '/oauth/token') response.writeHead(401).end('{"error":"invalid_grant"}')
      else wellBehaved(request, response, wire)
    })
    const accounts = new SsmAccounts(targetAt(server.port))
    const answers = [await accounts.create('hw-1'), await accounts.create('hw-2'), await accounts.create('hw-3')]
    expect(answers).toEqual(
      answers.map(() => ({
        phase: 'fail',
        error: 'log-in: /oauth/token: http 401: {"error":"invalid_grant"}',
      })),
    )
    expect(logIns(server)).toBe(1)
  })
})

describe('a token that expires after a minute', () => {
  function tokensAt(times: number[]): { now: (ms: number) => void; token: UserToken; asked: () => number } {
    let [time, asked] = [0, 0]
    const token = new UserToken(
      async () => {
        asked += 1
        if (times.includes(time)) throw new LogInRefused('no')
        return { bearer: `token ${asked}`, lastsMs: 60_000 }
      },
      () => time,
    )
    return { now: ms => void (time = ms), token, asked: () => asked }
  }

  test('is renewed before it expires', async () => {
    const { now, token } = tokensAt([])
    const seen: string[] = []
    for (const ms of [0, 49_000, 51_000, 90_000]) {
      now(ms)
      seen.push(await token.bearer())
    }
    expect(seen).toEqual(['token 1', 'token 1', 'token 2', 'token 2'])
  })

  test('is requested at most twice, with a delay, if the login is refused', async () => {
    const { now, token, asked } = tokensAt([0, 31_000, 90_000])
    const seen: number[] = []
    for (const ms of [0, 100, 31_000, 90_000, 200_000]) {
      now(ms)
      await expect(token.bearer()).rejects.toThrow('no')
      seen.push(asked())
    }
    expect(seen).toEqual([1, 1, 2, 2, 2])
  })
})

/** A product with these virtual accounts. `lists` and `deletes` say whether it has those routes. */
function keeping(names: string[], { lists = true, deletes = true } = {}): Behaviour {
  return (request, response, wire) => {
    const [, name = '', tokens] = /\/virtual-accounts\/([^/]+)(\/tokens)?$/.exec(request.url ?? '') ?? []
    // A client that has not logged in sees nothing.
    if (tokens && !request.headers.authorization) status(403)(request, response, wire)
    else if (request.method === 'DELETE') {
      if (deletes) names.splice(names.indexOf(name), 1)
      status(deletes ? 200 : 405)(request, response, wire)
    } else if (tokens && name !== 'Default') status(names.includes(name) ? 200 : 404)(request, response, wire)
    else if (request.method === 'GET' && request.url?.endsWith('/virtual-accounts'))
      if (lists) response.end(JSON.stringify({ virtualAccounts: names.map(name => ({ name })) }))
      else status(404)(request, response, wire)
    else wellBehaved(request, response, wire)
  }
}

test('only accounts with the prefix are deleted', async () => {
  const names = ['hw-1', 'not-hw-2', 'hw-3']
  await using server = await serve(keeping(names))
  expect(await new SsmAccounts(targetAt(server.port)).remove('hw-', untilEnd())).toEqual({ removed: 2, left: 0 })
  expect(names).toEqual(['not-hw-2'])
})

test('accounts that REST cannot delete are reported as left', async () => {
  await using server = await serve(keeping(['hw-1'], { deletes: false }))
  expect(await new SsmAccounts(targetAt(server.port)).remove('hw-', untilEnd())).toEqual({ removed: 0, left: 1 })
})

test.each([
  ['that deletes none by REST is told so before anything else is made, with the one that is left', false],
  ['that deletes them by REST is tried with one', true],
  ['that does it as Cisco Software Central does, too', true, true],
])('a real cluster %s', async (_, deletes, asCentral = false) => {
  const names: string[] = []
  const keeps = keeping(names, { deletes: deletes && !asCentral })
  await using server = await serve((request, response, wire) => {
    const gone = /virtual-accounts\/([^/]+)\/delete$/.exec(request.url ?? '')?.[1]
    if (gone !== undefined && asCentral) names.splice(names.indexOf(gone), 1)
    if (gone !== undefined) return status(asCentral ? 200 : 404)(request, response, wire)
    if (request.method !== 'POST' || request.url === '/oauth/token') return keeps(request, response, wire)
    request.once('data', (form: Buffer) => names.push(new URLSearchParams(String(form)).get('name') ?? ''))
    request.once('end', () => response.end('{}'))
  })
  const workload = { prefix: 'hw', perSecond: 1, cleanUp: 'remove' } as const
  const accounts = new SsmAccounts({ ...targetAt(server.port), twin: false, workload })
  const loggedIn = accounts.logIn(untilEnd()).then(
    () => 'in',
    (error: Error) => error.message,
  )
  expect(await loggedIn).toEqual(
    deletes ? 'in' : expect.stringMatching(/cleanUp: keep.* Delete the trial account hw-trial-\w+ manually$/),
  )
  expect(names).toEqual(deletes ? [] : [expect.stringMatching(/^hw-trial-/)])
})

test.each([
  ['keeps them', (text: string) => text, { longest: 128 }],
  ['escapes them', (text: string) => text.replaceAll('<', '&lt;'), undefined],
])('descriptions get content if a real cluster %s', async (_, stored, field) => {
  const server: TestServer = await serve((request, response, wire) => {
    if (request.method !== 'GET' || !request.url?.endsWith('/virtual-accounts'))
      return wellBehaved(request, response, wire)
    const made = server.forms.map(form => Object.fromEntries(new URLSearchParams(form)))
    response.end(JSON.stringify(made.map(({ name, description = '' }) => ({ name, description: stored(description) }))))
  })
  await using _server = server
  const accounts = new SsmAccounts({ ...targetAt(server.port), twin: false })
  await accounts.logIn(untilEnd())
  expect(accounts.field).toEqual(field)
})

test('accounts missing from a paged list are looked up by name', async () => {
  const names = ['hw-1', 'hw-2', 'hw-3']
  const keeps = keeping(names)
  await using server = await serve((request, response, wire) => {
    if (request.method === 'GET' && request.url?.endsWith('/virtual-accounts')) response.end('[{"name":"hw-1"}]')
    else keeps(request, response, wire)
  })
  const accounts = new SsmAccounts(targetAt(server.port))
  for (const name of ['hw-1', 'hw-2', 'hw-3', 'hw-4']) await accounts.create(name)
  const [reader] = accounts.readers({} as never)
  expect((await reader?.read('hw-', untilEnd()))?.toSorted()).toEqual(names)
})

test('an account whose request was never sent is not looked up, unless an earlier one was sent', async () => {
  const outcomes = [true, false, false].map(sent => ({ error: 'timeout', sent }))
  const lookedUp: string[] = []
  const asUser = async ({ method, path }) => {
    if (method === 'POST') return outcomes.shift()
    lookedUp.push(...(/hw-\d/.exec(path) ?? []))
    return { answer: { status: 404 } }
  }
  const accounts = new SsmAccounts(targetAt(1), { asUser } as never)
  for (const name of ['hw-1', 'hw-1', 'hw-2']) await accounts.create(name)
  await accounts.listed('hw', untilEnd())
  expect(lookedUp).toEqual(['hw-1'])
})

test('without a list route, each account is looked up by name', async () => {
  await using server = await serve(keeping(['hw-1', 'hw-3'], { lists: false }))
  const accounts = new SsmAccounts(targetAt(server.port))
  for (const name of ['hw-1', 'hw-2', 'hw-3']) await accounts.create(name)
  const [reader] = accounts.readers({} as never)
  expect((await reader?.read('hw-', untilEnd()))?.toSorted()).toEqual(['hw-1', 'hw-3'])
})

/** What a server sends for an unknown path. */
const nothingThere: [string, Behaviour][] = [
  ['404', status(404)],
  ['405', status(405)],
  ['the page of the application', (_request, response) => void response.end('<!doctype html><title>SSM</title>')],
]

describe.each(nothingThere)(
  'releases have their routes below one prefix or another, and elsewhere %s',
  (_, nothing) => {
    test.each([
      ['all below /backend', ['/backend/oauth/', '/backend/api/']],
      ['tokens below /backend, data not', ['/backend/oauth/', '/api/']],
      ['data below /backend, tokens not', ['/oauth/', '/backend/api/']],
    ])('%s', async (_, places) => {
      const made: (string | undefined)[] = []
      await using server = await serve((request, response, wire) => {
        const { url = '', method } = request
        if (!places.some(place => url.startsWith(place))) return nothing(request, response, wire)
        if (method === 'POST' && url.endsWith('/virtual-accounts')) made.push(url)
        if (url.endsWith('/oauth/token')) response.end('{"access_token":"token-1"}')
        else wellBehaved(request, response, wire)
      })
      expect(await new SsmAccounts(targetAt(server.port)).create('hw-1')).toEqual({ phase: 'ok' })
      expect(made).toEqual([`${places[1]}v1/accounts/a%20b/virtual-accounts`])
    })
  },
)

test.each([
  ['an answer without the list', 200, /expected a list of/],
  ['a refused password', 401, /http 401/],
])("the table's licence and alert lists fail on %s, after one login", async (_, code, expected) => {
  let logins = 0
  await using server = await serve((request, response) => {
    if (request.url?.endsWith('/token')) logins += 1
    response.writeHead(code).end('{"access_token":"t"}')
  })
  const reader = { target: targetAt(server.port), browser: {}, round: {}, signal: untilEnd() }
  for (const name of ['licence-counts', 'licences-by-rest', 'alerts-by-rest']) {
    const entry = readings(reader.target).find(reading => reading.name === name)
    await expect(entry?.read(reader as never)).rejects.toThrow(expected)
  }
  expect(logins).toBe(1)
})
