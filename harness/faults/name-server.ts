// A node's name server is gone, or answers wrongly: whatever it asks, whomever it asks.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '../access.ts'
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { python, requirePython } from '../python.ts'
import { eventually } from '../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed } from './armed-undo.ts'
import { deleteTable, ifTable } from './nft-table.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from './on-node.ts'
import { endProgram, endProgramByHand, proveProgramEnded, startProgram } from './own-program.ts'

/** `gone`: no answer. The others are those of a server that was set up wrongly, or of somebody in between. */
export type DnsFailure = 'gone' | 'wrong address' | 'no such name'

/** An overloaded node takes seconds to start Python, and to ask. */
const answersWithin = '20s'
/** Where wrong answers come from: nobody else listens there. */
const port = 48_053
const program = readFileSync(join(import.meta.dirname, 'name-server.py'), 'utf8')

interface BrokenDns {
  failure: DnsFailure
}

/** `breakDns(node)`: it has none; `breakDns(node, 'wrong address')`: every name is 192.0.2.1. */
export function breakDns(node: NodeLike, failure: DnsFailure = 'gone'): Fault<BrokenDns> {
  const name = nameOf(node)
  return {
    kind: 'name-server',
    node: name,
    parameters: { failure },
    title: {
      gone: message('fault.name-server-gone', 'the name server of {node} is gone', { node: name }),
      'wrong address': message(
        'fault.name-server-has-wrong-address',
        'the name server of {node} has a wrong address for every name',
        { node: name },
      ),
      'no such name': message('fault.name-server-knows-no-name', 'the name server of {node} knows no name', {
        node: name,
      }),
    }[failure],
  }
}

export const nameServerKind: FaultKind<BrokenDns> = {
  name: 'name-server',
  what: 'A node gets no answer from its name server, or a wrong one.',
  details:
    'DNS queries of the node time out, or a small program on the node answers them. Names in /etc/hosts or in a cache still resolve, and containers with a network of their own are not affected.',
  effect: () => 'hurt',
  needs: ['root-shell', 'nft', 'python'],

  async prepare(parameters, node, context) {
    await asRoot(node, requirePython, context)
    await asRoot(node, `nft -c -f - <<'EOF'\n${ruleset(context.lease, parameters.failure)}EOF`, context)
    return parameters
  },

  async inject({ failure }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: end(lease), afterMs: deadlineMs }), context)
    context.armed(`the node reaches its name server again by itself after ${deadlineMs} ms`)
    const answering = failure === 'gone' ? '' : `${startProgram(lease, program, port, failure)}\n`
    await asRoot(node, `${onlyIfArmed(lease)}\n${answering}nft -f - <<'EOF'\n${ruleset(lease, failure)}EOF`, context)
  },

  async prove({ failure }, node, context) {
    return proofOf(
      eventually(
        `a question of ours on ${node} had the answer of a server that is ${failure === 'gone' ? 'gone' : 'wrong'}`,
        async () => {
          const [said = '', caught = ''] = (
            await asRoot(node, `${python} -c ${quote(question)}\n${caughtBy(context.lease)}`, context)
          ).split('\n')
          return {
            value: said,
            satisfied: said === failure && caught !== '',
            observed: `${node} asked for a name: ${said}${caught === '' ? ', though nobody had kept the question' : ''}`,
          }
        },
        { within: answersWithin, every: '100ms', signal: context.signal },
      ),
    )
  },

  async inForce(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, whetherThere(context.lease), context))
    if (said === 'off') return goneWithPower
    return said.trim() === 'there'
      ? { proven: true, evidence: `${node} does not reach its name server` }
      : { proven: false, why: `${node} reaches its name server again` }
  },

  async heal(_parameters, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `(${end(context.lease)}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, whetherThere(context.lease), context))
    if (said === 'off') return goneWithPower
    if (said.trim() !== '') return { proven: false, why: `${node} is still kept from its name server` }
    return proveProgramEnded(node, `nothing stands between ${node} and its name server`, context)
  },

  undo: (_parameters, node, lease) =>
    `as root on ${node}: nft delete table ${table(lease)}; ${endProgramByHand(lease)}; ${disarmByHand(lease)}`,
}

const table = (lease: string): string => `inet haywire_${lease}`

const whetherThere = (lease: string): string => ifTable(table(lease), 'echo there')

/** Whether a question was kept from the server: one that is gone anyway gives no answer either. */
function caughtBy(lease: string): string {
  return `nft list table ${table(lease)} | grep -m 1 -o 'counter packets [1-9][0-9]*' || :`
}

function end(lease: string): string {
  return `${deleteTable(table(lease))}\n${endProgram(lease)}`
}

/** Before anybody else's rules: the server may be one of the node's own, to which they lead the question. */
function ruleset(lease: string, failure: DnsFailure): string {
  return `table ${table(lease)} {\n${failure === 'gone' ? silence : wrongAnswers}}\n`
}

/**
 * A packet that is dropped on its way out fails at once with EPERM, while a dead server makes the resolver wait. So
 * queries are sent to the discard port on loopback and dropped when they arrive. Unlike NAT this keeps no state: it
 * catches sockets that are already open, and lets go of them when the table is deleted.
 */
const silence = `  chain asked {
    type route hook output priority -310; policy accept;
${['udp', 'tcp']
  .map(
    protocol => `    ${protocol} dport 53 ip daddr set 127.0.0.1 ${protocol} dport set 9 counter
    ${protocol} dport 53 ip6 daddr set ::1 ${protocol} dport set 9 counter`,
  )
  .join('\n')}
  }
  chain lost {
    type filter hook prerouting priority -310; policy accept;
    iif lo meta l4proto { udp, tcp } th dport 9 drop
  }
`

/** NAT misses a flow that conntrack already knows. Its true answers are dropped, so that the client opens a new one. */
const wrongAnswers = `  chain asked {
    type nat hook output priority -110; policy accept;
    udp dport 53 counter redirect to :${port}
    tcp dport 53 counter reject with tcp reset
  }
  chain answered {
    type filter hook input priority -110; policy accept;
    tcp flags & rst == rst accept
    meta l4proto { udp, tcp } ct direction reply ct original proto-dst 53 ct reply proto-src != ${port} drop
  }
`

/**
 * Asks the node's own name server, as its configuration has it, and says which failure it met. As a resolver does, it takes
 * an answer from that address alone.
 */
const question = `import re, socket
try:
    found = re.search(r'^\\s*nameserver\\s+(\\S+)', open('/etc/resolv.conf').read(), re.M)
except IOError:
    found = None
try:
    family, _, _, _, server = socket.getaddrinfo(found.group(1) if found else '127.0.0.1', 53, 0, socket.SOCK_DGRAM, 0, socket.AI_NUMERICHOST)[0]
    asking = socket.socket(family, socket.SOCK_DGRAM)
    asking.settimeout(1)
    asking.connect(server)
    asking.send(b'\\x48\\x61\\x01\\x00\\x00\\x01\\x00\\x00\\x00\\x00\\x00\\x00\\x07haywire\\x07example\\x00\\x00\\x01\\x00\\x01')
    answer = bytearray(asking.recv(512))
    print('no such name' if answer[3] & 15 == 3 else 'wrong address' if bytes(answer[-4:]) == b'\\xc0\\x00\\x02\\x01' else 'an answer')
except socket.timeout:
    print('gone')
except socket.error as error:
    print('an error instead of a timeout (%s)' % error)
`
