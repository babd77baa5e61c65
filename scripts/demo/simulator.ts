// Provides the SSM simulator as a target for `haywire run`, on a machine that has only Node.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { whyNotLinux } from '../../harness/host/linux.ts'
import { readings } from '../../harness/systems/ssm/readings.ts'
import type { SsmTarget } from '../../harness/systems/ssm/target.ts'
import { say } from '../stages.ts'
import { haywire } from '../steps.ts'
import type { Started } from './simulator-process.ts'

const name = 'ssm-simulator'

interface Options {
  /** without a browser, the web UI is not checked */
  browser: boolean
  /** one of the simulator's built-in defects */
  broken?: string | undefined
}

/** `run` is the command line of `haywire run` for this simulator. */
type Outcome = { run: string[] } | { error: string } | { interrupted: true }

/** The simulator runs until the result is disposed, or this process ends. */
export async function startSimulator({ browser, broken = '' }: Options): Promise<Outcome & AsyncDisposable> {
  await using stack = new AsyncDisposableStack()
  const notLinux = whyNotLinux()
  const started = notLinux === undefined ? await startProcess(broken, stack) : { error: `it ${notLinux}` }
  if (!('target' in started)) return Object.assign(stack.move(), started)
  const { folder, target } = started
  const file = join(folder, 'target.yaml')
  writeFileSync(file, stringify({ name, ...target, ...(!browser && { notChecked: pagesOf(target as SsmTarget) }) }))
  // Its locks and unhealed runs go away with the simulator, so that `haywire heal` never looks for it.
  const run = ['env', `XDG_STATE_HOME=${folder}`, ...haywire, 'run', '--target', file, '--yes', name]
  return Object.assign(stack.move(), { run })
}

function startProcess(broken: string, stack: AsyncDisposableStack): Promise<Started | { interrupted: true }> {
  say('\n▸ starting the SSM simulator (about 20 s)')
  // In its own session it does not get Ctrl-C, and keeps serving while the run heals.
  const child = fork(join(import.meta.dirname, 'simulator-process.ts'), [broken], {
    detached: true,
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  const exited = once(child, 'exit')
  stack.defer(async () => {
    if (child.connected) child.disconnect()
    await exited
  })
  return new Promise(resolve => {
    child.once('message', started => resolve(started as Started))
    child.once('close', (code, signal) => resolve({ error: `it exited with ${signal ?? `code ${code}`}` }))
    for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => resolve({ interrupted: true }))
  })
}

/** Every reading that belongs to no node is a page at the VIP, apart from two plain requests. */
function pagesOf(target: SsmTarget): Record<string, string> {
  const pages = readings(target).filter(
    entry => entry.node === undefined && !['date-header', 'virtual-accounts'].includes(entry.name),
  )
  return Object.fromEntries(pages.map(page => [page.name, 'this run has no browser']))
}
