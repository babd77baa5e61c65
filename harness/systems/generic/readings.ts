// The user's own commands as readings: they must also answer on the surviving nodes while another node is lost.
import { bounded, boundedExtraMs } from '../../bounded-command.ts'
import { userShellOn } from '../../own-commands.ts'
import { dataNodesOf } from '../../target/target.ts'
import type { ReadingResult, Reader, Reading } from '../contract/reading.ts'
import { statusCommandKeys, type GenericTarget } from './target.ts'
import { isPlainCommand, longForm } from '../../source.ts'
import type { Source } from '../../target/keys/source.ts'
import { askSource } from './sampler/ask-source.ts'
import { questionsFor, saidBy } from './on-nodes.ts'

/** Much longer than the probes wait: status commands often run into a timeout of their own for the lost node. */
const limitS = 30

export function readings(target: GenericTarget): Reading<GenericTarget>[] {
  return (['holds', 'whole'] as const).flatMap(key =>
    dataNodesOf(target.nodes).flatMap(({ name: node }) => {
      const { command, service } = questionsFor(target, node).find(question => question.key === key) ?? {}
      const section = service === undefined ? 'onNodes' : `services.${service}`
      if (command === undefined) return []
      return {
        name: `${key}-command`,
        called: `the command \`${section}.${statusCommandKeys[key]}\``,
        source: 'the target file',
        node,
        read: (reader: Reader<GenericTarget>) =>
          isPlainCommand(command, reader.access.target, node)
            ? run(longForm(command).command ?? '', node, reader)
            : ask(longForm(command), key, node, reader),
      }
    }),
  )
}

/** What the shell exits with for a command that gave no answer of its own. */
const noAnswer: Record<number, string> = {
  124: `no answer within ${limitS} s`,
  126: 'the command cannot be run',
  127: 'the command was not found',
  134: 'the command aborted',
  139: 'the command crashed',
}

/** Any other exit code is an answer. */
async function run(command: string, node: string, { access, signal }: Reader<GenericTarget>): Promise<ReadingResult> {
  const { code } = await userShellOn(access, node).run(`${bounded(command, limitS)} >/dev/null 2>&1`, {
    signal,
    timeoutMs: limitS * 1000 + boundedExtraMs,
  })
  const why = noAnswer[code ?? 0]
  if (why !== undefined) throw new Error(why)
  return { told: `exit code ${code}` }
}

async function ask(
  source: Source,
  about: keyof typeof statusCommandKeys,
  node: string,
  { access, signal }: Reader<GenericTarget>,
): Promise<ReadingResult> {
  const asking = { about, name: statusCommandKeys[about], signal, timeoutMs: limitS * 1000, reads: new Map() }
  const { code, problem } = await askSource(access, node, source, asking)
  if (saidBy(code) === null) throw new Error(problem)
  return { told: code === 0 ? 'yes' : 'no' }
}
