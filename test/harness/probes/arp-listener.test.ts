// The test host's ARP listener, with real kernels in network namespaces.
import { execFile, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { searchPath } from '../../../harness/host/programs.ts'
import { missingPrograms } from '../../../scripts/test-programs.ts'
import type { Captured, Step } from './arp-network.ts'

const env = { ...process.env, PATH: searchPath() }
const unable =
  missingPrograms(['ip', 'ping']) ||
  (spawnSync('unshare', ['--net', 'true']).status !== 0 && 'there can be no network namespaces here')

const vip = '10.0.0.10'
const listen = { listen: vip }
const takes = (on: 'n1' | 'n2'): Step => ({ on, run: `ip address add ${vip}/24 dev eth0` })
const releases: Step = { on: 'n1', run: `ip address del ${vip}/24 dev eth0` }
const pinged: Step = { on: 'host', run: `ping -c 1 ${vip} >/dev/null` }

/** Each sample as text, and what the commands printed. */
async function captured(steps: Step[], wrapper: string[] = []): Promise<{ said: string[]; printed: string[] }> {
  const command = [...wrapper, process.execPath, join(import.meta.dirname, 'arp-network.ts'), JSON.stringify(steps)]
  const { stdout } = await promisify(execFile)('unshare', ['--net', ...command], { env })
  const { samples, printed } = JSON.parse(stdout) as Captured
  const said = samples.map(({ value, error }) => {
    const { kind, node, broadcasts } = Object(value) as Record<string, unknown>
    return error ?? `${String(kind)} of ${String(node)}${broadcasts ? ', broadcasts pass' : ''}`
  })
  return { said, printed: printed.filter(Boolean) }
}

describe.skipIf(unable)(`on the address's network${unable ? ` (skipped: ${unable})` : ''}`, () => {
  test('asks again while two nodes answer', async () => {
    const { said } = await captured([takes('n1'), takes('n2'), listen])
    expect(said.toSorted()).toEqual([...Array(8).fill('reply of n1'), ...Array(8).fill('reply of n2')])
  })

  test('hears an announcement', async () => {
    const announces: Step = {
      on: 'n2',
      run: 'echo 1 > /proc/sys/net/ipv4/conf/eth0/arp_notify; ip link set eth0 address 02:00:00:00:00:02',
    }
    const { said } = await captured([takes('n1'), listen, releases, takes('n2'), announces, { untilOwner: 'n2' }])
    expect([said[0], said.at(-1)]).toEqual(['reply of n1', 'gratuitous of n2, broadcasts pass'])
  })

  test("leaves this host's cache stale after a silent takeover, and asks once the kernel has found out", async () => {
    const stale: Step = { on: 'host', run: `ping -c 2 -W 1 ${vip} >/dev/null || echo unreachable` }
    const forgets: Step = { on: 'host', run: 'ip neighbour flush dev lan' }
    const steps = [takes('n1'), pinged, listen, releases, takes('n2'), stale, forgets, pinged, { untilOwner: 'n2' }]
    const { said, printed } = await captured(steps)
    expect([[...new Set(said)], printed]).toEqual([['reply of n1', 'reply of n2'], ['unreachable']])
  })

  test('takes a router with proxy ARP for no node', async () => {
    const proxies: Step = {
      on: 'router',
      run: `cd /proc/sys/net/ipv4; echo 1 > ip_forward
        echo 1 > conf/eth0/proxy_arp_pvlan; echo 0 > neigh/eth0/proxy_delay`,
    }
    const { said } = await captured([takes('n1'), proxies, listen])
    expect(said.toSorted()).toEqual(['reply of n1', 'reply of null'])
  })

  test.for<[string, string[]]>([
    ['10.0.0.1', []],
    ['10.0.0.100', []],
    ['127.0.0.1', []],
    ['10.0.1.10', ["the test host is not on its network (add `client`, a machine on the address's network)"]],
    ['fd00::10', ['IPv6 has no ARP, and neighbour discovery is not captured']],
    [vip, ['no machine answered a request from the test host']],
  ])('for the address %s it records %j', async ([address, said]) => {
    expect((await captured([{ listen: address }])).said).toEqual(said)
  })

  test('says so if it may not open raw sockets', async () => {
    const { said } = await captured([takes('n1'), listen], ['setpriv', '--bounding-set', '-net_raw'])
    expect(said).toEqual([
      'the test host needs Python 3.6 and raw sockets ' +
        "(run as root, or add `client`, a machine on the address's network)",
    ])
  })
})
