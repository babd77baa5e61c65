// Keeps Haywire's own engine away from docker0. A dockerd without a default bridge deletes that interface when it
// starts, even if another Docker uses it (removeDefaultBridgeInterface in moby).
import { spawnSync } from 'node:child_process'
import { searchPath } from '../host/programs.ts'
import { readIfThere } from '../host/read-file.ts'
import { EngineUnfit } from './unfit.ts'

const ownBridge = 'haywire0'
/** Link-local, so that it hides no network of the host. No container uses it. */
const ownAddress = '169.254.213.1/30'

/** Returns the value of dockerd's `--bridge`: `none`, or beside another Docker a bridge that this creates. */
export function prepareDefaultBridge(): string {
  if (!hasInterface('docker0')) return 'none'
  const problem = ip('link', 'add', ownBridge, 'type', 'bridge')
  if (!hasInterface(ownBridge))
    throw new EngineUnfit(
      `this host has another Docker, so Haywire's own engine needs a bridge, but \`ip link add\` failed: ${problem}`,
    )
  ip('address', 'replace', ownAddress, 'dev', ownBridge)
  return ownBridge
}

export function removeDefaultBridge(): void {
  if (hasInterface(ownBridge)) ip('link', 'delete', ownBridge)
}

function hasInterface(name: string): boolean {
  return new RegExp(`^\\s*${name}:`, 'm').test(readIfThere('/proc/net/dev') ?? '')
}

/** Returns its error message. */
function ip(...words: string[]): string {
  const { error, stderr } = spawnSync('ip', words, { encoding: 'utf8', env: { ...process.env, PATH: searchPath() } })
  return error?.message ?? stderr.trim()
}
