// What a cut asks of nft: all of it readable here, as it goes to the node.
import { expect, test } from 'vitest'
import { ruleset } from '../../../../../harness/faults/network/partition/nft.ts'
import { dualStack, plan } from './plan.ts'

test('from everything: only our own SSH passes, and ARP only for the node’s own address and only to us', () => {
  expect(ruleset({ lease: 'a1b2', direction: 'both', manner: 'drop', plan })).toMatchInlineSnapshot(`
    "table netdev haywire_a1b2 {
      counter packets_in_0 {
      }
      counter questions_in_0 {
      }
      chain in_0 {
        type filter hook ingress device "eth0" priority -500; policy drop;
        ip daddr 10.10.10.5 ip saddr 10.10.10.1 tcp dport { 22 } accept
        arp daddr ip 10.10.10.5 arp saddr ip 10.10.10.1 accept
        ip daddr 10.10.10.5 udp dport 9 counter name "packets_in_0" drop
        ip daddr 10.10.10.5 ip saddr { 10.10.10.10 } counter name "packets_in_0" drop
        arp daddr ip 10.10.10.5 arp saddr ip { 10.10.10.10 } counter name "questions_in_0" drop
        counter drop
      }
      counter packets_out_0 {
      }
      counter questions_out_0 {
      }
      chain out_0 {
        type filter hook egress device "eth0" priority -500; policy drop;
        ip saddr 10.10.10.5 ip daddr 10.10.10.1 tcp sport { 22 } accept
        arp saddr ip 10.10.10.5 arp daddr ip 10.10.10.1 accept
        ip saddr 10.10.10.5 udp dport 9 counter name "packets_out_0" fwd to "lo"
        arp saddr ip 10.10.10.5 arp daddr ip { 10.10.10.10 } counter name "questions_out_0" fwd to "lo"
        counter fwd to "lo"
      }
      counter packets_in_1 {
      }
      counter questions_in_1 {
      }
      chain in_1 {
        type filter hook ingress device "eth1" priority -500; policy drop;
        ip daddr 192.168.1.4 udp dport 9 counter name "packets_in_1" drop
        ip daddr 192.168.1.4 ip saddr { 192.168.1.5 } counter name "packets_in_1" drop
        arp daddr ip 192.168.1.4 arp saddr ip { 192.168.1.5 } counter name "questions_in_1" drop
        counter drop
      }
      counter packets_out_1 {
      }
      counter questions_out_1 {
      }
      chain out_1 {
        type filter hook egress device "eth1" priority -500; policy drop;
        ip saddr 192.168.1.4 udp dport 9 counter name "packets_out_1" fwd to "lo"
        arp saddr ip 192.168.1.4 arp daddr ip { 192.168.1.5 } counter name "questions_out_1" fwd to "lo"
        counter fwd to "lo"
      }
      chain in_2 {
        type filter hook ingress device "eth2" priority -500; policy drop;
        counter drop
      }
      chain out_2 {
        type filter hook egress device "eth2" priority -500; policy drop;
        counter fwd to "lo"
      }
    }
    "
  `)
})

test('from a peer: its addresses by IP and ARP, and its network cards, whatever address it speaks with', () => {
  const [link] = plan.links
  if (!link) throw new Error('no link')
  expect(
    ruleset({
      lease: 'a1b2',
      direction: 'in',
      manner: 'drop',
      plan: {
        ...plan,
        links: [link],
        peers: { addresses: ['10.10.10.10', '192.168.1.5'], macs: ['02:42:0a:0a:0a:0a'] },
      },
    }),
  ).toMatchInlineSnapshot(`
    "table netdev haywire_a1b2 {
      counter packets_in_0 {
      }
      counter questions_in_0 {
      }
      chain in_0 {
        type filter hook ingress device "eth0" priority -500; policy accept;
        ip daddr 10.10.10.5 ip saddr { 10.10.10.10 } counter name "packets_in_0" drop
        arp daddr ip 10.10.10.5 arp saddr ip { 10.10.10.10 } counter name "questions_in_0" drop
        ip saddr { 10.10.10.10, 192.168.1.5 } counter drop
        arp saddr ip { 10.10.10.10, 192.168.1.5 } counter drop
        ether saddr { 02:42:0a:0a:0a:0a } counter drop
      }
    }
    "
  `)
})

test('refusing: whoever sends is told, on the links that are cut and on no other', () => {
  expect(
    ruleset({ lease: 'a1b2', direction: 'out', manner: 'reject', plan: { ...plan, links: plan.links.slice(0, 2) } }),
  ).toMatchInlineSnapshot(`
    "table inet haywire_a1b2 {
      counter packets_out_0 {
      }
      chain out_0 {
        type filter hook output priority -500; policy accept;
        oifname "eth0" ip saddr 10.10.10.5 ip daddr 10.10.10.1 tcp sport { 22 } accept
        oifname "eth0" icmp type destination-unreachable accept
        oifname "eth0" icmpv6 type destination-unreachable accept
        oifname "eth0" icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept
        oifname "eth0" ip saddr 10.10.10.5 udp dport 9 counter name "packets_out_0" reject
        oifname "eth0" counter reject
      }
      chain routed_out_0 {
        type filter hook forward priority -500; policy accept;
        oifname "eth0" counter reject
      }
      counter packets_out_1 {
      }
      chain out_1 {
        type filter hook output priority -500; policy accept;
        oifname "eth1" icmp type destination-unreachable accept
        oifname "eth1" icmpv6 type destination-unreachable accept
        oifname "eth1" icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept
        oifname "eth1" ip saddr 192.168.1.4 udp dport 9 counter name "packets_out_1" reject
        oifname "eth1" counter reject
      }
      chain routed_out_1 {
        type filter hook forward priority -500; policy accept;
        oifname "eth1" counter reject
      }
    }
    "
  `)
})

test('both families of a network card are cut in one chain, and our SSH over IPv6 goes on', () => {
  expect(ruleset({ lease: 'a1b2', direction: 'both', manner: 'drop', plan: dualStack })).toMatchInlineSnapshot(`
    "table netdev haywire_a1b2 {
      counter packets_in_0 {
      }
      counter questions_in_0 {
      }
      counter packets_in_1 {
      }
      counter questions_in_1 {
      }
      chain in_0 {
        type filter hook ingress device "eth0" priority -500; policy drop;
        ip6 daddr 3fff::5 ip6 saddr 3fff:1::9 tcp dport { 22 } accept
        ip6 daddr { 3fff::5, ff02::1:ff00:5 } icmpv6 type nd-neighbor-solicit accept
        ip6 saddr fe80::1 icmpv6 type nd-neighbor-advert accept
        ip daddr 10.10.10.5 udp dport 9 counter name "packets_in_0" drop
        ip daddr 10.10.10.5 ip saddr { 10.10.10.10 } counter name "packets_in_0" drop
        arp daddr ip 10.10.10.5 arp saddr ip { 10.10.10.10 } counter name "questions_in_0" drop
        ip6 daddr 3fff::5 udp dport 9 counter name "packets_in_1" drop
        ip6 daddr 3fff::5 ip6 saddr { 3fff::1a:10 } counter name "packets_in_1" drop
        ip6 saddr { 3fff::1a:10 } ip6 daddr { 3fff::5, ff02::1:ff00:5 } icmpv6 type nd-neighbor-solicit counter name "questions_in_1" drop
        counter drop
      }
      counter packets_out_0 {
      }
      counter questions_out_0 {
      }
      counter packets_out_1 {
      }
      counter questions_out_1 {
      }
      chain out_0 {
        type filter hook egress device "eth0" priority -500; policy drop;
        ip6 saddr 3fff::5 ip6 daddr 3fff:1::9 tcp sport { 22 } accept
        ip6 daddr { fe80::1, ff02::1:ff00:1 } icmpv6 type nd-neighbor-solicit accept
        ip6 saddr 3fff::5 icmpv6 type nd-neighbor-advert accept
        ip saddr 10.10.10.5 udp dport 9 counter name "packets_out_0" fwd to "lo"
        arp saddr ip 10.10.10.5 arp daddr ip { 10.10.10.10 } counter name "questions_out_0" fwd to "lo"
        ip6 saddr 3fff::5 udp dport 9 counter name "packets_out_1" fwd to "lo"
        ip6 saddr { 3fff::5 } ip6 daddr { 3fff::1a:10, ff02::1:ff1a:10 } icmpv6 type nd-neighbor-solicit counter name "questions_out_1" fwd to "lo"
        counter fwd to "lo"
      }
    }
    "
  `)
})

test('a peer is cut off by its addresses of both families', () => {
  const peers = { addresses: ['10.10.10.10', '3fff::1a:10'], macs: ['02:42:0a:0a:0a:0a'] }
  expect(ruleset({ lease: 'a1b2', direction: 'out', manner: 'drop', plan: { ...dualStack, peers } }))
    .toMatchInlineSnapshot(`
      "table netdev haywire_a1b2 {
        counter packets_out_0 {
        }
        counter questions_out_0 {
        }
        counter packets_out_1 {
        }
        counter questions_out_1 {
        }
        chain out_0 {
          type filter hook egress device "eth0" priority -500; policy accept;
          ip saddr 10.10.10.5 ip daddr { 10.10.10.10 } udp dport 9 counter name "packets_out_0" fwd to "lo"
          arp saddr ip 10.10.10.5 arp daddr ip { 10.10.10.10 } counter name "questions_out_0" fwd to "lo"
          ip6 saddr 3fff::5 ip6 daddr { 3fff::1a:10 } udp dport 9 counter name "packets_out_1" fwd to "lo"
          ip6 saddr { 3fff::5 } ip6 daddr { 3fff::1a:10, ff02::1:ff1a:10 } icmpv6 type nd-neighbor-solicit counter name "questions_out_1" fwd to "lo"
          ip daddr { 10.10.10.10 } counter fwd to "lo"
          ip6 daddr { 3fff::1a:10, ff02::1:ff1a:10 } counter fwd to "lo"
          arp daddr ip { 10.10.10.10 } counter fwd to "lo"
          ether daddr { 02:42:0a:0a:0a:0a } counter fwd to "lo"
        }
      }
      "
    `)
})

test('a bridge is cut at the cards under it: what it passes on to a virtual machine is lost, too', () => {
  const links = [{ device: 'br0', cards: ['bond0', 'eth3'], ours: false }]
  expect(ruleset({ lease: 'a1b2', direction: 'in', manner: 'drop', plan: { ...plan, links } })).toContain(
    'type filter hook ingress devices = { "bond0", "eth3" } priority -500',
  )
})
