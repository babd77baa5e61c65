// Chooses among a preset's `dataDirectories`. A disk replaces only a volume that starts empty, so it hides no data.
import { z } from 'zod'
import { dataDirectory } from '../../../harness/target/keys/common.ts'
import { dataNodesOf, type Target } from '../../../harness/target/target.ts'
import { durability } from '../../../harness/target/untested.ts'
import type { Content, Format } from '../../input/content.ts'
import { validated, type ParseResult } from '../../input/read.ts'
import type { Service } from '../compose/project.ts'

/** Candidates may be many, and inside each other. */
const schema = z
  .object({ dataDirectories: z.array(dataDirectory).default([]) })
  .transform(({ dataDirectories }) => dataDirectories)

/** The inherited directories. There are none if the target file has its own. */
export function candidatesIn(merged: Content, format: Format): ParseResult<string[]> {
  if (!merged.fileOf?.(['dataDirectories'])) return { value: [] }
  return validated({ ...merged, doubts: [] }, { ...format, schema })
}

/** Whether the target file leaves it to Haywire to find the data of its compose project. */
export function choosesDirectories({ compose, dataDirectories, notApplicable = {} }: Target): boolean {
  return compose !== undefined && !dataDirectories && !(durability in notApplicable)
}

export function withDirectoriesAmong(candidates: string[], target: Target, services: Service[] = []): Target {
  if (!choosesDirectories(target)) return target
  const volumes = dataNodesOf(target.nodes).map(({ container = {} }) =>
    services.flatMap(({ name, replicas, newVolumes }) =>
      'service' in container && container.service === name && replicas === 1 ? newVolumes : [],
    ),
  )
  const dataDirectories = [...new Set(candidates)].filter(directory => volumes.every(own => own.includes(directory)))
  return dataDirectories.length > 0 ? { ...target, dataDirectories, inheritsDataDirectories: true } : target
}
