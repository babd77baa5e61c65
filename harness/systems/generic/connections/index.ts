// The guarantee `connections-survive`: which endpoints it covers, and the connections that are held open to them.
import type { Observer, ObserverParts } from '../../contract/observer.ts'
import { isKeptAlive, isOnEachNode } from '../endpoint.ts'
import type { Feature } from '../feature.ts'
import { probedEndpointsOf } from '../probed-endpoints.ts'
import type { GenericTarget } from '../target.ts'
import { connectionsSurvive } from './connections-survive.ts'
import { ConnectionHolder } from './holder.ts'

/** One connection for each pace, so that a server's limit on requests does not end all of them at once. */
const pacesMs = [700, 1100, 1700]

export const connections: Feature = {
  capabilities: {
    'lasting-connections': {
      has: isGuaranteed,
      called: 'guarantee that open connections survive (add `connections-survive` to `guarantees`)',
    },
  },
  validate(target, wrong) {
    if (isGuaranteed(target) && !Object.values(target.doors).some(one => isKeptAlive(one) && !isOnEachNode(one)))
      wrong(
        ['promises'],
        '`connections-survive` needs an endpoint without `NODE` that keeps connections open: ' +
          'an HTTP URL, or a TCP URL with `send` and `keepAlive: true`',
      )
  },
  observers: parts => (parts.checks.includes(connectionsSurvive.name) ? [holding(parts)] : []),
  checks: [connectionsSurvive],
}

function isGuaranteed({ promises: guarantees }: GenericTarget): boolean {
  return guarantees.includes('connections-survive')
}

function holding({ access, history }: ObserverParts<GenericTarget>): Observer {
  let opened = 0
  const holders = probedEndpointsOf(access.target)
    .filter(({ kept, node }) => kept && node === undefined)
    .flatMap(endpoint =>
      pacesMs.map(
        everyMs =>
          new ConnectionHolder(endpoint, {
            everyMs,
            nextId: () => (opened += 1),
            clock: history.clock,
            emit: sample => history.append({ type: 'sample', ...sample }),
          }),
      ),
    )
  return {
    name: 'open connections',
    start: () => Promise.all(holders.map(holder => holder.start())),
    beforeHeal: (_, signal) => Promise.all(holders.map(holder => holder.settle(signal))),
    stop: ({ finished, decided, signal }) =>
      Promise.all(holders.map(holder => holder.stop(finished && !decided ? signal : undefined))),
  }
}
