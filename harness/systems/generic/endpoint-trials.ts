// Asks each endpoint once, as its probe does, and says why an answer is not a good one.
import type { Access } from '../../access.ts'
import { jumpHostAt } from '../../access/ssh/openssh/jump-host.ts'
import { readReply } from '../../checks/analysis/answers.ts'
import { listed } from '../../checks/analysis/format.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import type { Sampler, Recording } from '../../probes/client.ts'
import { strictestAt } from '../../probes/endpoint-samplers.ts'
import type { Sample } from '../../probes/samples.ts'
import { messageOf } from '../../text/error-text.ts'
import { startClock } from '../../time/clock.ts'
import { commandSampler, commandsOf, type EndpointCommand } from './command-endpoints.ts'
import { evidenceAt } from './noted-endpoints.ts'
import { probedEndpointsOf } from './probed-endpoints.ts'
import { adviceOnCommand, adviceOnError, adviceOnStatus } from './endpoint-advice.ts'
import type { GenericTarget } from './target.ts'
import { lacksShards } from './topology/shards.ts'
import { isClientPod } from '../../probes/connect.ts'
import { relayFailure, unlessRelayFailed } from '../../probes/endpoint-route.ts'
import { runsInClientPod } from './client-command.ts'
import { taped, type Question } from '../../tape.ts'

export interface EndpointTrial {
  name: string
  node: string | undefined
  /** all clients connect to it, so a load balancer may stand behind it */
  isShared: boolean
  /** with `nodes: primary`, the trials of the single nodes */
  anyOf?: EndpointTrial[]
  /** Undefined if it serves. Rejects if the client pod cannot tell. */
  whyClosed(): Promise<string | undefined>
}

/** Without `access`, the endpoints that run on the nodes are left out. */
export function endpointTrials(target: GenericTarget, access?: Access): EndpointTrial[] {
  const ofUrl = (endpoint: Endpoint): EndpointTrial =>
    endpoint.anyOf
      ? trialOfAny(endpoint.name, endpoint.anyOf.map(ofUrl))
      : onTape(
          endpoint,
          trial(endpoint, to => strictestAt(endpoint, to), endpoint.via, endpoint),
          endpoint.node ?? endpoint.host,
        )
  const ofCommand = (command: EndpointCommand): EndpointTrial =>
    command.anyOf
      ? trialOfAny(command.name, command.anyOf.map(ofCommand))
      : onTape(
          {},
          trial(
            { ...command, advice: adviceOnCommand(command, target) },
            to => commandSampler(command, target, { ...to, untimed: true, access }),
            runsInClientPod(target) && !command.onAnyNode ? target : undefined,
          ),
        )
  return [
    ...probedEndpointsOf(target).map(ofUrl),
    ...commandsOf(target)
      .filter(({ onAnyNode }) => access ?? !onAnyNode)
      .map(ofCommand),
  ]
}

/**
 * One problem for each endpoint with `nodes: primary` that a standby answers too, which would hide an outage. With
 * several primaries, a node may answer as that of another service.
 */
export async function answeringStandbys(access: Access<GenericTarget>): Promise<string[]> {
  const { target } = access
  if (target.activeActive || target.services || lacksShards(target)) return []
  const problems = endpointTrials(target, access).map(async ({ name, anyOf = [] }) => {
    const whys = await Promise.all(anyOf.map(one => one.whyClosed()))
    const serving = anyOf.flatMap(({ node }, index) => (whys[index] === undefined ? (node ?? []) : []))
    if (serving.length < 2) return []
    return (
      `\`endpoints.${name}\` has \`nodes: primary\`, but ${listed(serving)} answer it, so a standby would hide an ` +
      'outage. Choose a request or an `expect` that only the primary satisfies'
    )
  })
  return (await Promise.all(problems)).flat()
}

/** A saved check replays a direct HTTP request from its response, and any other trial from its result. */
function onTape({ http, via }: Pick<Endpoint, 'http' | 'via'>, one: EndpointTrial, node = one.node): EndpointTrial {
  if (http && !via) return one
  const dependsOn = ['nodes', 'doors', 'onThisHost', 'onNodes.env']
  const question = (): Question => ({
    at: `the endpoint ${one.name}${node === undefined ? '' : ` at ${node}`}`,
    ask: 'whether it serves',
    dependsOn,
  })
  const tried = async (): Promise<{ whyClosed: string | undefined }> => ({ whyClosed: await one.whyClosed() })
  return { ...one, whyClosed: async () => (await taped(question, tried)).whyClosed }
}

/** It ends with the first good answer, so that a silent standby does not delay it. */
function trialOfAny(name: string, trials: EndpointTrial[]): EndpointTrial {
  return {
    name,
    node: undefined,
    isShared: false,
    anyOf: trials,
    async whyClosed() {
      const { promise: served, resolve } = Promise.withResolvers<undefined>()
      const asked = trials.map(async one => (await one.whyClosed()) ?? resolve(undefined))
      await Promise.race([served, Promise.allSettled(asked)])
      return Promise.race([served, Promise.all(asked).then(whys => `no node serves ${name}: ${whys.join('; ')}`)])
    },
  }
}

function trial(
  { name, node, advice: ifSilent }: Pick<Endpoint, 'name' | 'node'> & { advice?: string | undefined },
  samplerTo: (to: Recording) => Sampler,
  via: Endpoint['via'],
  endpoint?: Endpoint,
): EndpointTrial {
  const pods = isClientPod(via) ? via : undefined
  const say = (what: string, advice: string | undefined): string =>
    `the endpoint ${name}${node === undefined ? '' : ` of ${node}`} ${what}${advice ? `. ${advice}` : ''}`
  return {
    name,
    node,
    isShared: endpoint !== undefined && node === undefined,
    async whyClosed() {
      if (endpoint && evidenceAt(endpoint) === 'reply')
        return say('would take an error reply for service', 'Add `expect`, or `lookup` for DNS')
      const noLogin = via && !isClientPod(via) && (await jumpHostAt(via).ready().catch(messageOf))
      if (noLogin) return say(`cannot be probed: ${noLogin}`, undefined)
      const ask = (): Promise<Pick<Sample, 'value' | 'error'>> =>
        new Promise((emit, reject) =>
          samplerTo({ clock: startClock(), emit })({ t: 0, slipMs: 0 }, () =>
            pods ? reject(relayFailure()) : emit({ error: 'its probe gave no result' }),
          ),
        )
      const { value, error } = await unlessRelayFailed(pods, ask, sample => sample.error !== undefined)
      if (error !== undefined)
        return say(`gives no answer: ${error}`, endpoint ? adviceOnError(error, endpoint) : ifSilent)
      const { ok = true, status = 0, wrong } = readReply(value) ?? {}
      return ok ? undefined : say(`answers ${wrong ?? status}`, endpoint && adviceOnStatus(status, endpoint))
    },
  }
}
