// Scenario steps for `zsha migrate`: a migration that succeeds, one that is refused, and one that fails partway.
import { AccessError } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { sayMs } from '../../../time/duration.ts'
import { message, nested } from '../../../message.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { addressedAs, nodeAt } from '../access/console.ts'
import type { Zstack } from './expectations.ts'
import { migrate } from '../faults/migrate.ts'
import { parseMigrate } from '../parse/migrate.ts'
import { unlike } from '../../../scenario/steps/matching.ts'
import { attemptToRead, notChecked, Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { addressesIn, isError } from '../facts/rows.ts'
import { answered, completed } from '../../../access/unanswered.ts'

/** The twin's VM has 128 MB of memory, which takes 5 s to copy. The rest is a margin for a busy test host. */
const twinMovesMs = 30_000
/** The timeout for a migration that is refused or fails. zsha first waits for the destination node. */
const refusalLimitMs = 60_000

const complete = /\b100(?:\.0+)? *%/

/** Live-migrates the management VM, and expects it on the destination. */
export async function moveVm(
  zstack: Zstack,
  from: ClusterNode,
  {
    to,
    by,
    rows,
    on = from,
  }: {
    to: ClusterNode
    by: 'address' | 'name'
    rows: string[]
    /** The node that runs the command. */ on?: ClusterNode
  },
): Promise<void> {
  const { cluster, story } = zstack
  const began = performance.now()
  const lease = await cluster.inject(migrate(from, { to, by, on }))
  const tookMs = performance.now() - began
  await lease.heal()
  await story.expect(commandOn('zsha migrate', on), {
    check: 'console-as-documented',
    expected: `from ${from} to ${to}, 100 %${cluster.target.twin ? `, within ${sayMs(twinMovesMs)}` : ''}`,
    rows,
    async look() {
      // The manual says "seconds" for a healthy 10 Gbit/s network. A real cluster's network speed is unknown.
      if (cluster.target.twin && tookMs >= twinMovesMs) return unlike(undefined, `it took ${sayMs(tookMs)}`)
      const said = attemptToRead(() => parseMigrate(lease.said))
      if (said instanceof Unreadable || 'refused' in said) {
        // The next step shows whether the VM has moved. After an error, HA may have restarted it there instead.
        const error = 'refused' in said ? said.refused : lease.said.split('\n').find(isError)
        const printed = `zsha migrate printed ${quoted((error ?? lease.said).trim())}`
        throw error === undefined ? notChecked(printed) : new Unreadable(printed)
      }
      const observed = `from ${nodeAt(cluster.target, said.from)} to ${nodeAt(cluster.target, said.to)}, ${said.percent} %`
      return {
        value: undefined,
        satisfied: observed === `from ${from} to ${to}, 100 %`,
        observed: `${observed}, after ${sayMs(tookMs)}`,
      }
    },
    evidence: async () => [story.keepText(`zsha migrate on ${on}`, lease.said)],
  })
  await zstack.expectOn(to, { by: from, within: zstack.timeouts.shown, rows })
  // Later steps take the node for empty, and may shut it down.
  story.requireNoDoubt()
}

/** Expects zsha to refuse the migration, and the VM to stay. If the output lacks `words`, they are not checked. */
export async function expectMigrationRefused(
  zstack: Zstack,
  primary: ClusterNode,
  { target, called, words, rows }: { target: () => Promise<string>; called: string; words?: RegExp; rows: string[] },
): Promise<void> {
  const { cluster, story } = zstack
  await story.expect(
    message('step.zsha-migrate', 'zsha migrate on {node} to {to}', { node: primary, to: nested(called) }),
    {
      check: 'console-as-documented',
      expected: 'refused',
      rows,
      acts: true,
      async look(signal) {
        const result = await cluster.access
          .console(primary.name)
          .run(`zsha migrate ${await target()}`, { signal, timeoutMs: refusalLimitMs })
        const { code, stdout, stderr } = completed(`zsha migrate on ${primary}`, result)
        const transcript = answered(`zsha migrate on ${primary}`, stdout + stderr)
        return {
          value: transcript,
          satisfied: code !== 0 && !complete.test(transcript),
          observed: `${transcript.trim()} (exit code ${code})`,
          leftOut: words?.test(transcript) === false ? [notChecked(`the reason is not ${String(words)}`)] : [],
        }
      },
    },
  )
  await zstack.expectOn(primary, { by: primary, rows })
}

/** A migration in progress. `ended` resolves with the command's output and exit code. */
interface Moving {
  ended: Promise<{ code: number | null; transcript: string }>
}

/** Starts a live migration and returns as soon as it is in progress. Returns undefined in a dry run. */
export async function beginToMove(zstack: Zstack, from: ClusterNode, to: ClusterNode): Promise<Moving | undefined> {
  const { story } = zstack
  const { access } = zstack.cluster
  await story.requireKnownState()
  const moving = await story.expect(
    message('step.zsha-migrate', 'zsha migrate on {node} to {to}', { node: from, to: to }),
    {
      check: 'console-as-documented',
      expected: 'the migration starts',
      acts: true,
      async look(signal): Promise<PollResult<Moving>> {
        const { address } = await addressedAs(access, from.name, to.name, signal)
        const lines: string[] = []
        const namesRoute = (line: string): boolean =>
          !isError(line) &&
          addressesIn(line)
            .map(one => nodeAt(access.target, one))
            .join() === [from, to].join()
        const begun = Promise.withResolvers<void>()
        const command = await access.console(from.name).stream(`zsha migrate ${address} 2>&1`, {
          signal: story.signal,
          onLine(line) {
            lines.push(line)
            if (namesRoute(line)) begun.resolve()
          },
        })
        const ended = command.ended.then(({ code }) => ({ code, transcript: lines.join('\n') }))
        const early = await Promise.race([begun.promise, ended])
        const route = lines.find(namesRoute)
        if (route === undefined && early?.code === 0)
          throw new Unreadable(`zsha migrate has ended, and no line showed its start: ${quoted(early.transcript)}`)
        return {
          value: { ended },
          satisfied: route !== undefined,
          observed: route ?? (lines.join('\n') || 'no output'),
        }
      },
    },
  )
  // There is no migration to interrupt.
  story.requireNoDoubt()
  return moving
}

/** Expects the migration from `beginToMove` to fail, and the VM to stay on its node. */
export async function expectStays(zstack: Zstack, primary: ClusterNode, moving: Moving | undefined): Promise<void> {
  const { story } = zstack
  let transcript = ''
  await story.expect(
    message('step.zsha-migrate-with-its-target-gone', 'zsha migrate on {node} after the loss of its destination', {
      node: primary,
    }),
    {
      check: 'console-as-documented',
      expected: 'the migration fails',
      rows: ['ZST-40'],
      within: '60s',
      async look() {
        if (!moving) throw new Error('the migration was never started')
        const { code, ...said } = await moving.ended
        transcript = said.transcript
        if (complete.test(transcript)) throw new AccessError('broken', 'the migration finished before the power loss')
        if (code === 0 && !/\d *%/.test(transcript))
          throw new AccessError('broken', 'the migration may have finished before the power loss')
        return {
          value: code,
          satisfied: code !== 0,
          observed: `${transcript.split(/[\r\n]+/).at(-1)} (exit code ${code})`,
        }
      },
      evidence: async () => [story.keepText('zsha migrate after the loss of its destination', transcript)],
    },
  )
  await zstack.expectOn(primary, { by: primary, within: zstack.timeouts.shown, rows: ['ZST-40'] })
}
