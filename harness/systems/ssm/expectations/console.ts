// Steps that enter commands on the console, including the teardown, and assert what they print.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { shows } from '../../../scenario/steps/matching.ts'
import type { Entered } from '../access/console.ts'
import { parseHaTeardown } from '../parse/ha-teardown.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { SsmParts } from './parts.ts'
import { attemptToRead, Unreadable } from '../../../unreadable.ts'
import { placeOf, plain } from '../parse/wording.ts'
import { expectStatus } from './roles.ts'

export async function enter(ssm: SsmParts, node: ClusterNode, entered: Entered): Promise<string> {
  return ssm.story.step(saidOf(node, entered), () => ssm.console.enter(node, entered, ssm.story.signal))
}

export async function tearDown(ssm: SsmParts, node: ClusterNode, rows: string[]): Promise<void> {
  ssm.story.requireNoDoubt()
  ssm.willDestroy(node.name)
  await expectTeardown(ssm, node, 'yes', true, rows)
  ssm.destroyed(node.name)
}

export async function tearDownCutOff<T>(ssm: SsmParts, node: ClusterNode, cutOff: () => Promise<T>): Promise<T> {
  ssm.story.requireNoDoubt()
  ssm.willDestroy(node.name)
  const entered = teardown('yes')
  return ssm.story.step(
    message('step.and-cut-off', '{step}, interrupted', { step: nested(saidOf(node, entered)) }),
    () => ssm.console.enterCutOff(node, entered, cutOff, ssm.story.signal),
  )
}

export async function expectNoTeardown(
  ssm: SsmParts,
  node: ClusterNode,
  answer: string,
  rows: string[],
): Promise<void> {
  await expectTeardown(ssm, node, answer, false, rows)
}

async function expectTeardown(
  ssm: SsmParts,
  node: ClusterNode,
  answer: string,
  destroyed: boolean,
  rows: string[],
): Promise<void> {
  const entered = teardown(answer)
  const transcript = await enter(ssm, node, entered)
  const parsed = attemptToRead(() => parseHaTeardown(transcript))
  const differs = parsed instanceof Unreadable && !ssm.story.dryRun
  await ssm.story.expect(
    message('step.prints-as-documented', '{step}: the output is as documented', {
      step: nested(saidOf(node, entered)),
    }),
    {
      check: 'console-as-documented',
      expected: destroyed
        ? message('reason.warning-question-and-each-step', 'the warning, the prompt, and each teardown step in order')
        : 'the warning and the question, and nothing else',
      rows,
      ...(differs && { unreadable: `the output differs from the document: ${parsed.message}` }),
      look: async () => shows(parseHaTeardown(transcript), { destroyed }),
      evidence: async () => [ssm.story.keepText(saidOf(node, entered), transcript)],
    },
  )
  if (differs) await expectStatus(ssm, node, { cluster: destroyed ? 'not-enabled' : 'running' }, { rows })
}

export async function expectCompletions(
  ssm: SsmParts,
  node: ClusterNode,
  text: string,
  expected: string[],
  wait: ExpectOptions = {},
): Promise<void> {
  await ssm.story.expect(message('step.tab-after', 'tab completion of {text} on {node}', { text, node }), {
    check: 'console-as-documented',
    expected: expected.toSorted().join(' '),
    ...wait,
    look: async signal => {
      const offered = (await ssm.console.completions(node, text, signal)).toSorted()
      return { value: offered, satisfied: expected.every(one => offered.includes(one)), observed: offered.join(' ') }
    },
  })
}

export async function expectSaid(
  ssm: SsmParts,
  node: ClusterNode,
  command: string,
  transcript: string,
  expected: RegExp,
  rows: string[],
): Promise<void> {
  await ssm.story.expect(printsTitle(command, node), {
    check: 'console-as-documented',
    expected: String(expected),
    rows,
    look: async () => ({
      value: transcript,
      satisfied: expected.test(transcript),
      observed: JSON.stringify(transcript),
    }),
    evidence: async () => [ssm.story.keepText(`${command} on ${node}`, transcript)],
  })
}

/** What a document or the twin prints for a command. */
export interface DocumentedOutput {
  /** phrases, in their order */
  says: string[]
  /** For a refusal, which has no effect that could prove it: what the command prints if it is carried out. */
  instead?: string
  rows?: string[]
}

export async function expectDocumented(
  ssm: SsmParts,
  node: ClusterNode,
  command: string,
  transcript: string,
  { says, instead, rows = [] }: DocumentedOutput,
): Promise<void> {
  const places = says.map(phrase => placeOf(phrase, transcript))
  const isAllSaid = !places.includes(-1)
  const error = transcript.split('\n').find(line => /^error\b/.test(plain(line)))
  const differs = `it printed ${JSON.stringify(transcript.trim().slice(-quotedCharacters))}`
  const isOnlyWording = !isAllSaid && instead === undefined && error === undefined && !ssm.story.dryRun
  await ssm.story.expect(printsTitle(command, node), {
    check: 'console-as-documented',
    expected: says.join(', then '),
    rows,
    ...(isOnlyWording && { unreadable: `the output differs from the document: ${differs}` }),
    async look() {
      const isCarriedOut = instead !== undefined && placeOf(instead, transcript) >= 0
      const isInDoubt = instead === undefined ? error !== undefined : !isAllSaid
      if (isInDoubt && !isCarriedOut) throw new Unreadable(`Haywire cannot tell what ${command} did: ${differs}`)
      const isInOrder = places.every((place, index) => place > (places[index - 1] ?? -1))
      return { value: transcript, satisfied: isInOrder && !isCarriedOut, observed: JSON.stringify(transcript) }
    },
    evidence: async () => [ssm.story.keepText(`${command} on ${node}`, transcript)],
  })
}

const quotedCharacters = 300

function printsTitle(command: string, node: ClusterNode): string {
  return message('step.prints-what-expected', '{command} on {node} prints the expected output', { command, node })
}

function teardown(answer: string): Entered {
  return { command: 'ha_teardown', answer: { question: "Enter 'yes' to continue:", text: answer } }
}

/** The step title for a console command. */
function saidOf(node: ClusterNode, { command, answer }: Entered): string {
  return answer === undefined
    ? commandOn(command, node)
    : message('step.answered', '{command} on {node}, answered {answer}', {
        command,
        node,
        answer: JSON.stringify(answer.text),
      })
}
