// Classifies each string of a target file. A string that is not known to be a name is kept exactly as typed.
import type { TextKind } from '../input/misreadings.ts'

const commandKeys = new Set(
  `holds whole stop start once write read remove status on off freeze thaw cut mend entry set unset show command back
  isPrimary healthCheck here get readContent logIn useLogin logOut clientCommand wipe isEmpty replicatesFrom
  register deregister renew versionCommand afterBoot do undo`.split(/\s+/),
)

/** Names that the schema does not restrict. */
const nameKeys = new Set(
  'host user username uri domain domains system units services businessVms network fqdn'.split(' '),
)

/** `path` has the old names of keys, whichever names the file uses. */
export function textKindOf(path: readonly string[], constrained: boolean): TextKind {
  const [part] = path
  const key = path.findLast(step => !/^\d+$/.test(step)) ?? ''
  if (part === 'words' || part === 'unwatched') return 'prose'
  if (part === 'onNodes' && path[1] === 'env') return 'pattern'
  const endpointKey = part === 'doors' ? path[2] : undefined
  // A request may contain any character, including escapes.
  if (endpointKey === 'send' || endpointKey === 'body') return 'prose'
  if (endpointKey === 'expect' || endpointKey === 'headers') return 'pattern'
  // Also `faults.NAME`, which is short for `faults.NAME.do`.
  if (part === 'faults' && !constrained) return 'command'
  if (constrained || nameKeys.has(key) || path.at(-2) === 'domains') return 'name'
  return commandKeys.has(key) || path.join('.') === 'upgrade.version' ? 'command' : 'pattern'
}
