// The steps of a running scenario, with a journal and a history, on two nodes that log their commands to one file.
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { connectOwnSteps } from '../../../../app/scenario/own-steps.ts'
import type { Access } from '../../../../harness/access.ts'
import { Cluster } from '../../../../harness/cluster.ts'
import { readHistory } from '../../../../harness/history/history.ts'
import { healRun } from '../../../../harness/leases/heal.ts'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { withSources } from '../../../../harness/sources/with-sources.ts'
import { stepChangeKind } from '../../../../harness/systems/shared/source-steps/step-change.ts'
import { remainingChangesIn } from '../../../../reports/verdict/remaining-changes.ts'
import { localShell } from '../../../local-shell.ts'
import { MemoryCluster } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { viewOf } from '../../checks/literal.ts'
import { trioWith } from '../generic/trio.ts'

const trio = trioWith('endpoints: { web: "http://127.0.0.1/" }', 'onNodes: { isPrimary: "true" }')

/** n1 is the primary during the steps, and n2 afterwards. */
export function lab({
  wasUnhealthy = false,
  recovers = true,
  access: given,
}: { wasUnhealthy?: boolean; recovers?: boolean; access?: Access } = {}) {
  const target = given?.target ?? trio
  const files = runFiles()
  const path = join(files.folder, 'log')
  const memory = new MemoryCluster({ root: localShell, target })
  const access = given ?? Object.assign(memory, { readSource: withSources(memory).readSource })
  const interrupt = new AbortController()
  const person = async () => ({ outcome: 'pass', by: 'Ada', via: 'terminal' })
  const story = new Story({
    ...files,
    scenario: 's',
    evidenceDir: files.folder,
    signal: interrupt.signal,
    without: [],
    person,
  })
  const session = { ...files, access, context: { target, seed: 1 } }
  const steps = connectOwnSteps(story, session, { live: { read: () => viewOf({}) }, participants: [] })
  const cluster = new Cluster(target, access, {})
  const kinds = { 'step-change': stepChangeKind(async () => (recovers ? { primary: 'n2', wasUnhealthy } : undefined)) }
  const events = () => readHistory(join(files.folder, 'history.jsonl')).filter(event => event.type === 'step')
  const t = story.sourceSteps({ cluster, primary: async () => cluster.node('n1') })
  let made = 0
  return {
    access,
    files,
    path,
    story,
    steps,
    interrupt,
    t,
    logs: (text: string) => `echo ${text} >> ${path}`,
    log: () => (existsSync(path) ? readFileSync(path, 'utf8').trim().split('\n') : []),
    /** Runs a command that makes a file of its own, which the proof shows and the undo removes. */
    change(command: string, undo: string, { on, undoOn }: { on?: string[]; undoOn?: string } = {}) {
      const file = `${path}.${(made += 1)}${undoOn ? '' : '.$HAYWIRE_NODE'}`
      const undoing = { command: `${undo} && rm ${file}`, ...(undoOn && { on: undoOn }) }
      return t.run(`touch ${file}; ${command}`, { on, prove: `test -e ${file}`, undo: undoing, within: '1ms' })
    },
    heal: (by = 'guardian') => healRun({ ...files, access, kinds, by }),
    events,
    /** The outcome of a step, and what it has observed. */
    async ended(step: Promise<unknown>) {
      await Promise.allSettled([step])
      const { outcome, seenLast, observed } = events().at(-1) ?? {}
      return `${outcome}: ${seenLast ?? observed?.replace(/ \(after \d+ ms\)$/, '')}`
    },
    remaining: () => remainingChangesIn(events()).map(({ why }) => why),
  }
}
