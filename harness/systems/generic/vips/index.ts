// Virtual IP addresses: which node answers ARP for one, and whether a takeover was announced.
import { movingAddressesOf, type Endpoint } from '../../../endpoints/endpoint.ts'
import { ended, faultsOf } from '../../../checks/analysis/faults.ts'
import { primariesOfEachAt } from '../../../checks/analysis/primaries-at.ts'
import type { ScenarioView } from '../../../check.ts'
import { listenForArp, type ArpListener } from '../../../probes/arp-listener.ts'
import type { Observer, ObserverParts } from '../../contract/observer.ts'
import type { Feature } from '../feature.ts'
import { probedEndpointsOf } from '../probed-endpoints.ts'
import type { GenericTarget } from '../target.ts'
import { vipAnnouncedAfterTakeover } from './vip-announced-after-takeover.ts'

export const vips: Feature = {
  observers(parts) {
    const { target } = parts.access
    const endpoints = target.kubernetes ? [] : movingAddressesOf(probedEndpointsOf(target))
    return endpoints.length > 0 ? [listening(endpoints, parts)] : []
  },
  checks: [vipAnnouncedAfterTakeover],
}

/** The test host asks who has an address before the first fault, after a takeover, and at the end. */
function listening(endpoints: Endpoint[], { access, history }: ObserverParts<GenericTarget>): Observer {
  let listeners: ArpListener[] = []
  return {
    name: 'ARP on the test host',
    async start() {
      const started = endpoints.map((endpoint, place) =>
        listenForArp(
          endpoint,
          access.target.nodes,
          { clock: history.clock, emit: sample => history.append({ type: 'sample', ...sample }) },
          { place, of: endpoints.length },
        ),
      )
      listeners = (await Promise.all(started)).filter(listener => listener !== undefined)
    },
    async beforeHeal(view) {
      const moved = listeners.filter(({ hasMoved }) => hasMoved)
      if (moved.length > 0 && !mayHaveTwoOwners(view)) await Promise.all(moved.map(listener => listener.ask()))
    },
    stop: ({ finished }) =>
      Promise.all(
        listeners.map(async listener => {
          if (finished) await listener.ask()
          await listener.stop()
        }),
      ),
  }
}

/** An answer of the old owner would send this host's probes there, although the cluster may be within its limits. */
function mayHaveTwoOwners(view: ScenarioView): boolean {
  const inForce = faultsOf(view).filter(fault => ended(fault) === Infinity)
  const off = inForce.flatMap(({ node, effect }) => (effect === 'off' ? node : []))
  return (
    inForce.some(({ effect }) => effect === 'frozen' || effect === 'cut-off') ||
    primariesOfEachAt(view, Infinity).some(primaries => primaries.filter(node => !off.includes(node)).length > 1)
  )
}
