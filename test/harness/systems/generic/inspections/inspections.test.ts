// `checks` and `inSync`: what a file may say, and what their commands and URLs must give.
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { AccessError, type Access } from '../../../../../harness/access.ts'
import { findBrowser, KeptBrowser } from '../../../../../harness/access/browser/browser.ts'
import { NoteTaker } from '../../../../../harness/scenario/steps/notes.ts'
import { lookAtItem } from '../../../../../harness/systems/generic/inspections/in-sync.ts'
import { lookAtCheck } from '../../../../../harness/systems/generic/inspections/named-check.ts'
import { trials } from '../../../../../harness/systems/generic/inspections/setup.ts'
import { Sources } from '../../../../../harness/systems/generic/inspections/sources.ts'
import { nodeIn } from '../../../../../harness/sources/text.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { localShell } from '../../../../local-shell.ts'
import { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { trioWith } from '../trio.ts'
import { confirmed } from '../../../../../harness/sources/confirmed.ts'
import { hasWords } from '../../../../../harness/text/words.ts'
import { placesOf } from '../../../../../harness/sources/where.ts'

function accessWith(key: 'checks' | 'inSync', entry: object): Access<GenericTarget> {
  const target = trioWith(
    'endpoints: { web: "http://127.0.0.1/" }',
    'onNodes: { isPrimary: test $HAYWIRE_NODE = n1 }',
    'guarantees: [minority-holds-nothing]',
    `${key}: { it: ${JSON.stringify(entry)} }`,
  )
  return new MemoryCluster({ root: localShell, target }) as Access as Access<GenericTarget>
}

/** What `target check` prints. */
async function tried(key: 'checks' | 'inSync', entry: object): Promise<string> {
  const access = accessWith(key, entry)
  const said = await trials(access.target)[0]
    ?.see(access, untilEnd())
    .catch((error: Error) => `${error instanceof AccessError ? 'NO ACCESS' : 'FAILS'} ${error.message}`)
  return String(said).replaceAll(/digest \w+/g, 'digest D')
}

const failsEverywhere = (key: string): string =>
  `FAILS \`${key}.it\` fails on every node before any fault, so it is probably wrong: `

test.each([
  ['checks', { command: 'a', url: 'http://NODE/' }, 'needs exactly one of'],
  ['checks', { command: 'a', steps: [{ click: 'b' }] }, 'does not apply to a `command`'],
  ['checks', { command: 'a', exitCode: 'any', absent: 'b' }, 'needs `expect` or `primary`'],
  ['checks', { command: 'a', absent: '$HAYWIRE_PRIMRY' }, '$HAYWIRE_PRIMRY is not one of'],
  ['checks', { command: 'a', primary: 'Leader (?:is)' }, 'needs a group'],
  ['checks', { command: 'a', on: ['n3'] }, 'there is no node n3'],
  ['checks', { command: 'a', on: 'primary', when: 'no-quorum' }, 'without quorum there is no primary'],
  ['checks', { url: 'http://127.0.0.1/', on: 'primary' }, 'is read only once'],
  ['checks', { page: 'http://NODE/', expect: 'a', loginSteps: [{ fill: 'Password', with: 'b' }] }, 'is a secret'],
  ['inSync', { clientCommand: 'a', change: { do: 'b', undo: 'c' } }, 'read on at least two nodes'],
  ['inSync', { page: 'http://NODE/' }, 'needs `expect` or `only`'],
  ['inSync', { command: 'a', exitCode: 'any' }, 'equal errors would count as in sync'],
] as const)('%s refuses %j', (key, entry, message) => {
  expect(() => accessWith(key, entry)).toThrow(message)
})

test.each([
  ['Leader: node-10', 'Leader: node-1', false],
  ['Leader:\t \x1b[1mnode-1.example.com', 'Leader: node-1', true],
  ['db-b', 'db', false],
  ['inactive', 'active', false],
  ['inet 192.0.2.100/24', '192.0.2.10', false],
  ['inet 192.0.2.10/24', '192.0.2.10', true],
])('%j has the words %j: %s', (text, words, found) => {
  expect(hasWords(text, words)).toBe(found)
})

test.each([
  [
    { command: 'echo at $HAYWIRE_PRIMARY', expect: 'at $HAYWIRE_PRIMARY' },
    'n1 and n2 showed "at n1", while n1 is primary\n| at n1',
  ],
  [{ clientCommand: 'echo $HAYWIRE_NODE', on: 'standbys' }, 'n2 succeeded: "n2", while n1 is primary\n| n2'],
  [
    { command: 'echo no quorum >&2; exit 2', exitCode: 2, expect: 'no quorum' },
    'n1 and n2 showed "no quorum"\n| no quorum',
  ],
  [
    { command: 'echo at n10', expect: 'at $HAYWIRE_PRIMARY' },
    failsEverywhere('checks') + 'n1 and n2 did not show "at n1", but "at n10", while n1 is primary\n| at n10',
  ],
  [
    { command: 'echo at db@$HAYWIRE_NODE', primary: 'at (.+)' },
    'FAILS n2 named n2 as primary, while n1 is primary\n| at db@n2',
  ],
  [{ command: 'echo ok; exit 1', expect: 'ok' }, failsEverywhere('checks') + 'n1 and n2 exited 1: "ok"\n| ok'],
  [
    { command: 'echo FAILED token=abc', absent: 'FAILED' },
    failsEverywhere('checks') + 'n1 and n2 showed "FAILED token=…"\n| FAILED token=…',
  ],
  [{ command: 'true', absent: 'ERROR' }, failsEverywhere('checks') + 'n1 and n2 showed nothing'],
  [
    { command: 'echo not healthy', expect: 'healthy' },
    failsEverywhere('checks') + 'n1 and n2 did not show "healthy", but "not healthy"\n| not healthy',
  ],
  [
    { command: 'printf "waiting\\rready  "', expect: 'ready', absent: 'waiting' },
    'n1 and n2 showed "ready" and no "waiting"\n| ready',
  ],
  [
    { command: 'echo Error: no socket >&2', absent: 'OFFLINE' },
    failsEverywhere('checks') +
      'n1 and n2 printed the error "Error: no socket", but reported success: fix it, and add `expect`\n' +
      '| Error: no socket',
  ],
  [{ command: 'echo error: 0', absent: 'OFFLINE' }, 'n1 and n2 showed no "OFFLINE"\n| error: 0'],
  [{ clientCommand: 'echo n2 down', absent: '$HAYWIRE_NODE down' }, 'FAILS n2 showed "n2 down"\n| n2 down'],
  [{ command: 'yes' }, failsEverywhere('checks') + 'n1 and n2 gave more than 256 KiB of text'],
  [{ command: 'echo up', expect: 'up', when: 'step' }, 'only checked by steps; now: n1 and n2 showed "up"\n| up'],
  [
    { command: 'true', when: 'no-quorum' },
    'FAILS it holds on the healthy cluster too, so it cannot show a loss of quorum',
  ],
])('the check %j', async (check, said) => {
  expect(await tried('checks', check)).toBe(said)
})

test.each([
  [{ command: 'echo a; echo on $HAYWIRE_NODE', ignore: '^on' }, '1 line with the digest D, on n1 and n2\n| a'],
  [
    { command: 'echo a', on: ['n1'] },
    '1 line with the digest D, on n1; only one copy was read, so no nodes were compared with each other\n| a',
  ],
  [{ command: 'echo a; echo on $HAYWIRE_NODE' }, 'FAILS n2 differed from n1: -"on n1" +"on n2"'],
  [{ command: 'echo key=$HAYWIRE_NODE' }, 'FAILS n2 differed from n1: -"key=… (digest D)" +"key=… (digest D)"'],
  [{ command: 'echo $HAYWIRE_NODE', confidential: true }, 'FAILS n2 differed from n1: -"… (digest D)" +"… (digest D)"'],
  [
    { command: 'echo -----BEGIN PRIVATE KEY-----; echo $HAYWIRE_NODE' },
    'FAILS n2 differed from n1: -"… (digest D)" +"… (digest D)"',
  ],
  [{ command: 'echo gone >&2', on: ['n1'] }, 'FAILS n1 gave no line to compare: "gone"'],
  [{ command: 'echo a; exit 1' }, failsEverywhere('inSync') + 'n1 and n2 exited 1: "a"'],
  [{ clientCommand: '(echo 0; false) | cat' }, 'FAILS the command exited 1: "0"'],
  [
    { command: 'echo NOAUTH Authentication required.' },
    failsEverywhere('inSync') + 'n1 and n2 could not answer: "NOAUTH Authentication required."',
  ],
  [{ command: 'md5sum /dev/null; echo a', only: '^a' }, '1 line with the digest D, on n1 and n2\n| a'],
  [{ command: 'true | md5sum; echo a', on: ['n1'] }, 'FAILS n1 gave the checksum of empty input'],
  [{ command: 'printf "a\\n\\033[1mon $HAYWIRE_NODE"', ignore: '^on' }, '1 line with the digest D, on n1 and n2\n| a'],
  [{ command: 'printf "a%200s" $HAYWIRE_NODE' }, 'FAILS n2 differed from n1: -"… n1" +"… n2"'],
  [{ command: '(echo 0; false) | cat' }, failsEverywhere('inSync') + 'n1 and n2 exited 1: "0"'],
  [{ command: 'true | sha256sum', on: ['n1'] }, 'FAILS n1 gave the checksum of empty input'],
  [
    { command: 'printf "\\377"', on: ['n1'] },
    'FAILS n1 gave something that is not UTF-8 text: pipe it through iconv or sha256sum',
  ],
  [{ command: 'seq 2001', on: ['n1'] }, 'FAILS n1 gave more than 2000 lines: pipe it through sha256sum'],
])('the item %j', async (item, said) => {
  expect(await tried('inSync', item)).toBe(said)
})

test('an item that changed on all nodes alike differs from before', async () => {
  const item = { command: 'echo seats 5' }
  const sources = new Sources(accessWith('inSync', item), new KeptBrowser())
  const places = placesOf(item, sources.target.nodes)
  expect(await lookAtItem('it', item, { places, before: ['seats 50'], sources }, untilEnd())).toEqual({
    value: undefined,
    satisfied: false,
    observed: 'n1 and n2 differed from before the first fault: -"seats 50" +"seats 5"',
  })
})

test('a URL follows redirects, may name the primary, and needs a good status', async () => {
  const server = createServer(({ url }, response) =>
    response.writeHead({ '/n1': 302, '/status': 200 }[url ?? ''] ?? 503, { location: '/status' }).end('fine'),
  ).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  expect(await tried('checks', { url: `${site}/$HAYWIRE_PRIMARY`, expect: 'fine' })).toBe(
    `${site}/n1 showed "fine", while n1 is primary\n| fine`,
  )
  expect(await tried('checks', { url: `${site}/n2`, expect: 'fine' })).toBe(
    `FAILS ${site}/n2 answered 503: "fine"\n| fine`,
  )
})

test.skipIf(!findBrowser())(
  'a page that fails its check has a screenshot even if it is closed afterwards',
  async () => {
    const server = createServer((_, response) => response.setHeader('content-type', 'text/html').end('<p>No quorum'))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const browser = new KeptBrowser()
    onTestFinished(() => browser.close().then(() => void server.close()))
    const page = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
    const check = { page, expect: ['Healthy'] }
    const sources = new Sources(accessWith('checks', check), browser)
    const reach = { intact: [], impaired: [] }
    using taker = new NoteTaker()
    await taker.during(() => lookAtCheck('it', check, { reach, sources }, untilEnd()))
    await sources.closePages()
    expect(Buffer.from((await taker.notes[0]?.picture?.()) ?? []).toString('latin1', 1, 4)).toBe('PNG')
  },
)

test.each([
  ['[ db-1 ]', 'db-1.example.com'],
  ['db-1.example.org', undefined],
  ['web', undefined],
  ['web.west', 'web.west'],
])('%s names the node %s', (text, node) => {
  expect(
    nodeIn(
      text,
      ['db-1.example.com', 'web.east', 'web.west'].map(name => ({ name, addresses: {} })),
    ),
  ).toBe(node)
})

test.each([
  ['checks', '', { expect: 'Acme' }, true],
  ['checks', '', { absent: 'OFFLINE' }, true],
  ['inSync', '', {}, true],
  ['checks', '', { expect: 'Sign in' }, false],
  ['checks', 'n1,n2', { absent: 'OFFLINE' }, false],
] as const)('%s on a login form beside %j, with %j, has checked nothing: %s', async (key, beside, keys, isEmpty) => {
  const server = createServer((_, response) => response.end(`Acme ${beside}\n<input type="password">\nSign in`))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close())
  const said = await tried(key, { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, ...keys })
  expect(said).toMatch(isEmpty ? /^FAILS .* has a login page that passes too/ : /^http\S+ showed /)
})

test.each([
  ['one bad reading', (count: number) => count !== 2, true],
  ['two bad readings of three', (count: number) => count % 3 === 1, false],
])('whether an assertion can pass with %s', async (_, isGood, passes) => {
  let count = 0
  const look = confirmed(async () => ({ value: undefined, satisfied: isGood((count += 1)), observed: '' }))
  const polls: boolean[] = []
  while (polls.length < 20) polls.push((await look(untilEnd())).satisfied)
  expect(polls.includes(true)).toBe(passes)
})
