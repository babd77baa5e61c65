// The programs that tests need besides those of `haywire doctor`.
import { findProgram } from '../harness/host/programs.ts'

/** Program → Debian package. */
const packageOf = {
  ip: 'iproute2',
  ping: 'iputils-ping',
  nft: 'nftables',
  iptables: 'iptables',
  'mkfs.ext4': 'e2fsprogs',
  'mkfs.xfs': 'xfsprogs',
  pgrep: 'procps',
  python3: 'python3',
  json_pp: 'perl',
  sudo: 'sudo',
  ssh: 'openssh-client',
  tcsh: 'tcsh',
  ipmitool: 'ipmitool',
  ipmi_sim: 'openipmi',
  fence_dummy: 'fence-agents',
  shellcheck: 'shellcheck',
  busybox: 'busybox',
  openssl: 'openssl',
  curl: 'curl',
  'redis-check-rdb': 'redis-tools',
}

export type TestProgram = keyof typeof packageOf

/** Set by `npm test` once it has installed all of them. */
export const installedVariable = 'HAYWIRE_TEST_PROGRAMS_INSTALLED'

/**
 * Why a test that needs these programs is skipped; undefined if all are there. If `npm test` has installed its programs,
 * it throws instead: a program that could have been installed is no reason to skip.
 */
export function missingPrograms(programs: string[]): string | undefined {
  const reason = whyNoTestPrograms(programs)
  if (reason && process.env[installedVariable])
    throw new Error(`${reason}. Add the package to scripts/test-programs.ts.`)
  return reason
}

export function whyNoTestPrograms(programs: string[] = Object.keys(packageOf)): string | undefined {
  const missing = programs.filter(program => !findProgram(program))
  return missing.length > 0 ? `not installed: ${missing.join(', ')}` : undefined
}

export function missingPackages(programs = Object.keys(packageOf) as TestProgram[]): string[] {
  return programs.filter(program => !findProgram(program)).map(program => packageOf[program])
}
