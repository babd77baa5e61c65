// Turns the argument of `haywire try` into one step, which is read and validated as in a test plan.
import { existsSync } from 'node:fs'
import { isMap, isScalar } from 'yaml'
import type { z } from 'zod'
import { expectsText, goesToConsole, saySource } from '../../../harness/source.ts'
import type { NamedCheck } from '../../../harness/sources/keys.ts'
import { isOnEachNode } from '../../../harness/sources/placeholders.ts'
import { schemas } from '../../../harness/systems/shared/source-steps/step-source.ts'
import { nodeOf } from '../../../harness/own-commands.ts'
import { dataNodesOf, type Target } from '../../../harness/target/target.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { isPlanFile } from '../../catalogue/test-plan/in-run.ts'
import { tellsPrimary } from '../../catalogue/test-plan/injections.ts'
import { spelt } from '../../catalogue/test-plan/mistake.ts'
import { stepMistakes } from '../../catalogue/test-plan/rules.ts'
import { keysByAction, testPlanSchema, type Step } from '../../catalogue/test-plan/schema.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { nearName } from '../../input/near.ts'
import { readAs } from '../../input/read.ts'
import { aliasesOf, textKindsOf } from '../../input/schema-facts.ts'
import { parseSource, type YamlSource } from '../../input/source.ts'
import { rehearse } from './perform.ts'
import { checksOf, isForFaults, sourceOf, type Trial } from './trial.ts'
import { uncompared } from '../../../harness/target/keys/exact-read.ts'

const stepSchema = testPlanSchema.shape.cases.element.shape.steps.unwrap().element

/** A misspelt key must be refused, and never be sent as a command. */
const looksLikeYaml =
  /^(?:[{｛#%•–-]|\[\s*\{|```|["'“‘]?\w+["'”’]?\s*[:：])|[\n{,] *(?:command|page|url|expect|absent|equals): /

/** Throws ExitError 2. */
export async function typedTrial(typed: string, target: Target, on: string[]): Promise<Trial> {
  const read = stepOrSource(typed, target)
  const trial = 'source' in read ? trialOfSource(read.source, target, on) : read
  const step = { ...trial.step, ...(on.length > 0 && { on }) }
  const [mistake] = stepMistakes(step)
  if (mistake) refuse([mistake.path.join('.'), mistake.what].filter(Boolean).join(': '))
  if (!(step.check ?? step.do ?? step.remember))
    refuse('only a `check`, `remember` or `do` step can be tried by itself')
  if ('undo' in step) refuse('`haywire try` undoes nothing. Try the `do` and its `undo` one after the other')
  await rehearse(step, target).catch((error: unknown) => refuse(messageOf(error)))
  const source = sourceOf(step, target) ?? {}
  return {
    ...trial,
    step,
    title: typeof step.check === 'string' ? step.check : saySource(source),
    ...(step.since && { notJudged: 'in a run it follows a fault' }),
    ...(isForFaults(source) && { notJudged: 'it is meant to hold only during a fault' }),
  }
}

function stepOrSource(typed: string, target: Target): { step: Step } | { source: NamedCheck } {
  const text = typed.trim()
  const names = Object.keys(checksOf(target))
  const check = spelt(text, names)
  if (check !== undefined) return { step: { check } }
  if (/^(?:https?:\/)?\/\S*$/i.test(text))
    refuse(`say how to read it: '{ page: "${text}" }', or \`url\` or \`command\` in place of \`page\``)
  if (looksLikeYaml.test(text)) return fromYaml(typed)
  const forCommand = `For a command, write '{ command: ${text} }'`
  if (isPlanFile(text)) refuse(`there is no file ${text}. ${forCommand}`)
  const near = /^\S+$/.test(text) ? nearName(text, names) : undefined
  if (near !== undefined) refuse(`the target has no check ${text}; did you mean ${near}? ${forCommand}`)
  if (text.includes('.') && existsSync(text)) refuse(`${text} is a file, but a plan ends in .yaml. ${forCommand}`)
  return fromYaml(JSON.stringify({ command: text }))
}

function fromYaml(typed: string): { step: Step } | { source: NamedCheck } {
  // A step that is copied from a plan begins with a dash.
  const yaml = parseSource(Buffer.from(typed.replace(/^(\s*)- /, '$1  ')), 'the argument')
  const { contents } = yaml.document
  const keys = isMap(contents) ? contents.items.map(({ key }) => (isScalar(key) ? String(key.value) : '')) : []
  return keys.some(key => spelt(key, Object.keys(keysByAction)))
    ? { step: validated(yaml, stepSchema, 'step') }
    : { source: validated(yaml, schemas.check, 'source') }
}

function validated<T>(yaml: YamlSource, schema: z.ZodType<T>, what: string): T {
  const read = readAs(yaml, { schema, aliases: aliasesOf([schema]), kindOf: textKindsOf(schema) })
  return 'value' in read ? read.value : refuse(`that is not a valid ${what}:\n${read.mistakes}`)
}

/** By default it goes to one node, because a command that does change something must not hit all of them at once. */
function trialOfSource({ on: own, ...source }: NamedCheck, target: Target, asked: string[]): Omit<Trial, 'title'> {
  const usual = tellsPrimary(target) ? 'role primary' : `named ${dataNodesOf(target.nodes)[0]?.name}`
  const on = asked.length > 0 ? asked : [own ?? (isOnEachNode(source) ? usual : [])].flat()
  const where = on.length > 0 && { on }
  const machines = on.flatMap(name => nodeOf(target, name) ?? target.nodes)
  const needsText = source.page ? !source.module : machines.some(node => goesToConsole(source, target, node))
  if (uncompared(source).length > 0)
    return { step: { remember: 'value', from: source, ...where }, notJudged: 'it has no `equals`' }
  // A `check` refuses such a source, but the user has to see the output to know what to expect.
  return needsText && !expectsText(source) && !source.absent
    ? { step: { do: source, ...where }, notJudged: 'it has no `expect`' }
    : { step: { check: source, ...where } }
}

function refuse(why: string): never {
  throw new ExitError(exitCodes.usage, why)
}
