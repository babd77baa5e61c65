// A peer whose console gives recorded answers, and what the simulator showed with all peers and without one.
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { Seen } from '../../../../../harness/access/browser/page-query.ts'
import { ExpresswayConsole } from '../../../../../harness/systems/expressway/access/console.ts'
import { ownReading } from '../../../../../harness/target/keys/readings.ts'

export type Answers = Record<string, string>
type RecordedPhrase = [text: string, role: string, box: [number, number, number, number], path: number[]]
type Recorded = Answers & Record<'Clustering' | 'Alarms', RecordedPhrase[]>

export const simulator = JSON.parse(
  gunzipSync(readFileSync(new URL('simulator.json.gz', import.meta.url))).toString(),
) as Record<'healthy' | 'peer lost', Recorded>

export const nodes = [1, 2, 3].map(number => ({
  name: `mil-exwc${number}`,
  addresses: { public: `10.15.13.2${number}` },
}))

export function targetWith({ readings = {}, unwatched }: { readings?: Record<string, object>; unwatched?: Answers }) {
  const parsed = Object.entries(readings).map(([name, own]) => [name, ownReading.parse(own)])
  return { nodes, web: { domain: 'video.example.com' }, readings: Object.fromEntries(parsed), unwatched } as never
}

export function consoleWith(answers: Answers, target = targetWith({})): ExpresswayConsole {
  const run = async (command: string) => ({ stdout: answers[command] ?? 'No match on address expression\n\nERROR\n' })
  return new ExpresswayConsole({ target, console: () => ({ run }) } as never)
}

export function pageOf(phrases: RecordedPhrase[], reword = (text: string) => text): Seen {
  return new Seen(
    phrases.map(([text, role, [x, y, width, height], path]) => ({
      text: reword(text),
      role,
      box: { x, y, width, height },
      path,
    })),
  )
}
