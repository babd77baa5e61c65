// Saves the product's configuration before the first fault, and reports any difference at the end, with commands to
// undo it. Nothing is restored automatically, because someone else may have made the change.
import { messageOf } from '../../harness/text/error-text.ts'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Access } from '../../harness/access.ts'
import type { HealReport } from '../../harness/leases/heal.ts'
import { noted, type Healer, type Journal } from '../../harness/leases/journal.ts'
import type { ConfigurationChange, Configuration } from '../../harness/systems/contract/configuration.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { eventually, NotObserved } from '../../harness/time/eventually.ts'
import { noMasks, type Masks } from '../../harness/history/masks.ts'

/** A cluster that has just settled may still write to its configuration. */
const asBeforeWithin = '10s'
const savedAs = 'configuration.txt'

interface Parts {
  target: Target
  access: Access
  journal: Journal
  by: Healer
}

/** Once per run. Skipped for a twin, which is thrown away. */
export async function noteConfiguration(
  { target, access, journal, by }: Parts,
  runDir: string,
  signal: AbortSignal,
  masks: Masks = noMasks,
): Promise<void> {
  if (target.twin || journal.read().configuration) return
  const lines = await systemOf(target).configuration.read(access, signal)
  if (!lines) return
  const text = lines.map(line => `${line}\n`).join('')
  writeFileSync(join(runDir, savedAs), masks.text(text))
  const path = join(dirname(journal.path), savedAs)
  writeFileSync(path, text)
  journal.append({ type: 'configuration', phase: 'noted', by, path }, { durable: true })
}

/** Compares the configuration with the saved one, and records changes in `left` and the journal. Never rejects. */
export async function compareConfiguration(
  { target, access, journal, by }: Parts,
  signal = new AbortController().signal,
): Promise<HealReport> {
  const { path, phase } = journal.read().configuration ?? {}
  if (path === undefined || phase === 'gone') return { healed: [], left: [] }
  const { read, undo } = systemOf(target).configuration
  const text = await changeSince(path, async signal => (await read(access, signal)) ?? [], undo, signal).catch(
    (error: unknown) => `it could not be read: ${messageOf(error)}`,
  )
  noted(() =>
    journal.append({
      type: 'configuration',
      phase: text === undefined ? 'as-before' : 'changed',
      by,
      path,
      ...(text === undefined ? {} : { text }),
    }),
  )
  return { healed: [], left: text === undefined ? [] : [configurationText({ text })] }
}

/** After a destructive scenario or an irreversible upgrade, the configuration is expected to differ. */
export function dropConfiguration({ journal, by }: Parts): void {
  const { path } = journal.read().configuration ?? {}
  if (path !== undefined) journal.append({ type: 'configuration', phase: 'gone', by, path })
}

/** The same comparison for `haywire heal` after a crash. It is repeated until a user has seen the result. */
export async function configurationLeft(parts: Parts, signal?: AbortSignal): Promise<HealReport> {
  const { phase, by } = parts.journal.read().configuration ?? {}
  const unheard = phase === 'noted' || (phase === 'changed' && by === 'guardian' && parts.by === 'heal')
  return unheard ? compareConfiguration(parts, signal) : { healed: [], left: [] }
}

export function configurationText({ text = '' }: { text?: string }): string {
  return `the configuration of the cluster may have changed: ${text}\n  saved copy: ${savedAs} in the run's folder`
}

/** Undefined if nothing changed. */
async function changeSince(
  path: string,
  read: (signal: AbortSignal) => Promise<string[]>,
  undo: Configuration['undo'],
  signal: AbortSignal,
): Promise<string | undefined> {
  const was = readFileSync(path, 'utf8').split('\n').slice(0, -1)
  let change: ConfigurationChange = { came: [], went: [] }
  try {
    await eventually(
      'the configuration is unchanged',
      async signal => {
        // Earlier releases saved a masked secret without its fingerprint.
        const is = (await read(signal)).map(line => {
          const masked = line.replace(/…#\w+/, '…')
          return was.includes(masked) ? masked : line
        })
        change = { came: is.filter(line => !was.includes(line)), went: was.filter(line => !is.includes(line)) }
        return { value: change, satisfied: change.came.length + change.went.length === 0, observed: 'it differs' }
      },
      { within: asBeforeWithin, every: '1s', signal },
    )
    return undefined
  } catch (error) {
    if (!(error instanceof NotObserved) || change.came.length + change.went.length === 0) throw error
    const { came, went } = change
    return [
      [...came.map(line => `${line} came`), ...went.map(line => `${line} went`)].join('; '),
      ...undo(change).map(command => `  by hand: ${command}`),
    ].join('\n')
  }
}
