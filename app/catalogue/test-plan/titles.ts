// What reports call a step that has no title of its own.
import { message, nested } from '../../../harness/message.ts'
import { commandOn } from '../../../harness/scenario/titles.ts'
import { longForm } from '../../../harness/source.ts'
import type { Step } from './schema.ts'

export function titleOf(step: Step): string {
  const own = step.title ?? step.manual ?? step.task
  if (own !== undefined) return own
  const action = step.on ? commandOn(actionOf(step), step.on.join(', ')) : actionOf(step)
  return step.for ? message('step.plan-for', '{step} for {time}', { step: nested(action), time: step.for }) : action
}

function actionOf({ fault, heal, wait, do: action, check, remember, compare = '' }: Step): string {
  if (fault !== undefined) return message('step.plan-fault', 'Inject the fault {fault}', { fault })
  if (heal) return message('step.plan-heal', 'Heal {what}', { what: heal.join(', ') })
  if (wait === 'healthy') return message('step.plan-healthy', 'Wait until the cluster is healthy')
  if (wait === 'served') return message('step.plan-served', 'Wait until clients are served')
  if (wait) return message('step.plan-wait', 'Wait {time}', { time: wait })
  if (action && longForm(action).page) return message('step.plan-page', 'Act on {page}', { page: gistOf(action) })
  if (action) return message('step.plan-do', 'Run {what}', { what: gistOf(action) })
  if (check) return message('step.plan-check', 'Check {what}', { what: gistOf(check) })
  if (remember !== undefined) return message('step.plan-remember', 'Remember {name}', { name: remember })
  return message('step.plan-compare', 'Compare {name} with its earlier value', { name: compare })
}

function gistOf(source: NonNullable<Step['do']>): string {
  const { command, clientCommand, url, page } = longForm(source)
  return (command ?? clientCommand ?? url ?? page ?? '').trim().replace(/\n.*/s, ' …')
}
