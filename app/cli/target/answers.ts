// Collects the content of a new target file from flags, prompts and defaults.
import { withCurrentNames } from '../../input/renamed.ts'
import { valueAt } from '../../input/mistakes.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { listed } from '../../../harness/target/keys/fields.ts'
import type { SetupQuestion } from '../../../harness/systems/contract/setup.ts'
import type { Asker } from './ask.ts'
import { targetAliases } from '../../targets/target-file.ts'

type Content = Record<string, unknown>

/** `--set` takes their values separated by commas. */
const listKeys = ['guarantees', 'dataDirectories', 'kubernetes.workers']

export class Answers {
  /** the file's content so far, with the current names of keys */
  readonly content: Content = {}
  /** the keys of the preset, which the file does not repeat */
  inherited: Content = {}
  /** the flags that a non-interactive run still needs */
  readonly missing: string[] = []
  /** the environment variables to set before each run */
  readonly variables = new Set<string>()
  readonly asker: Asker | undefined
  readonly #given: Map<string, string>

  /** `given`: KEY=VALUE */
  constructor(given: string[], asker: Asker | undefined) {
    this.asker = asker
    this.#given = new Map(given.map(settingOf))
    for (const [key, value] of this.#given) this.set(key, listKeys.includes(key) ? listOf(key, value) : value)
  }

  get(key: string): unknown {
    return valueAt(this.content, key.split('.'))
  }

  /** The answer, or else the preset's value. */
  effective(key: string): unknown {
    return this.get(key) ?? valueAt(this.inherited, key.split('.'))
  }

  /** Whether --set has this key. */
  isGiven(key: string): boolean {
    return this.#given.has(key)
  }

  set(key: string, value: unknown): void {
    const path = key.split('.')
    const last = path.pop() ?? ''
    let part = this.content
    for (const name of path) part = (part[name] ??= {}) as Content
    part[last] = value
  }

  /** Goes back to an earlier copy of `content`. */
  restore(saved: Content): void {
    for (const key of Object.keys(this.content)) delete this.content[key]
    Object.assign(this.content, structuredClone(saved))
  }

  /** An empty answer leaves the key out. */
  async ask({ key, asks, usual, secret, unless = [] }: SetupQuestion, told?: string): Promise<void> {
    if (this.isGiven(key) || valueAt(this.inherited, key.split('.')) !== undefined) return
    if (unless.some(other => this.effective(other) !== undefined)) return
    if (secret) return this.set(key, await this.secret(asks, key))
    const likely = told ?? usual?.(key => String(this.get(key)))
    const answer = await this.text(asks, `--set ${key}=…`, likely)
    if (answer !== '') this.set(key, answer)
  }

  async text(question: string, flag: string, usual?: string): Promise<string> {
    if (this.asker) return this.asker.ask(question, usual)
    if (usual === undefined) this.missing.push(flag)
    return usual ?? ''
  }

  /** Returns a reference to the secret. A typed secret stays in this process's environment. */
  async secret(question: string, key: string, { anew = false } = {}): Promise<`env:${string}`> {
    const variable = `${String(this.content.name)}_${key}`.toUpperCase().replaceAll(/\W+/g, '_')
    this.variables.add(variable)
    if (anew || process.env[variable] === undefined) {
      if (this.asker) process.env[variable] = await this.asker.secret(question)
      else this.missing.push(`${variable}=… in the environment`)
    }
    return `env:${variable}`
  }

  /** Throws ExitError 2 that names the flags that a non-interactive run still needs. */
  requireAll(): void {
    if (this.missing.length > 0)
      throw new ExitError(
        exitCodes.usage,
        ['prompts are off (--yes, or no terminal), so these are required:', ...this.missing].join('\n  '),
      )
  }
}

function listOf(key: string, text: string): unknown {
  return (withCurrentNames({ [key]: listed(text) }, targetAliases) as Content)[key]
}

/** Splits KEY=VALUE, and replaces old names: `bounds.outageMs=40000` becomes `limits.outage` and `40s`. */
function settingOf(text: string): [key: string, value: string] {
  const at = text.indexOf('=')
  const nested = text
    .slice(0, at)
    .split('.')
    .reduceRight<unknown>((value, key) => ({ [key]: value }), text.slice(at + 1))
  const path: string[] = []
  let part = withCurrentNames(nested, targetAliases)
  while (typeof part !== 'string') {
    const [key = '', value = ''] = Object.entries(part as Content)[0] ?? []
    path.push(key)
    part = value
  }
  return [path.join('.'), part]
}
