// Plays a recorded run as the dashboard's page receives it, without a server or a browser.
import type { NewEvent } from '../../../harness/history/history.ts'
import { startClock } from '../../../harness/time/clock.ts'
import type { Change } from '../../../reports/dashboard/change.ts'
import { Feed } from '../../../reports/dashboard/feed.ts'
import { Follower } from '../../../reports/dashboard/follow.ts'
import { Tape } from '../../../reports/dashboard/page/tape.js'
import type { Glossary } from '../../../reports/glossary.ts'

/** `remarks` are put on record after the run has been shown to its end. */
export async function replayed(runDir: string, glossary: Glossary, remarks: NewEvent[] = []): Promise<Tape> {
  const [feed, tape] = [new Feed(), new Tape()]
  const follower = new Follower(
    { runDir, clock: startClock(), secrets: [], lasts: false },
    {
      feed,
      glossary,
      measured: { outages: () => [], made: () => [] },
      language: 'en',
    },
  )
  await follower.close()
  for (const remark of remarks) follower.note(remark, Infinity)
  for (let number = 0; feed.message(number) !== undefined; number += 1)
    tape.add(JSON.parse(feed.message(number) as string) as Change[])
  return tape
}
