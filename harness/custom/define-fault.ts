// Turns a user's description of a fault into a function that makes that fault for a node.
import { fileURLToPath } from 'node:url'
import { getCallSites } from 'node:util'
import { z } from 'zod'
import { nameOf, type NodeLike } from '../cluster.ts'
import { milliseconds, type Duration } from '../time/duration.ts'
import type { Fault } from '../fault.ts'
import { customKind, faultEffects, type CustomFault, type FaultEffect, type FaultSources } from '../faults/custom.ts'
import { faultAction, faultProof } from '../faults/custom/keys.ts'
import type { FaultStep } from '../faults/custom/parameters.ts'
import { faultKinds } from '../systems/index.ts'
import { callable, fields, mustBe, newName, placeOf, text, validate } from './definition.ts'

/** What `defineFault` takes: how to inject a fault, prove that it took effect, and undo it. */
export interface FaultDefinition<Args extends unknown[] = []> {
  /** The fault's id in histories and reports, such as `stop-nginx`. */
  name: string
  /** One sentence for the report. */
  description: string
  /** The four commands or sources, or a function that builds them from the arguments that follow the node. */
  commands: FaultSources | ((...args: Args) => FaultSources)
  /** One line for the console and the timeline. The default is the name, the arguments and the node. */
  title?: (node: string, ...args: NoInfer<Args>) => string
  /** The default is `degraded`: the node runs and is reachable, but a part of it is broken. */
  effect?: FaultEffect
  /** How long each command may take, and how long a proof is repeated. The default is 30 s, the maximum 3 h. */
  timeout?: Duration
  /** Set this if the cluster may repair the fault. Otherwise a fault that ends early makes the run inconclusive. */
  mayEndByItself?: boolean
}

/**
 * Defines a fault as four shell commands that run as root on a node, or as other sources. Haywire journals them first,
 * so the fault is undone even if Haywire is killed.
 *
 * @example
 * const stopNginx = defineFault({
 *   name: 'stop-nginx',
 *   description: 'The web server is stopped.',
 *   commands: {
 *     inject: 'systemctl stop nginx',
 *     prove: '! systemctl is-active nginx',
 *     undo: 'systemctl start nginx',
 *     proveUndone: 'systemctl is-active nginx',
 *   },
 * })
 * await using fault = await t.cluster.inject(stopNginx(await t.primary()))
 */
export function defineFault<Args extends unknown[] = []>(
  definition: FaultDefinition<Args>,
): (node: NodeLike, ...args: Args) => Fault {
  const where = placeOf('defineFault', definition)
  validate(definitionSchema, definition, where)
  const { name, description, commands, title, effect = 'degraded', timeout = '30s', mayEndByItself } = definition
  if (typeof commands !== 'function') validate(commandsSchema, commands, where, 'commands')
  const module = pathOf(getCallSites(2)[1]?.scriptName ?? 'an unknown file')

  return (nodeLike, ...args): Fault<CustomFault> => {
    const node: unknown = nodeLike && nameOf(nodeLike)
    if (typeof node !== 'string' || node === '')
      throw new TypeError(`${name}: the first argument must be a node, such as \`await t.primary()\``)
    const built = typeof commands === 'function' ? commands(...args) : commands
    validate(commandsSchema, built, where, 'commands')
    const line = title ? title(node, ...args) : [name, ...args.filter(isShown), 'on', node].join(' ')
    validate(text('a function that returns one line of text'), line, where, 'title')
    return {
      kind: customKind.name,
      custom: { name, description },
      node,
      title: line,
      parameters: {
        commands: commandsSchema.parse(built),
        effect: faultEffects[effect],
        timeoutMs: milliseconds(timeout),
        mayEndByItself: mayEndByItself ?? false,
        module,
      },
    }
  }
}

const commandsSchema = fields({
  inject: step(faultAction, 'a shell command that causes the fault'),
  prove: step(faultProof, 'a shell command that exits 0 while the fault is in effect'),
  undo: step(faultAction, 'a shell command that removes the fault'),
  proveUndone: step(faultProof, 'a shell command that exits 0 when the fault is gone'),
})

const definitionSchema = fields({
  name: newName('fault', Object.keys(faultKinds)),
  description: text('one sentence that says what the fault does'),
  commands: z.custom(value => value !== undefined, mustBe('four shell commands: inject, prove, undo and proveUndone')),
  title: callable('a function, such as node => `stop nginx on ${node}`').optional(),
  effect: z.enum(Object.keys(faultEffects), mustBe(`one of ${Object.keys(faultEffects).join(', ')}`)).optional(),
  timeout: z.custom(isTimeout, mustBe("a duration from '1s' to '180min'")).optional(),
  mayEndByItself: z.boolean(mustBe('true or false')).optional(),
})

/** An object is a source, and anything else must be a shell command. */
function step(source: z.ZodType<FaultStep>, what: string): z.ZodType<FaultStep> {
  return z.custom().transform((written, context) => {
    const isSource = typeof written === 'object' && written !== null && !Array.isArray(written)
    const { data, error } = (isSource ? source : text(what)).safeParse(written)
    for (const { path, message } of error?.issues ?? []) context.addIssue({ code: 'custom', path, message })
    return data ?? z.NEVER
  })
}

function isTimeout(value: unknown): boolean {
  try {
    const ms = milliseconds(String(value))
    return ms >= 1000 && ms <= milliseconds('180min')
  } catch {
    return false
  }
}

function isShown(argument: unknown): argument is string | number {
  return typeof argument === 'string' || typeof argument === 'number'
}

function pathOf(scriptName: string): string {
  return scriptName.startsWith('file:') ? fileURLToPath(scriptName) : scriptName
}
