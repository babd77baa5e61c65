// Runs commands in the management VM over SSH, on whichever node it runs.
import { AccessError, type Access } from '../../../access.ts'

/** The VM's name in `access.machine()`. */
export const managementVm = 'management-vm'

const limitMs = 20_000

/** Runs a command as root in the VM. Throws with its output unless it exits 0. */
export async function inVm(command: string, { access, signal }: { access: Access; signal: AbortSignal }, stdin = '') {
  const { code, stdout, stderr } = await access
    .machine(managementVm)
    .run(command, { signal, timeoutMs: limitMs, stdin })
  if (code !== 0) throw new Error(`${command}: ${(stderr || stdout).trim() || `exited ${code}`}`)
  return stdout
}

/** Returns the VM's boot id, which changes with every start, or undefined if the VM is unreachable. */
export async function bootOf(through: { access: Access; signal: AbortSignal }): Promise<string | undefined> {
  try {
    return (await inVm('cat /proc/sys/kernel/random/boot_id', through)).trim()
  } catch (error) {
    if (error instanceof AccessError && ['unreachable', 'timeout', 'broken'].includes(error.kind)) return undefined
    throw error
  }
}
