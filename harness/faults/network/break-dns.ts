// DNS failure: every DNS query of a node times out or gets a wrong answer, whichever server it goes to.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { python, requirePython } from '../../python.ts'
import { eventually } from '../../time/eventually.ts'
import { arm, disarm, disarmByHand, onlyIfArmed } from '../armed-undo.ts'
import { deleteTable, ifTable } from './nft-table.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../on-node.ts'
import { endProgram, endProgramByHand, proveProgramEnded, startProgram } from '../own-program.ts'
import { storedId } from '../../history/stored-ids.ts'
import { anyLease, rootRuns, armedRuns } from '../planned.ts'
import { orInPod } from './in-pod.ts'

/** How DNS fails: queries time out (`gone`), resolve to a wrong address, or return NXDOMAIN (`no such name`). */
export type DnsFailure = 'gone' | 'wrong address' | 'no such name'

/** An overloaded node takes seconds to start Python and send a query. */
const answersWithin = '20s'
/** The fake DNS server listens here, where no other service does. */
const port = 48_053
const program = readFileSync(join(import.meta.dirname, 'name-server.py'), 'utf8')

interface BrokenDns {
  failure: DnsFailure
}

/**
 * Breaks DNS on a node. With `breakDns(node)` queries time out; with `breakDns(node, 'wrong address')` every name
 * resolves to 192.0.2.1.
 */
export function breakDns(node: NodeLike, failure: DnsFailure = 'gone'): Fault<BrokenDns> {
  const name = nameOf(node)
  return {
    kind: storedId('fault', 'break-dns'),
    node: name,
    parameters: { failure },
    title: {
      gone: message('fault.name-server-gone', 'DNS queries time out on {node}', { node: name }),
      'wrong address': message(
        'fault.name-server-has-wrong-address',
        'DNS returns a wrong address for every name on {node}',
        { node: name },
      ),
      'no such name': message('fault.name-server-knows-no-name', 'DNS returns NXDOMAIN for every name on {node}', {
        node: name,
      }),
    }[failure],
  }
}

const onNode: FaultKind<BrokenDns> = {
  name: storedId('fault', 'break-dns'),
  what: "DNS failure: a node's queries time out or get wrong answers.",
  details:
    'Wrong answers come from a small program on the node. Names in /etc/hosts or in a cache still resolve, and ' +
    'containers with their own network are not affected.',
  effect: () => 'hurt',
  needs: ['root-shell', 'basic-nft', 'python'],
  step: faultStep({
    parameters: { how: optional(takes.oneOf('gone', 'wrong address', 'no such name')) },
    make: (node, { how }) => breakDns(node, how),
  }),
  examples: [
    {
      name: 'no-name-server',
      says: 'has no DNS',
      code: node => `breakDns(${node})`,
      imports: 'breakDns',
      since: 1,
      order: 8,
    },
  ],

  async prepare(parameters, node, context) {
    await asRoot(node, requirePython, context)
    await asRoot(node, `nft -c -f - <<'EOF'\n${ruleset(context.lease, parameters.failure)}EOF`, context)
    return parameters
  },

  async inject({ failure }, node, context) {
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: end(lease), afterMs: deadlineMs }), context)
    context.armed(`the node restores DNS automatically after ${deadlineMs} ms`)
    const answering = failure === 'gone' ? '' : `${startProgram(lease, program, port, failure)}\n`
    await asRoot(node, `${onlyIfArmed(lease)}\n${answering}nft -f - <<'EOF'\n${ruleset(lease, failure)}EOF`, context)
  },

  async prove({ failure }, node, context) {
    return proofOf(
      eventually(
        `a test DNS query on ${node} ${failure === 'gone' ? 'times out' : 'gets a wrong answer'}`,
        async () => {
          const [said = '', caught = ''] = (
            await asRoot(node, `${python} -c ${quote(question)}\n${caughtBy(context.lease)}`, context)
          ).split('\n')
          return {
            value: said,
            satisfied: said === failure && caught !== '',
            observed: `DNS query on ${node}: ${said}${caught === '' ? ', but the fault did not intercept it' : ''}`,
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
      ? { proven: true, evidence: `${node} cannot reach its DNS server` }
      : { proven: false, why: `${node} reaches its DNS server again` }
  },

  async heal(_parameters, node, context) {
    await unlessOff(node, context, () =>
      asRoot(node, `(${end(context.lease)}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed(_parameters, node, context) {
    const said = await unlessOff(node, context, () => asRoot(node, whetherThere(context.lease), context))
    if (said === 'off') return goneWithPower
    if (said.trim() !== '') return { proven: false, why: `DNS is still blocked on ${node}` }
    return proveProgramEnded(node, `DNS is no longer blocked on ${node}`, context)
  },

  plan: ({ failure }, node) => ({
    do: [
      ...armedRuns(node, `nft -f - <<'EOF'\n${ruleset(anyLease, failure)}EOF`),
      ...(failure === 'gone' ? [] : [rootRuns(node, `start name-server.py on port ${port}`)]),
    ],
    proof: [rootRuns(node, `look up haywire.example; ${caughtBy(anyLease)}`)],
    undo: [rootRuns(node, end(anyLease))],
  }),

  undo: (_parameters, node, lease) =>
    `as root on ${node}: nft delete table ${table(lease)}; ${endProgramByHand(lease)}; ${disarmByHand(lease)}`,
}

export const breakDnsKind = orInPod(onNode)

const table = (lease: string): string => `inet haywire_${lease}`

const whetherThere = (lease: string): string => ifTable(table(lease), 'echo there')

/** Whether the rules intercepted a query. A timeout proves nothing, since the real server may be down. */
function caughtBy(lease: string): string {
  return `nft list table ${table(lease)} | grep -m 1 -o 'counter packets [1-9][0-9]*' || :`
}

function end(lease: string): string {
  return `${deleteTable(table(lease))}\n${endProgram(lease)}`
}

/** Runs before all other rules, which may redirect queries to a DNS server on the node itself. */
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

/** Queries the node's configured DNS server and prints the failure. Like a resolver, it ignores other senders. */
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
