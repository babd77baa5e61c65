// Tests whether this user can build the base image with mmdebstrap, and says what to do if not.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { findProgram, searchPath } from '../host/programs.ts'

export interface Obstacle {
  /** continues a sentence about mmdebstrap */
  reason: string
  /** Debian packages that remove it, if any do */
  packages: string[]
}

/** Undefined if mmdebstrap can run. */
export function mmdebstrapObstacle(): Obstacle | undefined {
  const root = process.getuid?.() === 0
  const program = findProgram('mmdebstrap')
  const packages = [
    ...(program ? [] : ['mmdebstrap']),
    // Ubuntu does not install Debian's keys.
    ...(existsSync('/usr/share/keyrings/debian-archive-keyring.gpg') ? [] : ['debian-archive-keyring']),
    ...(root || findProgram('newuidmap') ? [] : ['uidmap']),
  ]
  if (!program) return { reason: 'is not installed', packages }
  if (packages.length > 0) return { reason: `needs ${packages.join(' and ')}`, packages }
  if (root) return undefined
  // Without root it works in a user namespace, which needs a range in /etc/subuid, and which Ubuntu restricts.
  const { status, stderr } = spawnSync(program, ['--unshare-helper', 'true'], {
    encoding: 'utf8',
    env: { ...process.env, PATH: searchPath() },
  })
  if (status === 0) return undefined
  return { reason: `needs root or a user namespace (${stderr.trim().split('\n')[0]})`, packages }
}
