// Titles of steps and faults that several systems share.
import type { NodeLike } from '../cluster.ts'
import { message, nested } from '../message.ts'

/** `command` is the command itself, or a message that describes it. */
export function commandOn(command: string, node: NodeLike): string {
  return message('step.command-on-node', '{command} on {node}', { command: nested(command), node })
}

/** A page keeps the product's name for it in every language. */
export function pageTitle(page: string): string {
  return message('step.product-page', '{page}', { page })
}

/** Says what a scenario's own command has changed. */
export function changedOnPurpose(names: string[]): string {
  return message('step.changed-on-purpose', 'changed by this step, and expected from now on: {names}', {
    names: [...new Set(names)].join(', '),
  })
}
