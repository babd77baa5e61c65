// Endpoints that are a command: the user's own client runs once a second.
import type { Access } from '../../access.ts'
import { sayEnded } from '../../host/commands.ts'
import {
  answerMs,
  samplerFor,
  replied,
  wrongReply,
  type Sampler,
  type RequestOutcome,
  type Recording,
} from '../../probes/client.ts'
import { firstToServe } from '../../probes/first-to-serve.ts'
import type { Emit } from '../../probes/samples.ts'
import { shortly } from '../../probes/sampling.ts'
import { everyPeriod } from '../../probes/schedule.ts'
import { addressOf, type TargetNode } from '../../target/target.ts'
import { abandonedSessionsWatch } from '../../workload/abandoned-sessions.ts'
import { Backoff, type BackoffPlan, type Turn } from '../../workload/backoff.ts'
import { Cues } from '../../workload/cues.ts'
import type { SlowProbe } from '../contract/system.ts'
import { askAnyNode } from './any-node-endpoint.ts'
import { exactReadOf, isOnEachNode, nodesWith, type CommandEndpoint } from './endpoint.ts'
import { EndpointIntervals } from './endpoint-intervals.ts'
import { RepeatedClient } from './repeated-client.ts'
import { endpointEveryMs } from './sampler/slowing.ts'
import type { RepeatedCommand } from './sampler/commands.ts'
import type { GenericTarget } from './target.ts'
import { primaryEndpointsOf } from './topology/primary-endpoints.ts'
import { runAsClient, type ClientSettings } from './client-command.ts'
import { hasExpectedText } from '../../probes/expected-text.ts'
import { ableToFail } from '../../text/strict-script.ts'
import { watchingPipes } from '../../text/watched-pipes.ts'
import { noAnswerIn } from '../../text/no-answer.ts'
import { wrongValueIn } from '../../probes/expected-values.ts'
import { redactorFor } from '../../access/secrets.ts'
import { ambiguityIn } from '../../sources/ambiguity.ts'

/** For the first minute, the gap stays below the command's timeout. */
const backoffPlan: BackoffPlan = {
  free: 15,
  firstGapMs: endpointEveryMs,
  steadyGapMs: 4000,
  steadyAttempts: 15,
  limits: ['outageMs'],
}

export interface EndpointCommand extends CommandEndpoint {
  /** its place in the target file, unless `name` says that */
  key?: string
  name: string
  node?: string
  env: Record<string, string>
  /** the commands for single nodes, of which only the primary's succeeds. They run in place of this one */
  anyOf?: EndpointCommand[]
}

/** A command that names HAYWIRE_NODE or HAYWIRE_ADDRESS is one endpoint for each node, or for each primary. */
export function commandsOf(target: Pick<GenericTarget, 'doors' | 'nodes' | 'services'>): EndpointCommand[] {
  return Object.entries(target.doors).flatMap(([name, endpoint]): EndpointCommand[] => {
    if ('url' in endpoint) return []
    if (!isOnEachNode(endpoint)) return [{ ...endpoint, name, env: {} }]
    const key = keyOf({ name })
    const on = (node: TargetNode, called: string): EndpointCommand => ({
      ...endpoint,
      ...exactReadOf(endpoint, node),
      key,
      name: called,
      node: node.name,
      env: {
        HAYWIRE_NODE: node.name,
        get HAYWIRE_ADDRESS() {
          return addressOf(node)
        },
      },
    })
    if (!endpoint.onPrimary) return nodesWith(endpoint, target.nodes).map(node => on(node, name))
    return primaryEndpointsOf(name, target)
      .filter(({ nodes }) => nodes.length > 0)
      .map(group => ({
        ...endpoint,
        key,
        name: group.name,
        env: {},
        anyOf: group.nodes.map(node => on(node, group.name)),
      }))
  })
}

function keyOf({ name, key = `endpoints.${name}` }: Pick<EndpointCommand, 'name' | 'key'>): string {
  return key
}

/** Those with `nodes: primary` are left to `measuredOnPrimary`, since a standby may never answer. */
export function measuredEndpoints(target: GenericTarget): RepeatedCommand[] {
  return measuredAmong(
    commandsOf(target).filter(({ anyOf }) => !anyOf),
    target,
  )
}

/** If the primary is unknown, the first node stands in for it. */
export function measuredOnPrimary(target: GenericTarget, primary: TargetNode | undefined): RepeatedCommand[] {
  const all = commandsOf(target).flatMap(({ anyOf = [] }) => anyOf)
  return measuredAmong(
    all.filter(({ node }) => node === (primary?.name ?? all[0]?.node)),
    target,
  )
}

function measuredAmong(endpoints: EndpointCommand[], target: GenericTarget): RepeatedCommand[] {
  return endpoints.flatMap(endpoint => {
    const { command, expect = '', env, onAnyNode } = endpoint
    const measured: Omit<RepeatedCommand, 'node'> = {
      key: keyOf(endpoint),
      command,
      answerIn: ({ code, stdout }) =>
        String(
          code === 0 &&
            hasExpectedText(stdout, expect, command) &&
            !wrongValueIn({ text: stdout }, exactReadOf(endpoint)),
        ),
      ambiguityIn({ stdout: text }) {
        const why = expect && ambiguityIn({ ...exactReadOf(endpoint), expect: [expect] }, { text }, { place: {} })
        return why ? redactorFor(target)(why) : undefined
      },
      limitMs: answerMs,
    }
    return onAnyNode
      ? nodesWith(endpoint, target.nodes).map((node): RepeatedCommand => ({ ...measured, node: node.name }))
      : { ...measured, node: undefined, inImage: true, env }
  })
}

/** They are slow probes because a process would inherit the raised priority of the others. */
export function commandProbes(target: GenericTarget): SlowProbe<GenericTarget>[] {
  let cues: Cues | undefined
  let intervals: EndpointIntervals | undefined
  return commandsOf(target).map(endpoint => ({
    probe: `${endpoint.name}-command`,
    ...(endpoint.node === undefined ? {} : { node: endpoint.node }),
    awaited: true,
    start({ access, looking: sampling, context }) {
      cues ??= new Cues(
        context.historyPath,
        sampling.clock,
        abandonedSessionsWatch(access, sampling.clock, sampling.signal),
      )
      sampling.signal.addEventListener('abort', () => cues?.close())
      intervals ??= new EndpointIntervals(context.historyPath, sampling)
      // A command on the nodes is no client's session.
      const backoff = new Backoff(backoffPlan, sampling.clock, endpoint.onAnyNode ? undefined : cues)
      const samplerTo = (emit: Emit): Sampler => commandSampler(endpoint, target, { ...sampling, emit, access })
      const sampler = intervals.slowing(
        keyOf(endpoint),
        spacedOut(samplerTo, backoff, sampling.emit),
        () => cues?.read().limits ?? {},
      )
      everyPeriod(endpointEveryMs, sampler, sampling)
    },
  }))
}

/** Skips the ticks that `backoff` holds back. */
function spacedOut(samplerTo: (emit: Emit) => Sampler, backoff: Backoff, emit: Emit): Sampler {
  const turns = new Map<number, Turn>()
  const sampler = samplerTo(sample => {
    const turn = turns.get(sample.t)
    turn?.ended({ phase: sample.error === undefined ? 'ok' : 'info', error: sample.error })
    emit({ ...sample, ...(turn?.heldBackMs && { heldBackMs: turn.heldBackMs }) })
  })
  return (tick, settled) => {
    const turn = backoff.take()
    if (!turn) return settled?.()
    turns.set(tick.t, turn)
    sampler(tick, () => {
      turns.delete(tick.t)
      settled?.()
    })
  }
}

/** If `untimed`, a good answer counts even if the way to the client pod has delayed it. */
export function commandSampler(
  endpoint: EndpointCommand,
  target: ClientSettings,
  {
    signal,
    untimed,
    access,
    ...recording
  }: Recording & { signal?: AbortSignal; untimed?: true; access?: Access | undefined },
): Sampler {
  const { name, node, command, expect = '', env, onAnyNode, anyOf } = endpoint
  if (anyOf)
    return firstToServe(
      anyOf.map(one => to => commandSampler(one, target, { ...to, ...(signal && { signal }) })),
      recording,
    )
  const script = expect === '' ? ableToFail(command) : watchingPipes(command)
  // Without a signal, nothing would end a command that stays running.
  const repeated = signal && new RepeatedClient(target, script)
  signal?.addEventListener('abort', () => void repeated?.close(), { once: true })
  const request = { env, limitMs: answerMs, ...(signal && { signal }) }
  const run = async (): Promise<RequestOutcome | undefined> => {
    if (onAnyNode) return access && askAnyNode(access, endpoint, signal)
    const ended = await (repeated?.run(request) ?? runAsClient(target, script, request))
    if (signal?.aborted || (ended.relayFailed && !(untimed && ended.code === 0))) return undefined
    if (ended.code !== 0) return { error: sayEnded(ended) }
    const exact = exactReadOf(endpoint)
    const wrong = wrongValueIn({ text: ended.stdout }, exact)
    if (wrong !== undefined) return wrongReply(wrong)
    if (expect === '' && !exact && noAnswerIn(ended.stdout) !== undefined) return { error: sayEnded(ended) }
    return hasExpectedText(ended.stdout, expect, command) ? replied : wrongReply('without the expected text')
  }
  return samplerFor(() => run().catch(error => ({ error: shortly(error) })), `${name}-command`, node, recording)
}
