// `npm run presets [-- CASE [PART...] --version V --image NAME]`: tests presets on their software's default settings.
import { resolve } from 'node:path'
import { exitCodes } from '../app/exit.ts'
import { ensureBase } from '../harness/engine/base.ts'
import { openEngine } from '../harness/engine/open.ts'
import { whyNoCompose, whyNoContainers } from './container-engine.ts'
import { partsOf } from './presets/cases.ts'
import { runParts } from './presets/parts.ts'
import { requestFrom } from './presets/request.ts'
import { tableOf, type Row } from './presets/table.ts'
import { interrupted, say, script } from './stages.ts'

await script(async () => {
  const request = requestFrom(process.argv.slice(2))
  if ('mistake' in request) return { code: exitCodes.usage, next: request.mistake }
  const { cases, parts, image } = request
  const unfit = (await whyNoContainers()) ?? (await whyNoCompose())
  if (unfit !== undefined) return { code: exitCodes.unfit, next: `The contract cannot run here: ${unfit}` }

  const engine = await openEngine(say)
  process.env.DOCKER_HOST = `unix://${engine.socket}`
  const base = await ensureBase(engine, say)
  const out = resolve('runs/presets', new Date().toISOString().replaceAll(/[-:]|\.\d+/g, ''))
  const rows: Row[] = []
  for (const one of cases)
    for await (const row of runParts(one, parts.length > 0 ? parts : partsOf(one), { base, out, image })) rows.push(row)

  if (rows.length > 0) process.stdout.write(`\n${tableOf(rows)}\n`)
  interrupted.throwIfAborted()
  const counts = { passed: 0, failed: 0, skipped: 0 }
  for (const { result } of rows) counts[result] += 1
  return { code: Math.min(counts.failed, 1), counts }
})
