// Tests connectivity between the nodes as an administrator would: with ping, and by connecting to consul's ports.
import { quote } from '../../../access.ts'
import { message } from '../../../message.ts'
import { storageNetwork } from '../networks.ts'
import type { Zstack } from './expectations.ts'
import { completed } from '../../../access/unanswered.ts'

/** Consul's server and gossip ports (HashiCorp, "Required Ports"). */
const consulPorts = [8300, 8301]
/** The end-to-end MTU (全链路MTU) of a storage network whose switches support jumbo frames. */
const jumboBytes = 9000
/** The exit code of a shell that does not find a command. */
const withoutPing = 127
/** What IPv4 and ICMP add to the payload of a ping, in bytes. */
const headerBytes = 28

/** Expects every node to reach all others, by ping and on Consul's port. */
export async function expectPeersReached({ cluster, story }: Zstack): Promise<void> {
  for (const node of cluster.nodes) {
    const others = cluster.nodes.filter(({ name }) => name !== node.name)
    const addresses = others.flatMap(other => Object.values(other.addresses))
    const asked = async (
      command: string,
      signal: AbortSignal,
    ): Promise<{ value: string; satisfied: boolean; observed: string }> => {
      const result = await cluster.access.root(node.name).run(command, { signal, timeoutMs: 20_000 })
      if (result.code === withoutPing)
        throw new Error(`ping is not installed on ${node}. Install it to test the networks.`)
      const { stdout, stderr } = completed(`the root shell of ${node}`, result)
      const missed = (stdout + stderr).trim()
      return { value: missed, satisfied: missed === '', observed: missed || 'all of them' }
    }
    await story.expect(message('step.whom-reaches', 'ping from {node} to the other nodes', { node }), {
      check: 'console-as-documented',
      expected: `a reply to an unfragmented ping from ${addresses.join(', ')}`,
      rows: ['ZST-05', 'ZST-07'],
      look: signal =>
        asked([`command -v ping >/dev/null || exit ${withoutPing}`, ...addresses.map(ping)].join('\n'), signal),
    })
    await story.expect(
      message('step.size-of-frames-between-and-storage', 'the MTU of {node} on the storage network', {
        node,
      }),
      {
        check: 'console-as-documented',
        // Haywire cannot know whether a real cluster's switches support jumbo frames.
        needs: ['manual-setup'],
        expected: `${jumboBytes} bytes`,
        rows: ['ZST-07'],
        async look(signal) {
          const size = `cat /sys/class/net/${cardTo(others[0]?.addresses[storageNetwork] ?? '')}/mtu`
          const { stdout } = await cluster.access.root(node.name).run(size, { signal, timeoutMs: 20_000 })
          return { value: stdout, satisfied: Number(stdout) === jumboBytes, observed: `${stdout.trim()} bytes` }
        },
      },
    )
    await story.expect(message('step.with-whose-consul-connected', 'the consul connections of {node}', { node }), {
      check: 'console-as-documented',
      expected: `ports ${consulPorts.join(' and ')} open on every other node, and an established connection on the first port`,
      rows: ['ZST-02'],
      look: signal =>
        asked(
          [
            ...others.flatMap(other => {
              const address = other.addresses[storageNetwork] ?? Object.values(other.addresses)[0] ?? ''
              return consulPorts.map(port => connect(address, port))
            }),
            inUse,
          ].join('\n'),
          signal,
        ),
    })
  }
}

/** Prints the address if a ping of the interface's full MTU gets no reply. */
function ping(address: string): string {
  const to = quote(address)
  return `ping -n -q -c1 -W2 -M do -s $(($(cat /sys/class/net/${cardTo(address)}/mtu) - ${headerBytes})) ${to} >/dev/null 2>&1 || echo "no answer from "${to}`
}

function cardTo(address: string): string {
  return `$(ip -o route get ${quote(address)} | sed -E 's/.* dev (\\S+) .*/\\1/')`
}

function connect(address: string, port: number): string {
  return `timeout 2 bash --norc -c ${quote(`: < /dev/tcp/${address}/${port}`)} 2>/dev/null || echo "no connection to "${quote(`${address}:${port}`)}`
}

/** Followers connect only to the leader, so each node has at least one connection. 206C is port 8300 in hexadecimal. */
const inUse = `cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk '$4 == "01" && ($2 ~ /:206C$/ || $3 ~ /:206C$/) { found = 1 } END { if (!found) print "no established connection on port ${consulPorts[0]}" }'`
