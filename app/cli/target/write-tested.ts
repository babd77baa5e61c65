// The end of `target new`: tests the target, and writes its file.
import { resolve } from 'node:path'
import { parseDocument } from 'yaml'
import { writeWhole } from '../../../harness/host/write-whole.ts'
import type { Target } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { schemaComment } from '../../targets/schema-comment.ts'
import { withShardsIfFound } from '../../targets/shards.ts'
import { describeFinding, sayNotReady } from './check.ts'
import { haywireCommand } from '../../../harness/host/installation.ts'
import type { Asker } from './ask.ts'
import { inspectOfferingTrust, withTrusted } from './trust.ts'

/** Throws ExitError 3 if a test fails. The file is written even then, so that no answer is lost. */
export async function writeTested(
  target: Target,
  { path, text, notes }: { path: string; text: string; notes: string[] },
  say: (line: string) => void,
  asker: Asker | undefined,
): Promise<void> {
  const { signal } = new AbortController()
  const { findings, trusted } = await inspectOfferingTrust(
    await withShardsIfFound(target, { say, signal }),
    {
      found: finding => say(describeFinding(finding)),
      say,
      signal,
    },
    asker?.confirm.bind(asker),
  )
  const broken = findings.filter(({ works }) => !works)
  writeWhole(path, schemaComment(path) + (trusted ? withTrusted(parseDocument(text), trusted) : text))
  const check = `${haywireCommand()} target check ${path}`
  if (broken.length > 0) {
    say([`\ndraft    ${resolve(path)}`, ...notes].join('\n'))
    throw new ExitError(
      exitCodes.unfit,
      `${sayNotReady(broken, path)}. Fix the file or the cluster, then run: ${check}`,
    )
  }
  const next = [`then     ${check}`, `         ${haywireCommand()} run --target ${path} --plan`]
  say([`\nwritten  ${resolve(path)}`, ...notes, ...next].join('\n'))
}
