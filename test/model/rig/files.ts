// Writes a run's files in step with the virtual clock. Real asynchronous writes and change notices would arrive at any
// virtual time.
import fs from 'node:fs'
import { replace } from './replace.ts'

export function synchronousFiles(): Disposable {
  const stack = new DisposableStack()
  const descriptors = new Map<string, number>()
  const watchers = new Set<{ path: string; changed: () => void }>()
  const append = (path: string, text: string): void => {
    const descriptor = descriptors.get(path) ?? stack.adopt(fs.openSync(path, 'a'), fs.closeSync)
    descriptors.set(path, descriptor)
    fs.writeSync(descriptor, text)
    for (const watcher of watchers)
      if (watcher.path === path) setTimeout(() => watchers.has(watcher) && watcher.changed())
  }
  const watch = (path: string, changed: () => void): Pick<fs.FSWatcher, 'close'> => {
    const watcher = { path, changed }
    watchers.add(watcher)
    return { close: () => watchers.delete(watcher) }
  }
  stack.use(replace(fs, { appendFileSync: append, watch, fsyncSync: () => undefined }))
  stack.use(replace(fs.promises, { appendFile: async (path: string, text: string) => append(path, text) }))
  return stack
}
