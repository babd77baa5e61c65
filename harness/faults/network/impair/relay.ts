// Impairs links on kernels without netem: a relay program on the node intercepts outgoing packets, and delays or drops
// them.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '../../../access.ts'
import { clocksInNs, python, requirePython } from '../../../python.ts'
import { familyOf } from '../partition/firewall.ts'
import type { Plan } from '../partition/survey.ts'
import { ifTable } from '../nft-table.ts'
import { impairedPeers, outgoing, type Impairer } from './impairment.ts'

/** Marks relayed packets, so that they are not intercepted again. */
const mark = 0x4861
const program = readFileSync(join(import.meta.dirname, 'relay.py'), 'utf8')
/** Timeout for the relay's start, in tenths of a second: an overloaded node takes seconds to start Python. */
const startTenths = 100

export const relay: Impairer = {
  name: 'relay',
  check: ({ lease, plan }) => `${requirePython}
if ls /sys/class/net | grep -qE '^hw[0-9a-f]{8}-0i$'; then echo 'another impairment is in force' >&2; exit 1; fi
nft -c -f - <<'EOF'
${ruleset(lease, plan, () => 'lo')}EOF`,
  begin: ({ lease, plan, impairment }) => {
    const options = {
      cards: Object.fromEntries(outgoing(plan).map(({ card }, index) => [card, pair(lease, index).exit])),
      mark,
      counts: countsFile(lease),
      ...impairment,
    }
    return `set -e
${outgoing(plan)
  .map((_link, index) => {
    const { entry, exit } = pair(lease, index)
    // The large MTU lets whole segments pass. Nothing else on the node may use these cards.
    return `ip link add ${entry} mtu 65535 type veth peer name ${exit} mtu 65535
for card in ${entry} ${exit}; do ip link set $card addrgenmode none 2>/dev/null || :; ip link set $card up; done`
  })
  .join('\n')}
cat > ${programFile(lease)} <<'EOF'
${clocksInNs}
${program}EOF
# A relay that ends lets everything pass again.
setsid sh -c ${quote(`${python} ${programFile(lease)} ${quote(JSON.stringify(options))}; ${end(lease, plan)}`)} </dev/null >${logFile(lease)} 2>&1 &
for tenth in $(seq ${startTenths}); do [ -e ${countsFile(lease)} ] && break; sleep 0.1; done
[ -e ${countsFile(lease)} ] || { cat ${logFile(lease)} >&2; exit 1; }
nft -f - <<'EOF'
${ruleset(lease, plan, index => pair(lease, index).entry)}EOF`
  },
  end: ({ lease, plan }) => end(lease, plan),
  whetherThere: ({ lease }) => ifTable(table(lease), 'echo there'),
  counters: ({ lease }) => `cat ${countsFile(lease)}`,
  counted: text =>
    new Map(
      [...text.matchAll(/^(\S+) (\d+) (\d+)$/gm)].map(([, card = '', packets, lost]) => [
        card,
        { packets: Number(packets), lost: Number(lost) },
      ]),
    ),
  undo: (lease, cards) =>
    [
      `nft delete table ${table(lease)}`,
      ...cards.map((_card, index) => `ip link del ${pair(lease, index).entry}`),
    ].join('; '),
}

/** A veth pair: what enters one end comes out of the other. */
const pair = (lease: string, index: number): { entry: string; exit: string } => ({
  entry: `hw${lease}-${index}i`,
  exit: `hw${lease}-${index}o`,
})
const table = (lease: string): string => `netdev haywire_${lease}`
const programFile = (lease: string): string => `/run/haywire-${lease}.py`
const countsFile = (lease: string): string => `/run/haywire-${lease}.counts`
const logFile = (lease: string): string => `/run/haywire-${lease}.relay`

/** The relay exits when its cards are gone. It may be running the same cleanup at this moment. */
function end(lease: string, plan: Plan): string {
  return `nft delete table ${table(lease)} 2>/dev/null
${outgoing(plan)
  .map((_link, index) => pair(lease, index).entry)
  .map(card => `ip link del ${card} 2>/dev/null || [ ! -e /sys/class/net/${card} ] || exit 1`)
  .join('\n')}
${ifTable(table(lease), 'exit 1')}`
}

function ruleset(lease: string, plan: Plan, entry: (index: number) => string): string {
  const peers = impairedPeers(plan)
  const { harness, own, ports } = plan.ssh
  const ip = familyOf(harness)
  const chains = outgoing(plan).map(({ card, ours }, index) => {
    const to = `fwd to "${entry(index)}"`
    const rules = [
      `meta mark ${mark} accept`,
      ...(ours && !peers && ports.length > 0
        ? [`${ip} saddr ${own} ${ip} daddr ${harness} tcp sport { ${ports.join(', ')} } accept`]
        : []),
      ...(peers
        ? Object.entries(peers).flatMap(([family, addresses]) =>
            addresses.length === 0 ? [] : [`${family} daddr { ${addresses.join(', ')} } ${to}`],
          )
        : [to]),
    ]
    return `  chain out_${index} {
    type filter hook egress device "${card}" priority ${plan.priority}; policy accept;
${rules.map(rule => `    ${rule}\n`).join('')}  }
  chain taken_${index} {
    type filter hook ingress device "${entry(index) === 'lo' ? 'lo' : pair(lease, index).exit}" priority ${plan.priority}; policy drop;
  }
`
  })
  return `table ${table(lease)} {\n${chains.join('')}}\n`
}
