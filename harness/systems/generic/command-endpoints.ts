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
import { shortly } from '../../probes/sampling.ts'
import { everyPeriod } from '../../probes/schedule.ts'
import { addressOf } from '../../target/target.ts'
import type { SlowProbe } from '../contract/system.ts'
import { askAnyNode } from './any-node-endpoint.ts'
import { exactReadOf, isOnEachNode, nodesWith, type CommandEndpoint } from './endpoint.ts'
import type { RepeatedCommand } from './sampler/commands.ts'
import type { GenericTarget } from './target.ts'
import { runAsClient, type ClientSettings } from './client-command.ts'
import { hasExpectedText } from '../../probes/expected-text.ts'
import { ableToFail } from '../../text/strict-script.ts'
import { noAnswerIn } from '../../text/no-answer.ts'
import { wrongValueIn } from '../../probes/expected-values.ts'
import { redactorFor } from '../../access/secrets.ts'
import { ambiguityIn } from '../../sources/ambiguity.ts'

/** Each run starts processes on this host. */
const everyMs = 1000

export interface EndpointCommand extends CommandEndpoint {
  name: string
  node?: string
  env: Record<string, string>
}

/** A command that names HAYWIRE_NODE or HAYWIRE_ADDRESS is one endpoint for each node. */
export function commandsOf({ doors: endpoints, nodes }: Pick<GenericTarget, 'doors' | 'nodes'>): EndpointCommand[] {
  return Object.entries(endpoints).flatMap(([name, endpoint]): EndpointCommand[] => {
    if ('url' in endpoint) return []
    if (!isOnEachNode(endpoint)) return [{ ...endpoint, name, env: {} }]
    return nodesWith(endpoint, nodes).map(node => ({
      ...endpoint,
      ...exactReadOf(endpoint, node),
      name,
      node: node.name,
      env: {
        HAYWIRE_NODE: node.name,
        get HAYWIRE_ADDRESS() {
          return addressOf(node)
        },
      },
    }))
  })
}

export function measuredEndpoints(target: GenericTarget): RepeatedCommand[] {
  return commandsOf(target).flatMap(endpoint => {
    const { name, command, expect = '', env, onAnyNode } = endpoint
    const measured: Omit<RepeatedCommand, 'node'> = {
      key: `endpoints.${name}`,
      command,
      answerIn: ({ code, stdout }) =>
        String(
          code === 0 &&
            hasExpectedText(stdout, expect, command) &&
            !wrongValueIn({ text: stdout }, exactReadOf(endpoint)),
        ),
      ambiguityIn: ({ stdout }) =>
        expect
          ? ambiguityIn({ ...exactReadOf(endpoint), expect: [expect] }, { text: stdout }, {}, redactorFor(target))
          : undefined,
      limitMs: answerMs,
    }
    return onAnyNode
      ? nodesWith(endpoint, target.nodes).map((node): RepeatedCommand => ({ ...measured, node: node.name }))
      : { ...measured, node: undefined, inImage: true, env }
  })
}

/** They are slow probes because a process would inherit the raised priority of the others. */
export function commandProbes(target: GenericTarget): SlowProbe<GenericTarget>[] {
  return commandsOf(target).map(endpoint => ({
    probe: `${endpoint.name}-command`,
    ...(endpoint.node === undefined ? {} : { node: endpoint.node }),
    awaited: true,
    start: ({ access, looking: sampling }) =>
      everyPeriod(everyMs, commandSampler(endpoint, target, { ...sampling, access }), sampling),
  }))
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
  const { name, node, command, expect = '', env, onAnyNode } = endpoint
  const run = async (): Promise<RequestOutcome | undefined> => {
    if (onAnyNode) return access && askAnyNode(access, endpoint, signal)
    const ended = await runAsClient(target, expect === '' ? ableToFail(command) : command, {
      env,
      limitMs: answerMs,
      ...(signal ? { signal } : {}),
    })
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
