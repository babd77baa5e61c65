// Locates Haywire's persistent state: its container engine, twins, locks and the list of runs.
import { join } from 'node:path'
import { homeFolder } from './user.ts'

export function stateDir(): string {
  return join(process.env.XDG_STATE_HOME || join(homeFolder(), '.local', 'state'), 'haywire')
}
