// Detects which tools Haywire can use on a machine, through a root shell and without changing anything.
import { AccessError, type Shell } from '../../harness/access.ts'
import { ownsMemory } from '../../harness/faults/node/limit-memory.ts'
import { hasQuotas } from '../../harness/faults/node/throttle-cpu.ts'
import { hasPython } from '../../harness/python.ts'
import type { Target } from '../../harness/target/target.ts'
import { isMissingPackage, packagesToInstall, showMissingPackages } from './base-programs.ts'

/** Timeout for the detection. */
const limitMs = 15_000

/** nft can filter IP packets, which is enough for DNS faults, but not everything that leaves an interface. */
export const basicNft = 'nft (no egress hook)'

/** Asks the kernel about a rule without applying it. Its version does not tell: RHEL 9 has backported the egress hook. */
const nftAccepts = (family: string, chain: string): string =>
  `echo 'table ${family} haywire_check { chain check { ${chain}; }; }' | nft -c -f - >/dev/null 2>&1`

/** Features that are listed with the programs but not printed, because few machines lack them. */
const usual = { ownMemory: 'own-memory', quotas: 'quotas' }

const survey = `id -u
${hasPython} && echo python
${showMissingPackages}
if ${nftAccepts('netdev', 'type filter hook egress device "lo" priority 0; fwd to "lo"')}; then echo nft
elif ${nftAccepts('inet', 'type route hook output priority 0; meta l4proto udp th dport 9 counter')}; then echo '${basicNft}'; fi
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
export function lackingOnNode(
  { capabilities, kubernetes }: Pick<Target, 'capabilities' | 'kubernetes'>,
  programs: string[],
): string | undefined {
  const packages = packagesToInstall(programs)
  if (packages !== undefined) return `root works, but ${packages}`
  if (!kubernetes && capabilities.nft && !capabilities.iptables && programs.includes(basicNft))
    return 'root works, but nft has no egress hook, so partitions need iptables: add `capabilities.iptables`'
  const needed = [
    { capability: 'recorder', program: 'python', called: 'Python 2.7 or newer' },
    { capability: 'nft', program: programs.includes(basicNft) ? basicNft : 'nft', called: 'usable nft' },
    { capability: 'iptables', program: 'iptables', called: 'iptables' },
  ] as const
  const lacking = needed.flatMap(({ capability, program, called }) =>
    capabilities[capability] && !programs.includes(program) ? [`${called} (capabilities.${capability})`] : [],
  )
  return lacking.length === 0 ? undefined : `root works, but there is no ${lacking.join(' and no ')}`
}

/** The programs that every node has. Undefined if no node was inspected. */
export function onEach(found: string[][]): string[] | undefined {
  // A node with the egress hook can do all that one without it can.
  const isBasic = found.some(programs => programs.includes(basicNft))
  const [first, ...others] = found.map(programs => programs.map(name => (isBasic && name === 'nft' ? basicNft : name)))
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
    ...(nft && programs.includes(basicNft) ? { basicNft: true as const } : {}),
    capabilities: {
      ...target.capabilities,
      nft: nft && programs.includes('nft'),
      iptables: iptables && programs.includes('iptables'),
    },
  }
}

export function describePrograms(found: string[]): string {
  const programs = found.filter(name => !Object.values(usual).includes(name) && !isMissingPackage(name))
  return programs.length === 0 ? 'without Python, nft and iptables' : `with ${programs.join(', ')}`
}
