// The phrases that faults share to tell `--plan` what they would run.
import { undoFile } from './armed-undo.ts'
import { anyLease } from '../fault.ts'

export { anyLease }

export function rootRuns(node: string, command: string): string {
  return `as root on ${node}: ${command}`
}

/** A command that runs once the node's undo timer is armed. */
export function armedRuns(node: string, command: string): string[] {
  return [rootRuns(node, `save the undo as ${undoFile(anyLease)}, and start its timer`), rootRuns(node, command)]
}
