// Assertions made with SIP endpoints: where they are registered, and whether a peer accepts registrations and calls.
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { singlePeerEndpoint, type SipEndpoint } from '../workload/sip-endpoints.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { sipOf } from '../access/peer-trust.ts'

const check = 'endpoints-are-served'
const follows = 'configuration-follows-the-primary'

/** Expects the SIP endpoint of each `lost` peer to be registered with one of the `running` peers. */
export async function expectSipEndpointsElsewhere(
  { cluster, console, story, timeouts }: Expressway,
  lost: ClusterNode[],
  running: ClusterNode[],
): Promise<void> {
  const { sip } = cluster.target
  if (!sip) return
  for (const node of lost)
    await story.expect(
      message('step.where-endpoint-registered', 'where the SIP endpoint of {node} is registered', { node }),
      {
        check,
        needs: ['registration'],
        expected: `with ${running.join(' or ')}`,
        rows: ['EXP-66'],
        within: timeouts.endpoints,
        every: '500ms',
        look: async signal => {
          const lists = await Promise.all(running.map(peer => console.printedStatus(peer, 'Registrations', signal)))
          const at = running.filter((_, index) => lists[index]?.includes(`${sip.prefix}-${node.name}-`))
          return { value: at, satisfied: at.length > 0, observed: at.join(' and ') || 'nowhere' }
        },
      },
    )
}

/**
 * Expects each of `nodes` to register a new SIP endpoint and connect a call to it. The probes' SIP endpoints cannot
 * show this, because they may have moved to another peer.
 */
export async function expectToServe(expressway: Expressway, nodes: readonly ClusterNode[]): Promise<void> {
  await expectOnEachPeer(expressway, nodes, {
    check,
    expected: message(
      'reason.it-registered-there-called-through',
      'it registers, receives a call through that peer, and receives the hang-up',
    ),
    within: expressway.timeouts.healthy,
    look: async (endpoint, signal) => {
      await endpoint.register(signal)
      const { status } = await endpoint.call(endpoint, signal)
      const isOver = status === 200 && (await endpoint.wasHungUp(signal))
      return {
        value: status,
        satisfied: isOver,
        observed: `its call got status ${status}${status === 200 && !isOver ? ', and it got no BYE' : ''}`,
      }
    },
  })
}

/** Expects a call through any peer to reach a SIP endpoint that is registered with `home`. */
export async function expectRouted(expressway: Expressway, home: ClusterNode, options: ExpectOptions): Promise<void> {
  const { nodes } = expressway.cluster.target
  const sip = sipOf(expressway.cluster.target)
  const at = nodes.find(({ name }) => name === home.name)
  if (!sip || !at) return
  await expectOnEachPeer(expressway, expressway.cluster.nodes, {
    check,
    expected: `it can call a SIP endpoint that is registered with ${home}`,
    within: expressway.timeouts.healthy,
    ...options,
    look: async (endpoint, signal) => {
      const called = singlePeerEndpoint(at, sip)
      try {
        await Promise.all([endpoint.register(signal), called.register(signal)])
        const { status } = await endpoint.call(called, signal)
        return { value: status, satisfied: status === 200, observed: `its call got status ${status}` }
      } finally {
        await called.leave()
      }
    },
  })
}

/** Expects each of `nodes` to grant registrations for `seconds`, even if a SIP endpoint asks for longer. */
export async function expectRegistrationsFor(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  seconds: number,
  options: ExpectOptions,
): Promise<void> {
  await expectOnEachPeer(expressway, nodes, {
    check: follows,
    expected: `it is registered there for ${seconds} s`,
    within: expressway.timeouts.copy,
    ...options,
    look: async (endpoint, signal) => {
      await endpoint.register(signal)
      const { registeredForS: found } = endpoint
      return {
        value: found,
        satisfied: found === seconds,
        observed: found === undefined ? 'the response has no expiry' : `for ${found} s`,
      }
    },
  })
}

/** Expects each of `nodes` to refuse a registration for this SIP address. */
export async function expectDenied(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  address: string,
  options: ExpectOptions,
): Promise<void> {
  await expectOnEachPeer(expressway, nodes, {
    check: follows,
    alias: address.replace(/@.*/, ''),
    expected: 'its registration is refused with 403',
    within: expressway.timeouts.copy,
    ...options,
    look: async (endpoint, signal) => {
      const refusal = await endpoint.register(signal).then(
        () => undefined,
        (error: Error) => error.message,
      )
      return { value: refusal, satisfied: / 403 /.test(refusal ?? ''), observed: refusal ?? 'it is registered' }
    },
  })
}

/** Registers a SIP endpoint with a peer and disconnects it without unregistering. Returns its alias. */
export async function registerAndVanish(
  { cluster: { target }, console, timeouts, story }: Expressway,
  node: ClusterNode,
): Promise<string | undefined> {
  const { nodes } = target
  const sip = sipOf(target)
  const own = nodes.find(({ name }) => name === node.name)
  if (!sip || !own) return undefined
  return story.expect(
    message('step.endpoint-that-vanishes', 'a SIP endpoint registers with {node}, then vanishes', { node }),
    {
      check: follows,
      needs: ['registration'],
      expected: 'the peer lists it before it vanishes',
      within: timeouts.healthy,
      every: '500ms',
      look: async signal => {
        const endpoint = singlePeerEndpoint(own, sip)
        try {
          await endpoint.register(signal)
          const isListed = await console.lists(node, 'Registrations', endpoint.alias, signal)
          return {
            value: endpoint.alias,
            satisfied: isListed,
            observed: isListed ? 'it is listed' : 'it is not listed',
          }
        } finally {
          await endpoint.vanish()
        }
      },
    },
  )
}

/** Expects the registration from `registerAndVanish` to expire. */
export async function expectForgotten(
  { console, story }: Expressway,
  node: ClusterNode,
  alias: string | undefined,
  options: ExpectOptions,
): Promise<void> {
  if (alias === undefined) return
  await story.expect(
    message('step.registration-which-has-vanished', 'the registration of the vanished {name} expires on {node}', {
      name: alias,
      node,
    }),
    {
      check: follows,
      expected: 'it is no longer listed',
      ...options,
      every: '500ms',
      look: async signal => {
        const isListed = await console.lists(node, 'Registrations', alias, signal)
        return { value: isListed, satisfied: !isListed, observed: isListed ? 'it is listed' : 'it is not listed' }
      },
    },
  )
}

/** Makes an assertion on each peer with a SIP endpoint that knows only that peer. Each attempt uses a new one. */
async function expectOnEachPeer(
  { cluster: { target }, story }: Expressway,
  nodes: readonly ClusterNode[],
  {
    look: observe,
    alias,
    ...expectation
  }: ExpectOptions & {
    check: string
    expected: string
    alias?: string
    look(endpoint: SipEndpoint, signal: AbortSignal): Promise<PollResult<unknown>>
  },
): Promise<void> {
  const sip = sipOf(target)
  if (!sip) return
  for (const node of target.nodes.filter(({ name }) => nodes.some(each => each.name === name)))
    await story.expect(
      message('step.endpoint-that-knows-only', 'a SIP endpoint that uses only {node}', { node: node.name }),
      {
        needs: ['registration'],
        ...expectation,
        every: '500ms',
        look: async signal => {
          const endpoint = singlePeerEndpoint(node, sip, alias)
          try {
            return await observe(endpoint, signal)
          } finally {
            await endpoint.leave()
          }
        },
      },
    )
}
