// What a cut asks of iptables: chains of our own, and nothing of anybody else's.
import { expect, test } from 'vitest'
import { iptables } from '../../../../../harness/faults/network/partition/iptables.ts'
import type { Cut } from '../../../../../harness/faults/network/partition/firewall.ts'
import { dualStack, plan } from './plan.ts'

test('by iptables: chains of our own before everybody else’s, our SSH left alone', () => {
  expect(
    iptables.begin({
      lease: 'a1b2',
      direction: 'in',
      manner: 'drop',
      plan: { ...plan, links: plan.links.slice(0, 1) },
    }),
  ).toMatchInlineSnapshot(`
    "set -e
    iptables -w -N HAYWIRE_a1b2_IN
    iptables -w -A HAYWIRE_a1b2_IN -i eth0 -d 10.10.10.5 -s 10.10.10.1 -p tcp --dport 22 -j RETURN
    iptables -w -A HAYWIRE_a1b2_IN -i eth0 -d 10.10.10.5 -p udp --dport 9 -m comment --comment packets_in_0 -j DROP
    iptables -w -A HAYWIRE_a1b2_IN -i eth0 -d 10.10.10.5 -s 10.10.10.10 -m comment --comment packets_in_0 -j DROP
    iptables -w -A HAYWIRE_a1b2_IN -i eth0 -j DROP
    iptables -w -I INPUT 1 -j HAYWIRE_a1b2_IN
    iptables -w -I FORWARD 1 -j HAYWIRE_a1b2_IN
    if command -v ip6tables >/dev/null && ip6tables -w -nL >/dev/null 2>&1; then
    ip6tables -w -N HAYWIRE_a1b2_IN
    ip6tables -w -A HAYWIRE_a1b2_IN -i eth0 -j DROP
    ip6tables -w -I INPUT 1 -j HAYWIRE_a1b2_IN
    ip6tables -w -I FORWARD 1 -j HAYWIRE_a1b2_IN
    fi"
  `)
  expect(
    iptables.counted(
      'Chain HAYWIRE_a1b2_IN (1 references)\n    pkts      bytes target\n       3      120 DROP       17   --  eth0   *       0.0.0.0/0            10.10.10.5           udp dpt:9 /* packets_in_0 */\n',
    ),
  ).toEqual(new Map([['packets_in_0', 3]]))
})

test('refused, from a peer only: by its addresses of both families', () => {
  const [link] = plan.links
  if (!link) throw new Error('no link')
  expect(
    iptables.begin({
      lease: 'a1b2',
      direction: 'out',
      manner: 'reject',
      plan: { ...plan, links: [link], peers: { addresses: ['10.10.10.10', '3fff::1a:10'], macs: [] } },
    }),
  ).toMatchInlineSnapshot(`
    "set -e
    iptables -w -N HAYWIRE_a1b2_OUT
    iptables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmp --icmp-type destination-unreachable -j RETURN
    iptables -w -A HAYWIRE_a1b2_OUT -o eth0 -s 10.10.10.5 -p udp --dport 9 -d 10.10.10.10 -m comment --comment packets_out_0 -j REJECT
    iptables -w -A HAYWIRE_a1b2_OUT -o eth0 -d 10.10.10.10 -j REJECT
    iptables -w -I OUTPUT 1 -j HAYWIRE_a1b2_OUT
    iptables -w -I FORWARD 1 -j HAYWIRE_a1b2_OUT
    ip6tables -w -N HAYWIRE_a1b2_OUT
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type destination-unreachable -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type router-solicitation -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type router-advertisement -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type neighbour-solicitation -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type neighbour-advertisement -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -d 3fff::1a:10,ff02::1:ff1a:10 -j REJECT
    ip6tables -w -I OUTPUT 1 -j HAYWIRE_a1b2_OUT
    ip6tables -w -I FORWARD 1 -j HAYWIRE_a1b2_OUT"
  `)
})

test('it is taken away chain by chain, and looked for by its name', () => {
  expect(iptables.end('a1b2', 'drop')).toMatchInlineSnapshot(`
    "if command -v iptables >/dev/null && iptables -w -nL HAYWIRE_a1b2_IN >/dev/null 2>&1; then
      for hook in INPUT FORWARD; do while iptables -w -D $hook -j HAYWIRE_a1b2_IN 2>/dev/null; do :; done; done
      { iptables -w -F HAYWIRE_a1b2_IN && iptables -w -X HAYWIRE_a1b2_IN; } || exit 1
    fi
    if command -v ip6tables >/dev/null && ip6tables -w -nL HAYWIRE_a1b2_IN >/dev/null 2>&1; then
      for hook in INPUT FORWARD; do while ip6tables -w -D $hook -j HAYWIRE_a1b2_IN 2>/dev/null; do :; done; done
      { ip6tables -w -F HAYWIRE_a1b2_IN && ip6tables -w -X HAYWIRE_a1b2_IN; } || exit 1
    fi
    if command -v iptables >/dev/null && iptables -w -nL HAYWIRE_a1b2_OUT >/dev/null 2>&1; then
      for hook in OUTPUT FORWARD; do while iptables -w -D $hook -j HAYWIRE_a1b2_OUT 2>/dev/null; do :; done; done
      { iptables -w -F HAYWIRE_a1b2_OUT && iptables -w -X HAYWIRE_a1b2_OUT; } || exit 1
    fi
    if command -v ip6tables >/dev/null && ip6tables -w -nL HAYWIRE_a1b2_OUT >/dev/null 2>&1; then
      for hook in OUTPUT FORWARD; do while ip6tables -w -D $hook -j HAYWIRE_a1b2_OUT 2>/dev/null; do :; done; done
      { ip6tables -w -F HAYWIRE_a1b2_OUT && ip6tables -w -X HAYWIRE_a1b2_OUT; } || exit 1
    fi"
  `)
  expect(iptables.whetherThere('a1b2', 'drop')).toMatchInlineSnapshot(`
    "rules=$(iptables -w -S && { ip6tables -w -S 2>/dev/null || :; }) || exit 1
    if printf '%s\\n' "$rules" | grep -qE '^-A (INPUT|OUTPUT|FORWARD) -j HAYWIRE_a1b2_'; then echo there; fi"
  `)
})

test('what goes out is not refused to its sender, but lost in a queue that nobody reads', () => {
  expect(iptables.begin({ lease: 'a1b2', direction: 'out', manner: 'drop', plan: dualStack })).toMatchInlineSnapshot(`
    "set -e
    iptables -w -N HAYWIRE_a1b2_OUT
    iptables -w -A HAYWIRE_a1b2_OUT -o eth0 -s 10.10.10.5 -p udp --dport 9 -m comment --comment packets_out_0 -j NFQUEUE --queue-num 50009
    iptables -w -A HAYWIRE_a1b2_OUT -o eth0 -j NFQUEUE --queue-num 50009
    iptables -w -I OUTPUT 1 -j HAYWIRE_a1b2_OUT
    iptables -w -I FORWARD 1 -j HAYWIRE_a1b2_OUT
    ip6tables -w -N HAYWIRE_a1b2_OUT
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -s 3fff::5 -d 3fff:1::9 -p tcp --sport 22 -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type router-solicitation -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type router-advertisement -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type neighbour-solicitation -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -p icmpv6 --icmpv6-type neighbour-advertisement -j RETURN
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -s 3fff::5 -p udp --dport 9 -m comment --comment packets_out_1 -j NFQUEUE --queue-num 50009
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -s 3fff::5 -d 3fff::1a:10,ff02::1:ff1a:10 -p icmpv6 --icmpv6-type neighbour-solicitation -m comment --comment questions_out_1 -j NFQUEUE --queue-num 50009
    ip6tables -w -A HAYWIRE_a1b2_OUT -o eth0 -j NFQUEUE --queue-num 50009
    ip6tables -w -I OUTPUT 1 -j HAYWIRE_a1b2_OUT
    ip6tables -w -I FORWARD 1 -j HAYWIRE_a1b2_OUT"
  `)
  expect(iptables.check({ lease: 'a1b2', direction: 'out', manner: 'drop', plan: dualStack })).toMatchInlineSnapshot(`
    "if grep -qs '^ *50009 ' /proc/net/netfilter/nfnetlink_queue; then echo 'somebody reads the queue 50009' >&2; exit 1; fi
    iptables -w -F HAYWIRE_a1b2_CHECK 2>/dev/null; iptables -w -X HAYWIRE_a1b2_CHECK 2>/dev/null
    iptables -w -N HAYWIRE_a1b2_CHECK || exit 1
    iptables -w -A HAYWIRE_a1b2_CHECK -p udp --dport 9 -m comment --comment probe -j NFQUEUE --queue-num 50009; able=$?
    iptables -w -F HAYWIRE_a1b2_CHECK; iptables -w -X HAYWIRE_a1b2_CHECK
    [ $able = 0 ] || exit $able
    ip6tables -w -F HAYWIRE_a1b2_CHECK 2>/dev/null; ip6tables -w -X HAYWIRE_a1b2_CHECK 2>/dev/null
    ip6tables -w -N HAYWIRE_a1b2_CHECK || exit 1
    ip6tables -w -A HAYWIRE_a1b2_CHECK -p udp --dport 9 -m comment --comment probe -j NFQUEUE --queue-num 50009; able=$?
    ip6tables -w -F HAYWIRE_a1b2_CHECK; ip6tables -w -X HAYWIRE_a1b2_CHECK
    [ $able = 0 ] || exit $able"
  `)
})

test('a rule for several addresses has several counters', () => {
  expect(
    iptables.counted(
      '       3      120 DROP       udp      *      eth0    ::/0  fd00::5  udp dpt:9 /* packets_out_0 */\n       2      120 DROP       udp      *      eth0    ::/0  fd00::6  udp dpt:9 /* packets_out_0 */\n',
    ),
  ).toEqual(new Map([['packets_out_0', 5]]))
})

test('EL 7 has iptables 1.4.21: it waits for others without being told how long, and only where that is said', () => {
  const cut: Cut = { lease: 'a1b2', direction: 'both', manner: 'drop', plan: dualStack }
  const commands = [
    iptables.check(cut),
    iptables.begin(cut),
    iptables.end('a1b2', 'drop'),
    iptables.whetherThere('a1b2', 'drop'),
    iptables.counters('a1b2', 'drop'),
  ].join('\n')
  const calls = [...commands.matchAll(/\b(?:ip6?tables|\$tool) (-\S+) (\S+)/g)]
  expect(calls.length).toBeGreaterThan(30)
  expect(calls.filter(([, first, second = '']) => first !== '-w' || !/^-[A-Z]|^-nv?x?L$/.test(second))).toEqual([])
})

test("a peer's link-local address is blocked if ip6tables works, and does not require it", () => {
  const from = (...addresses: string[]): Cut => ({
    lease: 'a1b2',
    direction: 'in',
    manner: 'drop',
    plan: { ...plan, peers: { addresses, macs: [] } },
  })
  const cut = from('10.10.10.10', 'fe80::10')
  expect(iptables.check(cut)).not.toContain('ip6tables')
  const [always, guarded] = iptables.begin(cut).split('\nif command -v ip6tables')
  expect(always).toBe(iptables.begin(from('10.10.10.10')))
  expect(guarded).toContain('-s fe80::10 -j DROP')
})
