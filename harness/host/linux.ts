// Checks that this machine can run faults and twins, both of which need Linux with /proc.
import { existsSync } from 'node:fs'

/** Undefined on Linux with /proc. */
export function whyNotLinux(): string | undefined {
  if (process.platform !== 'linux')
    return `needs Linux, and this is ${process.platform}. Use a Linux machine, or put \`container\` before the command.`
  return existsSync('/proc/self/stat') ? undefined : 'needs Linux with /proc mounted, and /proc is missing here.'
}
