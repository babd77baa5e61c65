// Runs the parts of one case, on one cluster for as long as that stays intact.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { readTargetFile } from '../../app/targets/target-file.ts'
import type { BaseImage } from '../../harness/engine/base.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { interrupted, say } from '../stages.ts'
import type { Case } from './cases.ts'
import type { Comparison } from './compare.ts'
import { Deployment } from './deployment.ts'
import { runFault } from './fault-run.ts'
import { tryHealthCheck } from './health.ts'
import { imagesOf, provideImages, versionIn } from './images.ts'
import type { Row } from './table.ts'

/** An error becomes a row. After Ctrl-C it removes the cluster and ends. */
export async function* runParts(
  one: Case,
  parts: string[],
  { base, out, image }: { base: BaseImage; out: string; image: string | undefined },
): AsyncGenerator<Row> {
  const { name, version } = one
  const origin = one.versions[version]
  const imageRow = { name, part: 'image', subject: image ?? version, haywire: '' }
  if (origin === undefined) return yield { ...imageRow, result: 'skipped', expected: 'the case has only one version' }
  const images = imagesOf(one, image)
  await using deployment = new Deployment(one, images)
  for (const part of new Set(['image', ...parts])) {
    try {
      interrupted.throwIfAborted()
      if (part === 'image') {
        await provideImages(one, { origin, images, base })
        yield { ...imageRow, result: 'passed', expected: await versionIn(images.server, one) }
      } else
        for await (const found of runPart(one, part, deployment, join(out, name, part))) yield { name, part, ...found }
    } catch (error) {
      if (interrupted.aborted) return
      say(messageOf(error))
      deployment.markDamaged()
      const [firstLine = ''] = messageOf(error).split('\n')
      yield { name, part, subject: 'error', result: 'failed', haywire: '', expected: firstLine }
      if (part === 'image') return
    }
  }
}

async function* runPart(one: Case, part: string, deployment: Deployment, out: string): AsyncGenerator<Comparison> {
  const truth = one.runs[part]
  const file = join(one.folder, truth?.target ?? 'target.yaml')
  const target = readTargetFile(file)
  if (target.compose === undefined) throw new Error(`${file} names no compose file`)
  mkdirSync(out, { recursive: true })
  try {
    await deployment.ensure(target.compose)
    yield* truth
      ? runFault(truth, { deployment, target, file, out })
      : tryHealthCheck(one.health, { deployment, target })
  } finally {
    await deployment.saveLogs(out)
  }
}
