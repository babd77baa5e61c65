// Tells whether Haywire runs from npm or from its offline archive, so that printed commands work as they stand.
import { realpathSync } from 'node:fs'
import { join } from 'node:path'
import { quote } from '../access.ts'
import { findProgram } from './programs.ts'

/** The unpacked archive, if its launcher has started Haywire. */
export function archiveRoot(): string | undefined {
  return process.env.HAYWIRE_ARCHIVE || undefined
}

/** What the user types in a shell to start this Haywire. */
export function haywireCommand(): string {
  const root = archiveRoot()
  if (root === undefined) return 'npx haywire'
  const launcher = join(root, 'bin/haywire')
  const onPath = findProgram('haywire')
  return onPath !== undefined && realpathSync(onPath) === launcher ? 'haywire' : quote(launcher)
}

/** The sentence that follows the name of a missing prerequisite of twins and labs. */
export function installAdvice(flags: string = '--fix'): string {
  return archiveRoot() === undefined
    ? `Run \`${haywireCommand()} doctor ${flags}\``
    : 'The offline archive has no containers or virtual machines: name a real cluster with --target FILE'
}
