// Lists the user's commands that run again and again on a node.
import { nodeOf } from '../../../own-commands.ts'
import { questionsFor } from '../on-nodes.ts'
import { statusCommandKeys, type DescribedTarget } from '../target.ts'
import type { StatusProbe } from './pace.ts'

/** A command that changes nothing, and whose answer stays the same on a healthy cluster. */
export interface NodeCommand {
  /** its place in the target file */
  key: string
  node: string
  command: string
  /** its output is part of its answer; otherwise only whether it exits 0 */
  answer?: 'output'
  /** set if the sampler runs it */
  probe?: StatusProbe
}

export function statusCommandsOn(target: DescribedTarget, node: string): NodeCommand[] {
  const isWitness = nodeOf(target, node)?.role === 'witness'
  const upstream = isWitness ? undefined : target.onNodes.replicatesFrom
  const section = isWitness ? 'onWitnesses' : 'onNodes'
  const asked = questionsFor(target, node).map(({ key, service, command }): NodeCommand => ({
    key: `${service === undefined ? section : `services.${service}`}.${statusCommandKeys[key]}`,
    node,
    command,
    probe: key === 'holds' ? 'flight' : 'word',
  }))
  return upstream === undefined
    ? asked
    : [...asked, { key: 'onNodes.replicatesFrom', node, command: upstream, answer: 'output', probe: 'upstream' }]
}
