// Locates Haywire's persistent state: its container engine, twins, locks and the list of runs.
import { homedir } from 'node:os'
import { join } from 'node:path'

export function stateDir(): string {
  return join(process.env.XDG_STATE_HOME || join(homedir(), '.local', 'state'), 'haywire')
}
