import { expect, test } from 'vitest'
import { peerEndpointsOf } from '../../../../harness/systems/expressway/peer-endpoints.ts'

test.for([
  [4, true, 100, 500],
  [6, true, 300, 1500],
  [6, false, 100, 500],
] as const)(
  '%i peers (twin: %s) get a connection every %i ms, and a request every %i ms',
  ([peers, twin, tcp, http]) => {
    const nodes = Array.from({ length: peers }, (_, index) => ({
      name: `expc0${index + 1}`,
      addresses: { public: `192.0.2.${index + 1}` },
    }))
    const endpoints = peerEndpointsOf({ nodes, twin, web: { port: 443 } } as never)
    expect(endpoints.map(one => [one.everyMs, one.http?.everyMs])).toEqual(nodes.map(() => [tcp, http]))
  },
)
