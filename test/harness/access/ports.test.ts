// The user's commands take a node's switch ports down and up, and errors include their output.
import { expect, test } from 'vitest'
import { commandPorts } from '../../../harness/access/ports.ts'

const { signal } = new AbortController()
const ports = (commands: object): ReturnType<typeof commandPorts> =>
  commandPorts({ driver: 'commands', status: 'echo up', cut: 'true', mend: 'true', ...commands }, 'node-1', '5s')

test('each command knows its node and network, and the state is read back', async () => {
  const own = ports({ status: 'test "$HAYWIRE_NODE $HAYWIRE_NETWORK" = "node-1 heartbeat" && echo cut || echo up' })
  expect(await own.isCut('heartbeat', signal)).toBe(true)
  expect(await own.isCut('public', signal)).toBe(false)
  await own.cut('heartbeat', signal)
  await own.mend('public', signal)
})

test('they are run in their folder, whichever process runs them', async () => {
  const own = ports({ status: 'cd .. && test "$PWD" = / && echo cut', folder: '/tmp' })
  expect(await own.isCut('public', signal)).toBe(true)
})

test.each([
  ['up', false],
  ['cut', true],
  ['vnet0 up', false],
  ['vnet0 down', true],
])('%s, also as virsh domif-getlink has it', async (printed, cut) => {
  expect(await ports({ status: `echo ${printed}` }).isCut('public', signal)).toBe(cut)
})

test('a refusal is ignored if the port already has the wanted state', async () => {
  await ports({ status: 'echo cut', cut: 'echo it is down >&2; exit 1' }).cut('public', signal)
})

test.concurrent.each([
  [
    'refuses',
    { cut: 'echo wrong community >&2; exit 3' },
    'the network command for node-1 on public exited with 3: echo wrong community >&2; exit 3\nwrong community',
  ],
  [
    'lies',
    { cut: 'echo done' },
    /^the network command for node-1 on public succeeded and printed "done" \(echo done\), but not within 5s: it is cut\n.*: its status is up$/,
  ],
  [
    'prints something else',
    { status: 'echo port 7' },
    /but not within 5s: it is cut\n.*: the network command for node-1 on public must print up or cut, but printed "port 7": echo port 7$/,
  ],
  [
    'hangs',
    { cut: 'echo password:; sleep 60' },
    /^the network command for node-1 on public \(echo password:; sleep 60\) did not exit within [\d.]+ s, and had printed "password:"$/,
  ],
])('one that %s', async (how, commands, message) => {
  const soon = AbortSignal.timeout(how === 'hangs' ? 5000 : 60_000)
  await expect(ports(commands).cut('public', soon)).rejects.toThrow(message)
})

test.for([
  ['eth1 up\neth2 up', false],
  ['cut\ncut', true],
  ['eth1 up\neth2 down', 'unknown'],
  ['not up', 'unknown'],
  ['', 'unknown'],
])('every port counts: %j', async ([printed, cut]) => {
  expect(
    await ports({ status: `echo '${printed}'` })
      .isCut('public', signal)
      .catch(() => 'unknown'),
  ).toBe(cut)
})
