// Keeps the nodes' logs if a scenario cannot start, because the containers may be gone when someone looks.
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { quote, type Access } from '../../harness/access.ts'
import { dockerAt } from '../../harness/engine/attached/docker.ts'
import { withoutPasswordsOf } from '../../harness/engine/output.ts'
import type { ProductLog } from '../../harness/logs.ts'
import { containerRoot } from '../../harness/probes/container-output.ts'
import { fileSearch } from '../../harness/probes/find-logs.ts'
import { attachedContainerOf, hasRootShell, type TargetNode } from '../../harness/target/target.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { withoutSecrets } from '../../harness/text/secrets-in-text.ts'
import { limited } from '../../harness/time/deadline.ts'
import { startLogsFolder } from '../../reports/run-file.ts'
import type { Session } from './session.ts'

/** Of each log, this much of the end is kept. */
const most = { lines: 2000, bytes: 1_000_000, ageMs: 3_600_000 }
const limitMs = 15_000

/** Never rejects: the scenario's result matters more. */
export async function keepStartLogs({
  context: { target, runDir },
  system,
  access,
  history,
  interrupted,
}: Pick<Session, 'context' | 'system' | 'access' | 'history' | 'interrupted'>): Promise<void> {
  using limit = limited(limitMs, interrupted)
  const folder = join(runDir, startLogsFolder)
  await Promise.allSettled(
    target.nodes.map(async node => {
      const text = await logsOf(node, system.log?.(target), access, limit.signal)
      if (text === '') return
      const attached = attachedContainerOf(node)
      const container = attached && dockerAt(attached.socket).getContainer(attached.id)
      const masked = container ? withoutPasswordsOf((await container.inspect()).Config, text) : withoutSecrets(text)
      mkdirSync(folder, { recursive: true })
      writeFileSync(join(folder, `${encodeURIComponent(node.name)}.log`), history.masks.text(masked))
    }),
  )
}

async function logsOf(
  node: TargetNode,
  { units, files }: Pick<ProductLog, 'units' | 'files'> = { units: [], files: [] },
  access: Access,
  signal: AbortSignal,
): Promise<string> {
  const container = access.container?.(node.name) ?? access.podOutput?.(node.name)
  const script = container ? tailScript([], files, containerRoot) : tailScript(units, files, '')
  const printed = container?.output(Date.now() - most.ageMs).then(all => {
    const lines = all.slice(-most.lines).map(({ wallMs, text }) => `${new Date(wallMs).toISOString()} ${text}\n`)
    return `== container output\n${lines.join('')}`
  })
  const canRead = script !== '' && hasRootShell(node)
  const written = canRead ? access.root(node.name).run(script, { signal }) : undefined
  const parts = await Promise.allSettled([printed, written?.then(({ stdout }) => stdout)])
  return parts
    .map(part => (part.status === 'fulfilled' ? (part.value ?? '') : `== not read: ${messageOf(part.reason)}\n`))
    .join('')
}

function tailScript(units: readonly string[], files: readonly string[], root: string): string {
  const end = `tail -n ${most.lines} | tail -c ${most.bytes}`
  return [
    ...units.map(unit => `echo == ${quote(unit)}; journalctl -q -n ${most.lines} -u ${quote(unit)} | ${end}`),
    ...files.map(
      pattern => `{ ${fileSearch(root + pattern)}; } | while IFS= read -r file; do
  printf '== %s\\n' "\${file#${root}}"; tail -c ${most.bytes} "$file" | ${end}; echo
done`,
    ),
  ].join('\n')
}
