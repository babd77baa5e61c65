// A name server that is gone makes lookups wait, as a dead one does, and sockets that are already open are no exception.
import { describe, expect, test } from 'vitest'
import { breakDns, breakDnsKind } from '../../../../harness/faults/network/break-dns.ts'
import { inject, noSandbox, sandbox, type Sandbox } from '../sandbox.ts'

const node = 'primary-node'

/** With a server that echoes, and with conntrack at work, as on a node with a firewall. */
async function withServer(): Promise<Sandbox> {
  const machine = await sandbox()
  await machine.sh(`nft 'table inet firewall { chain out { type nat hook output priority 0; ct state new accept; }; }'
python3 - >/dev/null 2>&1 <<'EOF' &
import socket
server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
server.bind(('127.0.0.1', 53))
open('/run/listening', 'w')
while True:
    server.sendto(b'true answer', server.recvfrom(512)[1])
EOF
until [ -e /run/listening ]; do sleep 0.02; done`)
  return machine
}

/** Always from the same port, like a proxy that keeps its socket. */
const ask = (server = '127.0.0.1', type = 'DGRAM'): string => `python3 - <<'EOF'
import socket
client = socket.socket(socket.AF_INET${server.includes(':') ? '6' : ''}, socket.SOCK_${type})
client.bind(('', 40000))
client.settimeout(1)
try:
    client.connect(('${server}', 53))
    client.send(b'question')
    print(client.recv(512).decode())
except OSError as error:
    print(error)
EOF`

describe.skipIf(noSandbox)(`a DNS fault${noSandbox}`, () => {
  test("makes the C library's lookup wait for its timeout", async () => {
    const { access, sh } = await sandbox()
    await using _gone = await inject(access, breakDnsKind, breakDns(node))
    const started = performance.now()
    await sh("! RES_OPTIONS='timeout:2 attempts:1' getent -s dns hosts 127.0.0.9")
    expect(performance.now() - started).toBeGreaterThan(2000)
  })

  test('is silent over UDP and TCP, IPv4 and IPv6, and leaves nothing behind for an open socket', async () => {
    const { access, sh } = await withServer()
    expect(await sh(ask())).toBe('true answer')
    const gone = await inject(access, breakDnsKind, breakDns(node))
    const questions = [ask(), ask('127.0.0.1', 'STREAM'), ask('::1'), ask('::1', 'STREAM')]
    expect((await sh(questions.join('\n'))).split('\n')).toEqual(questions.map(() => 'timed out'))
    await gone.heal()
    expect(await sh(ask())).toBe('true answer')
  })

  test('with wrong answers lets no true answer through to an open socket', async () => {
    const { access, sh } = await withServer()
    expect(await sh(ask())).toBe('true answer')
    await using _wrong = await inject(access, breakDnsKind, breakDns(node, 'wrong address'))
    expect(await sh(ask())).toBe('timed out')
  })
})
