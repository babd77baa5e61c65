// Replaces members of an object or of a built-in module for the length of a run.
import { syncBuiltinESMExports } from 'node:module'

export function replace(owner: object, members: Record<string, unknown>): Disposable {
  const originals = Object.keys(members).map(name => [name, Object.getOwnPropertyDescriptor(owner, name)] as const)
  for (const [name, value] of Object.entries(members))
    Object.defineProperty(owner, name, { value, writable: true, configurable: true })
  syncBuiltinESMExports()
  return {
    [Symbol.dispose]() {
      for (const [name, original] of originals)
        if (original) Object.defineProperty(owner, name, original)
        else Reflect.deleteProperty(owner, name)
      syncBuiltinESMExports()
    },
  }
}
