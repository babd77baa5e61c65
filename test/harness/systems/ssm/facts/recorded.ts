// The recorded consoles and pages of the simulator and the twin, and how the tests read their facts.
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import type { Expectation } from '../../../../../harness/scenario/steps/story.ts'
import type { FactName } from '../../../../../harness/systems/contract/fact.ts'
import { Unreadable } from '../../../../../harness/unreadable.ts'
import { Seen } from '../../../../../harness/access/browser/page-query.ts'
import type { HaPage } from '../../../../../harness/systems/ssm/access/pages/high-availability.ts'
import { haPageFrom } from '../../../../../harness/systems/ssm/facts/ha-page.ts'
import { readHaStatus } from '../../../../../harness/systems/ssm/facts/ha-status.ts'
import { usual } from '../../../../../harness/systems/ssm/labels.ts'
import type { HaStatus } from '../../../../../harness/systems/ssm/parse/ha-status.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'
import type { Target } from '../../../../../harness/target/target.ts'

const servers = ['primary-node', 'secondary-node']
const { signal } = new AbortController()

export const transcript = (name: string): string =>
  readFileSync(new URL(`../parse/transcripts/${name}.txt`, import.meta.url), 'utf8')

export const pages = JSON.parse(readFileSync(new URL('pages.json', import.meta.url), 'utf8')) as Record<
  string,
  { text: string; phrases: [text: string, x: number, y: number, width: number, height: number][] }
>

/** The access to a target with these entries under `readings`. */
export function accessWith(written: Record<string, object> = {}): { target: Target } {
  const readings = Object.fromEntries(Object.entries(written).map(([name, own]) => [name, ownReading.parse(own)]))
  return { target: { nodes: servers.map(name => ({ name, addresses: {} })), readings } as unknown as Target }
}

export async function statusIn(text: string, readings?: Record<string, object>): Promise<HaStatus> {
  return (await readHaStatus({ access: accessWith(readings), node: 'primary-node', signal }, async () => text)).status
}

export function pageIn(
  name: string,
  reword: (text: string) => string = text => text,
  readings?: Record<string, object>,
): Promise<HaPage> {
  const { text = '', phrases = [] } = pages[name] ?? {}
  const seen = new Seen(
    phrases.map(([text, x, y, width, height]) => ({
      text: reword(text),
      role: 'text',
      path: [],
      box: { x, y, width, height },
    })),
  )
  const output = { text: text.split('\n').map(reword).join('\n') }
  return haPageFrom({
    access: accessWith(readings),
    signal,
    ask: async () => ({ raw: { seen, wording: usual, servers }, output }),
  })
}

/** The entry of `readings` that a message offers for this fact. */
export function exampleOf({ example = '' }: FactName): object {
  return parse(example) as object
}

/** What becomes of a step's one assertion, which is polled once. */
export async function outcomeOf(step: (story: unknown) => Promise<unknown>): Promise<string> {
  let outcome = ''
  const expect = async (_title: string, expectation: Expectation<unknown>): Promise<void> => {
    if (expectation.unreadable !== undefined) return void (outcome = 'not checked')
    outcome = await expectation.look(signal).then(
      ({ satisfied, leftOut = [] }) => (satisfied ? `pass${leftOut.length > 0 ? ' in part' : ''}` : 'fail'),
      (error: unknown) => (error instanceof Unreadable ? 'unknown' : Promise.reject(error as Error)),
    )
  }
  await step({ expect })
  return outcome
}
