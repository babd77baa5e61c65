// The flight recorder asks the peer's own console whether it is the configuration primary, and the kernel for its
// connections.
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { expressway } from '../../../../harness/systems/expressway/system.ts'
import { python, pythons } from '../../../python.ts'

const peers = [
  '*c xConfiguration Alternates Peer 1 Address: "192.0.2.1"',
  '*c xConfiguration Alternates Peer 2 Address: "192.0.2.2"',
]

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  test.skipIf(program === '').each([
    ['the primary', ['*c xConfiguration Alternates ConfigurationPrimary: 2', ...peers], true],
    ['another peer', ['*c xConfiguration Alternates ConfigurationMaster: "1"', ...peers], false],
    ['one whose console says nothing of it', ['ERROR: '], null],
  ])('%s', async (_, printed, said) => {
    const folder = mkdtempSync(join(tmpdir(), 'haywire-console-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const console = join(folder, 'console')
    writeFileSync(console, `#!/bin/sh\ncat <<'END'\n${printed.join('\n')}\nEND\n`)
    chmodSync(console, 0o755)
    const script = `import json, socket, sys, threading
${readFileSync(String(expressway.record?.script), 'utf8')}
addresses = lambda: ['192.0.2.2']
class pwd:
    getpwnam = staticmethod(lambda _: pwd)
    pw_shell = json.load(sys.stdin)
print(json.dumps(primary()))`
    expect(await python(script, [], console, program)).toBe(said)
  })

  test.skipIf(program === '')('finds who is connected to a port, by netlink and in /proc', async () => {
    const recorder = readFileSync('harness/probes/on-node/flight-recorder.py', 'utf8')
    const script = `__name__ = 'test'
${readFileSync(String(expressway.record?.script), 'utf8')}
${recorder}
def serve():
    server = socket.socket()
    server.bind(('127.0.0.2', 0))
    server.listen(5)
    return server
def connect(server, source):
    return socket.create_connection(server.getsockname(), source_address=(source, 0))
cluster, other = serve(), serve()
kept = [connect(cluster, '127.0.0.3'), connect(other, '127.0.0.4')]
connect(cluster, '127.0.0.5').close()
port = cluster.getsockname()[1]
found = [sorted(remote_ends(ESTABLISHED, port)), connected(port), connected_by_table(port)]
print(json.dumps(found + [listens(port), listens(kept[0].getsockname()[1])]))`
    const ends = ['127.0.0.2', '127.0.0.3']
    expect(await python(script, [], undefined, program)).toEqual([ends, ends, ends, true, false])
  })
})
