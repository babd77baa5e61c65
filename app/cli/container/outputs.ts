// Tells Haywire's own output from other files that changed in the project's copy, such as a node's data.
import { normalize } from 'node:path'
import { withCurrentCommand } from '../old-names.ts'
import { typedValue } from '../typed-value.ts'
import type { Inputs } from './inputs.ts'

/** These start no node, and write in or next to the run folders that they read. */
const reporting = ['report', 'acceptance-report']

/** `path` is relative to the project. */
export function isOutput(path: string, { words, project }: Inputs): boolean {
  const [command = '', subcommand, ...rest] = withCurrentCommand(words)
  if (reporting.includes(command)) return true
  const places = ['runs', typedValue(words, 'out'), typedValue(words, 'html')]
  if (places.some(place => place !== undefined && `${path}/`.startsWith(normalize(`${place}/`)))) return true
  if (command === 'lab') return /^target-[^/]+\.yaml$/.test(path)
  if (command !== 'target') return false
  const named = rest.map(word => normalize(word))
  if (subcommand !== 'new') return named.includes(path)
  // The default is NAME.yaml, and the name may be the answer to a question. A certificate is saved next to the file.
  const isTargetFile = (file: string): boolean =>
    named.includes(file) ||
    file === `${typedValue(words, 'name')}.yaml` ||
    (/^[^/]+\.yaml$/.test(file) && !project.has(file))
  return ['.yaml', '.yml'].some(ending => isTargetFile(path.replace(/-ca\.pem$/, ending)))
}
