// Manages the browser's temporary folders. Each is named after its process, so that those of killed processes can be
// found and removed.
import { mkdtempSync, readdirSync, readlinkSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { identityOf, isAlive } from '../../host/process-identity.ts'

/**
 * Matches haywire-browser-inNAMESPACE-PID-STARTTIME-XXXXXX. The PID namespace is needed because containers may share
 * the temporary folder without seeing each other's processes.
 */
const named = /^haywire-browser-in(\d+)-(\d+)-(\d+)-/
const ownNamespace = (): string => /\d+/.exec(readlinkSync('/proc/self/ns/pid'))?.[0] ?? '0'

/** Creates a folder for this process, after removing abandoned ones. */
export function makeBrowserFolder(): string {
  removeAbandonedBrowserFolders()
  const own = identityOf(process.pid)
  return mkdtempSync(join(tmpdir(), `haywire-browser-in${ownNamespace()}-${process.pid}-${own?.startTime ?? 0}-`))
}

/** Removes this user's folders whose process has exited, and returns their paths. */
export function removeAbandonedBrowserFolders(): string[] {
  const namespace = ownNamespace()
  const abandoned = readdirSync(tmpdir())
    .filter(name => {
      const [, place, pid, startTime] = named.exec(name) ?? []
      return place === namespace && startTime !== undefined && !isAlive({ pid: Number(pid), startTime })
    })
    .map(name => join(tmpdir(), name))
    .filter(isOurs)
  return abandoned.filter(folder => {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 })
      return true
    } catch {
      // A browser may still write just after its owner has died. The next cleanup removes the folder.
      return false
    }
  })
}

function isOurs(folder: string): boolean {
  return statSync(folder, { throwIfNoEntry: false })?.uid === process.getuid?.()
}
