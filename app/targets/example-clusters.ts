// Lists the example clusters that come with Haywire, one folder each.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../project.ts'

export const clustersFolder = join(projectRoot, 'clusters')

export const exampleClusters: readonly string[] = readdirSync(clustersFolder, { withFileTypes: true })
  .filter(entry => entry.isDirectory())
  .map(({ name }) => name)
  .toSorted()
