// The programs that tests need besides those of `haywire doctor`, and their installation.
import { apply } from '../app/cli/doctor/fix.ts'
import { fixCommand } from '../app/cli/doctor/need.ts'
import { exitCodes } from '../app/exit.ts'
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
  sudo: 'sudo',
  ssh: 'openssh-client',
  tcsh: 'tcsh',
  ipmitool: 'ipmitool',
  ipmi_sim: 'openipmi',
  shellcheck: 'shellcheck',
  'docker-compose': 'docker-compose',
}

/** Set by `npm test` once it has installed all of them. */
export const installedVariable = 'HAYWIRE_TEST_PROGRAMS_INSTALLED'

/**
 * Why a test that needs these programs is skipped; undefined if all are there. Under `npm test` it throws instead: a
 * program that could have been installed is no reason to skip.
 */
export function missingPrograms(programs: string[]): string | undefined {
  const missing = programs.filter(program => !findProgram(program))
  if (missing.length === 0) return undefined
  const reason = `not installed: ${missing.join(', ')}`
  if (process.env[installedVariable]) throw new Error(`${reason}. Add the package to scripts/test-programs.ts.`)
  return reason
}

/** Installs the missing programs, naming each first. Returns an exit code. */
async function install(say: (line: string) => void): Promise<number> {
  const packages = Object.entries(packageOf).flatMap(([program, name]) => (findProgram(program) ? [] : name))
  if (packages.length === 0 || (await apply({ packages }, say))) return exitCodes.pass
  say(`Tests need programs that are missing here. ${fixCommand({ packages }, { root: true, apt: false })}`)
  return exitCodes.unfit
}

if (import.meta.main) {
  const say = (line: string): void => void process.stdout.write(`${line}\n`)
  process.exitCode = await install(say).catch((error: Error) => {
    say(error.message)
    return exitCodes.unfit
  })
}
