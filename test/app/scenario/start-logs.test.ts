// A run that never starts keeps what its nodes have logged, without their secrets.
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Session } from '../../../app/scenario/session.ts'
import { keepStartLogs } from '../../../app/scenario/start-logs.ts'
import { noMasks } from '../../../harness/history/masks.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { trioWith } from '../../harness/systems/generic/trio.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { untilEnd } from '../../until-end.ts'

test("each node's log files are kept, and their passwords are masked", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const runDir = folder.path
  writeFileSync(join(runDir, 'db 1.txt'), 'cannot reach postgres://app:hunter22@db\n')
  const target = trioWith(
    "endpoints: { web: 'http://NODE/' }",
    `onNodes: { logs: { files: ['${runDir}/*.txt'], failOn: PANIC } }`,
  )
  const access = new MemoryCluster({ root: localShell, target })
  const context = { target, runDir } as unknown as Session['context']
  await keepStartLogs({
    context,
    system: systemOf(target),
    access,
    history: { masks: noMasks },
    interrupted: untilEnd(),
  })
  expect(readdirSync(join(runDir, 'node-logs'))).toEqual(['n1.log', 'n2.log', 'w.log'])
  expect(readFileSync(join(runDir, 'node-logs/n1.log'), 'utf8')).toBe(
    `== ${runDir}/db 1.txt\ncannot reach postgres://app:…@db\n\n`,
  )
})
