// A fault that changes one setting on a peer's console.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { ExpresswayConsole } from '../access/console.ts'
import { wordIn } from '../parse/wording.ts'

interface Set {
  /** `H323 Mode` */
  path: string
  value: string
  /** the previous value, once it has been read */
  before?: string
}

/** Changes one setting on a peer's console. Healing restores its old value. */
export function setting(node: NodeLike, path: string, value: string): Fault<Set> {
  return {
    kind: 'setting',
    node: nameOf(node),
    parameters: { path, value },
    title: commandOn(typed(path, value), node),
  }
}

export const settingKind: FaultKind<Set> = {
  name: 'setting',
  what: 'Changes one setting of a peer (xConfiguration). Healing restores its old value.',
  effect: () => 'unharmed',
  needs: ['console'],
  step: faultStep({
    parameters: { path: takes.text, value: takes.text },
    make: (node, { path, value }) => setting(node, path, value),
  }),

  async prepare({ path, value }, node, context) {
    return { path, value, before: await valueOf(path, node, context) }
  },

  async inject({ path, value }, node, { access, signal }) {
    await new ExpresswayConsole(access).enter(node, typed(path, value), signal)
  },

  prove: ({ path, value }, node, context) => is(path, value, node, context),

  async heal({ path, before }, node, { access, signal }) {
    if (before !== undefined) await new ExpresswayConsole(access).enter(node, typed(path, before), signal)
  },

  proveHealed: ({ path, before }, node, context) =>
    before === undefined
      ? Promise.resolve({ proven: true, evidence: 'nothing was set' })
      : is(path, before, node, context),

  plan: ({ path, value }, node) => ({
    do: [`in the console of ${node}: ${typed(path, value)}`],
    proof: [`${node} shows that value`],
  }),

  undo: ({ path, before }, node) => `on ${node}: ${before === undefined ? `${path} as it was` : typed(path, before)}`,
}

function typed(path: string, value: string): string {
  return `xConfiguration ${path}: "${value}"`
}

async function is(path: string, value: string, node: string, context: FaultContext): Promise<Proof> {
  const found = await valueOf(path, node, context)
  const said = `${path} is ${found} on ${node}`
  return found === value || wordIn(found, ['On', 'Off']) === value
    ? { proven: true, evidence: said }
    : { proven: false, why: said }
}

async function valueOf(path: string, node: string, { access, signal }: FaultContext): Promise<string> {
  const settings = await new ExpresswayConsole(access).settings(node, path, signal)
  const found = settings.find(each => each.path.join(' ').toLowerCase() === path.toLowerCase())
  if (!found) throw new Error(`${node} has no setting ${path}`)
  return found.value
}
