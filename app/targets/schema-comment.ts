// The comment that tells an editor where the JSON Schema of a target file is on this machine.
import { dirname, isAbsolute, relative, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'

/**
 * Relative if the schema is below the current folder, so that it holds in every clone of the project.
 * `haywire container` passes the path on its host, where the editor runs.
 */
export function schemaPath(): string {
  const path = resolve(import.meta.dirname, '../../harness/target.schema.json')
  return process.env.HAYWIRE_TARGET_SCHEMA ?? (isInProject(path) ? relative('.', path) : path)
}

/** The first line of a new target file. */
export function schemaComment(file: string): string {
  const path = schemaPath()
  const way = relative(dirname(file), path)
  // Editors end the reference at a space, which only a URL can encode.
  const isPortable = !isAbsolute(path) && isInProject(file) && !/[\s#]/.test(way)
  return `# yaml-language-server: $schema=${isPortable ? way : pathToFileURL(path).href}\n`
}

function isInProject(path: string): boolean {
  return !relative('.', path).startsWith('../')
}
