// Validates the source of a step, and completes it with what the target knows.
import { z } from 'zod'
import type { StepSource } from '../../../scenario/source-steps.ts'
import { expectsText, goesToConsole } from '../../../source.ts'
import { placeholderNames, sourceFields, sourceMistakes } from '../../../target/keys/source.ts'
import { dataNodesOf, type Target } from '../../../target/target.ts'
import type { WebUi } from '../../contract/web-ui.ts'
import { namedCheck, syncedItem, type InspectionKeys, type NamedCheck, type SyncedItem } from '../../../sources/keys.ts'
import type { LabelledStep } from '../../../sources/page/page-steps.ts'
import { isProductPage } from '../../../sources/page/logins.ts'
import { withServer } from '../../../sources/paths.ts'
import { machineNamed } from './places.ts'
import { checkMistakes } from '../../../sources/check-mistakes.ts'
import { isExact } from '../../../values/exact-read.ts'

export type ParsedSource = NamedCheck & Pick<SyncedItem, 'confidential'>

const { only, ignore, confidential } = syncedItem.shape
export const schemas = {
  run: z.strictObject(sourceFields),
  check: namedCheck.omit({ when: true }),
  read: z.strictObject({ ...sourceFields, only, ignore, confidential }),
}

export type Use = keyof typeof schemas

/** Throws at the first mistake. `variables` are the names of the placeholders that the scenario has defined by now. */
export function parseStepSource(use: Use, written: string | StepSource, variables: string[]): ParsedSource {
  const { data, error } = schemas[use].safeParse(typeof written === 'string' ? { command: written } : written)
  const source: ParsedSource = data ?? {}
  const [mistake] = error?.issues.map(({ path, message }) => [path, message] as const) ?? [
    ...sourceMistakes(source, () => true),
    ...(use === 'check' ? checkMistakes(source) : []),
  ]
  if (mistake)
    throw new TypeError(`${mistake[0].length > 0 ? `\`${mistake[0].join('.')}\`` : 'the source'}: ${mistake[1]}`)
  const known = [...placeholderNames, ...variables]
  for (const [, name = ''] of JSON.stringify(source).matchAll(/\$\{?(HAYWIRE_\w*)/g))
    if (!known.includes(name))
      throw new TypeError(`$${name} has no value at this step. Use one of $${known.join(', $')}`)
  if (
    use === 'read' &&
    source.page &&
    !(source.expect ?? source.only ?? source.extract ?? source.module ?? isExact(source))
  )
    throw new TypeError('a page needs `expect`, `only` or `extract`: otherwise two error pages would be equal')
  if (use === 'read' && source.exitCode === 'any' && !(source.expect ?? source.extract ?? isExact(source)))
    throw new TypeError('`exitCode: any` needs `expect` or `extract`: otherwise two errors would be equal')
  return source
}

/** Throws if a step that verifies something could not tell a console's error message from a good answer. */
export function requireVerifiable(use: Use, source: ParsedSource, target: Target): void {
  if (expectsText(source) || (use === 'run' && !source.absent)) return
  const { on } = source
  const nodes = Array.isArray(on) ? on.map(name => machineNamed(name, target)) : dataNodesOf(target.nodes)
  const node = nodes.find(one => goesToConsole(source, target, one))
  if (node) throw new TypeError(`the console of ${node.name} has no exit codes: add \`expect\`, or an error would pass`)
}

export function checkNamed(name: string, { checks = {} }: Target & InspectionKeys): NamedCheck {
  const [, check] = Object.entries(checks).find(([own]) => own === name) ?? []
  if (check) return check
  const names = Object.keys(checks)
  throw new TypeError(
    `the target has no check ${JSON.stringify(name)}${names.length > 0 ? `, only ${names.join(', ')}` : ''}. ` +
      'To check a command, write { command: … }',
  )
}

/** A path gets its server. Only a page of the product's own GUI gets its login. */
export function withServerAndLogin(source: ParsedSource, target: Target, ui: WebUi | undefined): ParsedSource {
  const path = source.page ?? source.url
  const trust = { ...(ui?.ca && { ca: ui.ca }), ...(ui?.serverName && { serverName: ui.serverName }) }
  if (ui && isProductPage(source, ui.url, target)) return { ...trust, loginSteps: loginStepsOf(ui), ...source }
  if (!ui || !path?.startsWith('/')) return withServer(source, target)
  const address = ui.url.split('/', 3).join('/') + path
  return source.page === undefined
    ? { ...trust, ...source, url: address }
    : { ...trust, loginSteps: loginStepsOf(ui), ...source, page: address }
}

function loginStepsOf({ username, password, labels }: WebUi): LabelledStep[] {
  return [
    { fill: 'Username', labels: labels.username, with: username },
    { fill: 'Password', labels: labels.password, with: { secret: password } },
    { click: 'Log in', labels: labels.send },
  ]
}
