// What this host needs to run a lab's nodes as virtual machines. libvirt's daemon and QEMU come with the lab's image.
import { existsSync } from 'node:fs'
import { findProgram } from '../../harness/host/programs.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { installAdvice } from '../../harness/host/installation.ts'

/** Throws ExitError 3 before anything is built or started. */
export function requireVmHost(): void {
  if (process.arch !== 'x64')
    throw new ExitError(exitCodes.unfit, `virtual machines need an x86-64 host, and this one is ${process.arch}`)
  const missing = [...['virsh', 'ssh'].filter(name => !findProgram(name)), ...['/dev/net/tun'].filter(isAbsent)]
  if (missing.length > 0)
    throw new ExitError(
      exitCodes.unfit,
      `virtual machines need ${missing.join(' and ')} on this machine. ${installAdvice('--vm --fix')}`,
    )
}

function isAbsent(path: string): boolean {
  return !existsSync(path)
}
