// Detects which tools Haywire can use on a machine, through a root shell and without changing anything.
import { AccessError, type Shell } from '../../harness/access.ts'
import { ownsMemory } from '../../harness/faults/less-memory.ts'
import { hasQuotas } from '../../harness/faults/less-processor.ts'
import { hasPython } from '../../harness/python.ts'
import type { Target } from '../../harness/target.ts'

/** Timeout for the detection. */
const limitMs = 15_000

/** The first Linux version on which nft can block an interface in both directions. */
const nftFrom = '5.16'

/** Features that are listed with the programs but not printed, because few machines lack them. */
const usual = { ownMemory: 'own-memory', quotas: 'quotas' }

const survey = `id -u
${hasPython} && echo python
[ "$(printf '${nftFrom}\\n%s\\n' "$(uname -r)" | sort -V | head -n 1)" = ${nftFrom} ] && command -v nft >/dev/null && echo nft
command -v tc >/dev/null && { modinfo sch_netem >/dev/null 2>&1 || grep -qs '^CONFIG_NET_SCH_NETEM=y' "/boot/config-$(uname -r)"; } && echo netem
${ownsMemory} && echo ${usual.ownMemory}
${hasQuotas} && echo ${usual.quotas}
for program in iptables tcpdump; do command -v "$program" >/dev/null && echo "$program"; done; :`

/** The usable programs. Rejects if the login does not give a root shell. */
export async function inspectAsRoot(shell: Shell, signal: AbortSignal): Promise<string[]> {
  const { stdout } = await shell.run(survey, { signal, timeoutMs: limitMs })
  const [user = '', ...programs] = stdout.trim().split('\n')
  if (user === '0') return programs
  throw new AccessError(
    'refused-login',
    /^\d+$/.test(user) ? `the shell runs as user ${user}, not as root` : 'the login does not give a shell',
  )
}

/** Names the tools that the target file relies on and the node lacks. Undefined if it has them all. */
export function lackingOnNode({ capabilities }: Pick<Target, 'capabilities'>, programs: string[]): string | undefined {
  const needed = [
    { capability: 'recorder', program: 'python', called: 'Python 2.7 or newer' },
    { capability: 'nft', program: 'nft', called: `nft on Linux ${nftFrom} or newer` },
    { capability: 'iptables', program: 'iptables', called: 'iptables' },
  ] as const
  const lacking = needed.flatMap(({ capability, program, called }) =>
    capabilities[capability] && !programs.includes(program) ? [`${called} (capabilities.${capability})`] : [],
  )
  return lacking.length === 0 ? undefined : `root works, but there is no ${lacking.join(' and no ')}`
}

/** The programs that every node has. Undefined if no node was inspected. */
export function onEach(found: string[][]): string[] | undefined {
  const [first, ...others] = found
  return first?.filter(program => others.every(programs => programs.includes(program)))
}

/** The target without the capabilities that its nodes lack. */
export function withPrograms(target: Target, programs: string[] | undefined): Target {
  if (!programs) return target
  const { nft, iptables } = target.capabilities
  return {
    ...target,
    ...(programs.includes('python') ? {} : { python: false as const }),
    ...(programs.includes(usual.ownMemory) ? {} : { ownMemory: false }),
    ...(programs.includes(usual.quotas) ? {} : { quotas: false as const }),
    ...(programs.includes('netem') ? { netem: true as const } : {}),
    capabilities: {
      ...target.capabilities,
      nft: nft && programs.includes('nft'),
      iptables: iptables && programs.includes('iptables'),
    },
  }
}

export function describePrograms(found: string[]): string {
  const programs = found.filter(name => !Object.values(usual).includes(name))
  return programs.length === 0 ? 'without Python, nft and iptables' : `with ${programs.join(', ')}`
}
