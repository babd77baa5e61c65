// Lists the user's commands that run again and again on a node.
import { nodeOf } from '../../../own-commands.ts'
import { questionsFor, type Ran } from '../on-nodes.ts'
import { statusCommandKeys, type GenericTarget } from '../target.ts'
import type { StatusProbe } from './pace.ts'

/** A command that changes nothing, and whose answer stays the same on a healthy cluster. */
export interface RepeatedCommand {
  /** its place in the target file */
  key: string
  /** undefined for the test host */
  node: string | undefined
  command: string
  env?: Record<string, string>
  /** the part of a run that verdicts rest on; by default, whether it exits 0 */
  answerIn?: (ran: Ran) => string
  /** what a message may show of its output */
  shown?: (printed: string) => string
  /** set if its timeout is fixed, because a later answer counts as an outage */
  limitMs?: number
  /** set if the sampler runs it */
  probe?: StatusProbe
}

type NodeCommand = RepeatedCommand & { node: string }

export function statusCommandsOn(target: GenericTarget, node: string): NodeCommand[] {
  const isWitness = nodeOf(target, node)?.role === 'witness'
  const upstream = isWitness ? undefined : target.onNodes.replicatesFrom
  const section = isWitness ? 'onWitnesses' : 'onNodes'
  const asked = questionsFor(target, node).map(({ key, service, command }): NodeCommand => ({
    key: `${service === undefined ? section : `services.${service}`}.${statusCommandKeys[key]}`,
    node,
    command,
    probe: key === 'holds' ? 'flight' : 'word',
  }))
  const answerIn = ({ code, stdout }: Ran): string => `${code === 0} ${stdout}`
  return upstream === undefined
    ? asked
    : [...asked, { key: 'onNodes.replicatesFrom', node, command: upstream, answerIn, probe: 'upstream' }]
}
