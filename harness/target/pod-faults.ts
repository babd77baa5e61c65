// Keeps faults that are meant for a machine away from pods, which share their kernel, clock and disks with a worker.
import { isPod, type Target } from './target.ts'
import { rebootName } from '../history/vocabulary.ts'

/** The kinds that are known to be safe. A new kind is refused until it is listed here. */
export const kindsForPods: readonly string[] = [
  // They stay in the pod's network namespace.
  'isolate',
  'blips',
  'close-ports',
  'impair-links',
  'name-server',
  'unheard-node',
  'partition-at-peers',
  // They stay in its PID namespace.
  'kill-process',
  'kill-service',
  'pause-process',
  // They run the user's own commands.
  'custom',
  'stop-node',
  'wipe-node',
  'in-sync-change',
  'upgrade',
  'former-version',
  // They go through the API server.
  'delete-pod',
  'evict-pod',
  // They hit a worker, but only one that `kubernetes.workers` lists.
  'drain-worker',
  'power-off',
]

/** Why the fault must not be injected, if its node is a pod. */
export function whyNotOnPod({ kind, node }: { kind: string; node: string }, target: Target): string | undefined {
  if (!isPod(target, node) || kindsForPods.includes(kind)) return undefined
  if (kind === rebootName) return 'a pod has no operating system of its own to reboot; use `delete-pod`'
  return 'this fault is meant for a machine, and in a pod it could reach the worker'
}
