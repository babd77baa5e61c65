// Impairs links with the kernel's netem, behind a queue that lets Haywire's SSH session pass.
import { quote } from '../../../access.ts'
import { familyOf } from '../partition/firewall.ts'
import type { Plan } from '../partition/survey.ts'
import { impairedPeers, outgoing, type Impairer, type Impairment } from './impairment.ts'

/** The handle that identifies Haywire's queues. Handles are hexadecimal. */
const root = '4861:'
const emulator = '4862:'
/** Packets that may wait at once: at 1 Gbit/s, those of 0.1 s. */
const limit = 10_000

export const netem: Impairer = {
  name: 'netem',
  // Test in a temporary network namespace. A configured queue has a handle; the kernel's default queue has none.
  check: ({ impairment, plan }) =>
    [
      `unshare --net sh -c ${quote(queues('lo', impairment, 0).join(' && '))} || exit 1`,
      ...cards(plan).map(
        card =>
          `if tc qdisc show dev ${card} | grep ' root ' | grep -qv ' 0: '; then echo "${card} has traffic control of its own, which would be lost" >&2; exit 1; fi`,
      ),
    ].join('\n'),
  begin: ({ impairment, plan }) =>
    `set -e\n${outgoing(plan)
      .flatMap(({ card, ours }) => {
        const peers = impairedPeers(plan)
        const usual = peers ? 0 : 1
        const [named, band] = peers ? [[...peers.ip, ...peers.ip6], 2] : [[], 1]
        return [
          ...queues(card, impairment, usual),
          ...named.map(address => filter(card, `match ${field(address)} dst ${address}`, address, band)),
          ...(ours && !peers
            ? plan.ssh.ports.map(port =>
                filter(
                  card,
                  `match ${field(plan.ssh.harness)} dst ${plan.ssh.harness} match ${field(plan.ssh.harness)} sport ${port} 0xffff`,
                  plan.ssh.harness,
                  band,
                ),
              )
            : []),
        ]
      })
      .join('\n')}`,
  end: ({ plan }) => ifOurs(plan, card => `${remove(card)} || exit 1`),
  whetherThere: ({ plan }) => ifOurs(plan, () => 'echo there'),
  counters: ({ plan }) =>
    cards(plan)
      .map(card => `echo "card ${card}"; tc -s qdisc show dev ${card}`)
      .join('\n'),
  counted: text =>
    new Map(
      text
        .split(/^card /m)
        .slice(1)
        .map(part => {
          const [card = ''] = part.split('\n')
          const [, sent = 0, lost = 0] =
            /qdisc netem 4862: .*\n\s*Sent \d+ bytes (\d+) pkt \(dropped (\d+)/.exec(part) ?? []
          return [card, { packets: Number(sent) + Number(lost), lost: Number(lost) }]
        }),
    ),
  undo: (_lease, cards) => cards.map(remove).join('; '),
}

const cards = (plan: Plan): string[] => outgoing(plan).map(({ card }) => card)

/** Fails if tc cannot tell. The queues of a card that no longer exists are gone with it. */
function ifOurs(plan: Plan, then: (card: string) => string): string {
  return cards(plan)
    .map(
      card => `if [ -e /sys/class/net/${card} ]; then
  queues=$(tc qdisc show dev ${card}) || exit 1
  if printf '%s\\n' "$queues" | grep -q ' ${root} root'; then ${then(card)}; fi
fi`,
    )
    .join('\n')
}

const remove = (card: string): string => `tc qdisc del dev ${card} root`

const field = (address: string): string => (familyOf(address) === 'ip' ? 'ip' : 'ip6')

/** Band 1 is clean, band 2 impaired. `usual` is the band, counted from 0, for packets that match no filter. */
function queues(card: string, impairment: Impairment, usual: 0 | 1): string[] {
  return [
    `tc qdisc add dev ${card} root handle ${root} prio bands 2 priomap ${Array<number>(16).fill(usual).join(' ')}`,
    `tc qdisc add dev ${card} parent ${root}2 handle ${emulator} ${emulation(impairment)}`,
  ]
}

/** Filters of two families need two priorities. */
function filter(card: string, match: string, address: string, band: number): string {
  const [protocol, priority] = familyOf(address) === 'ip' ? ['ip', 1] : ['ipv6', 2]
  return `tc filter add dev ${card} parent ${root} protocol ${protocol} prio ${priority} u32 ${match} flowid ${root}${band}`
}

function emulation({ delayMs, jitterMs, lossPercent, reorderPercent, kbitPerSecond }: Impairment): string {
  return [
    `netem limit ${limit}`,
    ...(delayMs === undefined ? [] : [`delay ${delayMs}ms ${jitterMs === undefined ? '' : `${jitterMs}ms`}`.trim()]),
    ...(lossPercent === undefined ? [] : [`loss ${lossPercent}%`]),
    ...(reorderPercent === undefined ? [] : [`reorder ${reorderPercent}%`]),
    ...(kbitPerSecond === undefined ? [] : [`rate ${kbitPerSecond}kbit`]),
  ].join(' ')
}
