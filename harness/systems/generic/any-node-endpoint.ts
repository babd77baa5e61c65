// Asks all nodes at once whether one of them serves, so that a lost node delays no answer.
import type { Access } from '../../access.ts'
import { answerMs, replied, type RequestOutcome } from '../../probes/client.ts'
import { hasExpectedText } from '../../probes/expected-text.ts'
import { answerOfExit, timedOut } from '../../text/no-answer.ts'
import { ableToFail } from '../../text/strict-script.ts'
import { failedBeforePipe } from '../../text/watched-pipes.ts'
import { exactReadOf, nodesWith, type CommandEndpoint } from './endpoint.ts'
import { describeEnd, runOnNode, type Ran } from './on-nodes.ts'
import { wrongValueIn } from '../../probes/expected-values.ts'

/** A node that is silent or hangs does not serve. Undefined if none serves, and the command of one could not tell. */
export async function askAnyNode(
  access: Access,
  endpoint: CommandEndpoint,
  signal = new AbortController().signal,
): Promise<RequestOutcome | undefined> {
  const { command, expect = '' } = endpoint
  const { promise: served, resolve } = Promise.withResolvers<RequestOutcome>()
  const answers = new Map<string, Ran>()
  const asked = nodesWith(endpoint, access.target.nodes).map(async node => {
    const { name } = node
    const ran = await runOnNode(access, name, ableToFail(command), {
      signal,
      timeoutMs: answerMs,
      name: 'endpoint',
      readsOutput: true,
    })
    const hasValues = wrongValueIn({ text: ran.stdout }, exactReadOf(endpoint, node)) === undefined
    if (answerOfExit(ran) && hasValues && hasExpectedText(ran.stdout, expect, command)) resolve(replied)
    else answers.set(name, ran)
  })
  return Promise.race([served, Promise.allSettled(asked).then(() => (signal.aborted ? undefined : failureIn(answers)))])
}

function failureIn(answers: Map<string, Ran>): RequestOutcome | undefined {
  const hasFailed = ({ code, stderr }: Ran): boolean => code === timedOut || stderr.includes(failedBeforePipe)
  if (answers.values().some(ran => !hasFailed(ran) && answerOfExit(ran) === null)) return undefined
  const said = [...answers].map(([node, ran]) => `${node} ${describeEnd(ran)}`).sort()
  return { error: ['no node serves', ...said].join('; ') }
}
