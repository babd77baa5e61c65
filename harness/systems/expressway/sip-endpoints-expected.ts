// What endpoints find of the peers that a scenario has in hand: whom they are registered with, and that a peer which is back
// takes them again.
import type { ClusterNode } from '../../cluster.ts'
import { message } from '../../message.ts'
import type { PollResult } from '../../time/eventually.ts'
import { lonerAt, type SipEndpoint } from './sip-endpoints.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Expressway } from './expectations.ts'

const check = 'endpoints-are-served'
const follows = 'configuration-follows-the-primary'

/** The endpoint that is at home with each of these peers is registered with one that takes it. */
export async function expectSipEndpointsElsewhere(
  { cluster, console, story, timeouts }: Expressway,
  lost: ClusterNode[],
  running: ClusterNode[],
): Promise<void> {
  const { sip } = cluster.target
  if (!sip) return
  for (const node of lost)
    await story.expect(
      message('step.where-endpoint-registered', 'where the endpoint of {node} is registered', { node }),
      {
        check,
        needs: ['registration'],
        expected: `with ${running.join(' or ')}`,
        rows: ['EXP-66'],
        within: timeouts.endpoints,
        every: '500ms',
        look: async signal => {
          const told = await Promise.all(running.map(peer => console.enter(peer, 'xStatus Registrations', signal)))
          const at = running.filter((_, index) => told[index]?.includes(`${sip.prefix}-${node.name}-`))
          return { value: at, satisfied: at.length > 0, observed: at.join(' and ') || 'nowhere' }
        },
      },
    )
}

/**
 * An endpoint that knows no other peer is registered with each of these, and can be called there: those at home with it may
 * long be served elsewhere, and would not notice that it answers nobody.
 */
export async function expectToServe(expressway: Expressway, nodes: readonly ClusterNode[]): Promise<void> {
  await expectOfLoner(expressway, nodes, {
    check,
    expected: message(
      'reason.it-registered-there-called-through',
      'it is registered there, called through it, and told when the call is over',
    ),
    within: expressway.timeouts.whole,
    look: async (endpoint, signal) => {
      await endpoint.register(signal)
      const { status } = await endpoint.call(endpoint, signal)
      const isOver = status === 200 && (await endpoint.wasHungUp(signal))
      return {
        value: status,
        satisfied: isOver,
        observed: `its call was answered ${status}${status === 200 && !isOver ? ', and it got no BYE' : ''}`,
      }
    },
  })
}

/** Whichever peer an endpoint calls through, it reaches one that is registered with another. */
export async function expectRouted(expressway: Expressway, home: ClusterNode, options: ExpectOptions): Promise<void> {
  const { nodes, sip } = expressway.cluster.target
  const at = nodes.find(({ name }) => name === home.name)
  if (!sip || !at) return
  await expectOfLoner(expressway, expressway.cluster.nodes, {
    check,
    expected: `it reaches one that is registered with ${home}`,
    within: expressway.timeouts.whole,
    ...options,
    look: async (endpoint, signal) => {
      const called = lonerAt(at, sip)
      try {
        await Promise.all([endpoint.register(signal), called.register(signal)])
        const { status } = await endpoint.call(called, signal)
        return { value: status, satisfied: status === 200, observed: `its call was answered ${status}` }
      } finally {
        await called.leave()
      }
    },
  })
}

/** Each of these registers endpoints for so many seconds, however long they ask for. */
export async function expectRegistrationsFor(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  seconds: number,
  options: ExpectOptions,
): Promise<void> {
  await expectOfLoner(expressway, nodes, {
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
        observed: found === undefined ? 'nobody says for how long' : `for ${found} s`,
      }
    },
  })
}

/** None of these registers an endpoint of that address. */
export async function expectDenied(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  address: string,
  options: ExpectOptions,
): Promise<void> {
  await expectOfLoner(expressway, nodes, {
    check: follows,
    alias: address.replace(/@.*/, ''),
    expected: 'its registration is refused: 403',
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

/** An endpoint registers there and is not heard of again; by which the peer lists it. */
export async function registerAndVanish(
  { cluster: { target }, console, timeouts, story }: Expressway,
  node: ClusterNode,
): Promise<string | undefined> {
  const { sip, nodes } = target
  const own = nodes.find(({ name }) => name === node.name)
  if (!sip || !own) return undefined
  return story.expect(message('step.endpoint-that-vanishes', 'an endpoint that vanishes, at {node}', { node }), {
    check: follows,
    needs: ['registration'],
    expected: 'it is listed there before',
    within: timeouts.whole,
    every: '500ms',
    look: async signal => {
      const endpoint = lonerAt(own, sip)
      try {
        await endpoint.register(signal)
        const isListed = (await console.enter(node, 'xStatus Registrations', signal)).includes(endpoint.alias)
        return { value: endpoint.alias, satisfied: isListed, observed: isListed ? 'it is' : 'it is not' }
      } finally {
        await endpoint.vanish()
      }
    },
  })
}

/** Nobody refreshes its registration, so that ends by itself. */
export async function expectForgotten(
  { console, story }: Expressway,
  node: ClusterNode,
  alias: string | undefined,
  options: ExpectOptions,
): Promise<void> {
  if (alias === undefined) return
  await story.expect(
    message('step.registration-which-has-vanished', 'the registration of {name}, which has vanished, at {node}', {
      name: alias,
      node,
    }),
    {
      check: follows,
      expected: 'it has ended',
      ...options,
      every: '500ms',
      look: async signal => {
        const isListed = (await console.enter(node, 'xStatus Registrations', signal)).includes(alias)
        return { value: isListed, satisfied: !isListed, observed: isListed ? 'it is listed' : 'it has' }
      },
    },
  )
}

/** Of each peer, what an endpoint finds that knows no other one: a new one for each look. */
async function expectOfLoner(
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
  const { sip } = target
  if (!sip) return
  for (const node of target.nodes.filter(({ name }) => nodes.some(each => each.name === name)))
    await story.expect(
      message('step.endpoint-that-knows-only', 'an endpoint that knows only {node}', { node: node.name }),
      {
        needs: ['registration'],
        ...expectation,
        every: '500ms',
        look: async signal => {
          const endpoint = lonerAt(node, sip, alias)
          try {
            return await observe(endpoint, signal)
          } finally {
            await endpoint.leave()
          }
        },
      },
    )
}
