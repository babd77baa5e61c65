// Which scenarios can run on a target, and which more each missing key would enable.
import { powerCan } from '../../harness/access/power/index.ts'
import { hasFirewall, hasRoot } from '../../harness/faults/network/partition/ports.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Remedy } from '../../harness/systems/contract/capability.ts'
import { databaseDiskOf, hasContainers, type SshAccess, type Target } from '../../harness/target/target.ts'
import { checksOn } from './capabilities.ts'
import type { CatalogueEntry } from './catalogue.ts'
import { consentNeeded, lacksConsent } from './consent.ts'
import { refusedBy } from './dry-run.ts'

export interface RunnableScenarios {
  /** ids */
  runs: string[]
  skipped: { id: string; why: string }[]
  /** ids of the checks that can be judged in the scenarios that run */
  promises: string[]
}

export interface Addition {
  /** what the user would have to add; several things if they only help together */
  things: string[]
  scenarios: string[]
  promises: string[]
}

export async function reachOf(target: Target, scenarios: CatalogueEntry[]): Promise<RunnableScenarios> {
  const reach: RunnableScenarios = { runs: [], skipped: [], promises: [] }
  const checks = new Set<string>()
  for (const scenario of scenarios) {
    const why =
      (await refusedBy(target, scenario)) ?? (lacksConsent(target, scenario) ? `it ${consentNeeded}` : undefined)
    if (why !== undefined) {
      reach.skipped.push({ id: scenario.id, why })
      continue
    }
    reach.runs.push(scenario.id)
    for (const check of checksOn(target, scenario)) checks.add(check)
  }
  return { ...reach, promises: [...checks].sort() }
}

/**
 * What to add to the target, most useful first; each addition assumes the earlier ones. Features that only twins have
 * are left out. `programs`, if known, are those installed on every node: a missing one is not suggested.
 */
export async function additionsTo(
  target: Target,
  scenarios: CatalogueEntry[],
  programs?: string[],
): Promise<Addition[]> {
  const additions: Addition[] = []
  let now: State = { target, reach: await reachOf(target, scenarios), added: [] }
  for (;;) {
    const next = await best(now, scenarios, programs)
    if (!next) return additions
    const { addition, richer } = next
    additions.push(addition)
    now = { target: richer, reach: await reachOf(richer, scenarios), added: [...now.added, ...addition.things] }
  }
}

interface State {
  target: Target
  reach: RunnableScenarios
  /** names of the remedies applied so far: nodes that a later remedy adds may lack them again */
  added: string[]
}

interface Candidate {
  addition: Addition
  /** the target with that addition */
  richer: Target
}

interface Thing extends Remedy {
  /** the program that it needs on every node */
  program?: string
  lacks(target: Target): boolean
}

const commands = { driver: 'commands', status: '', on: '', off: '' }
const general: Thing[] = [
  {
    name: 'a root shell (`root` on each node)',
    lacks: target => !hasRoot(target) && !target.kubernetes,
    apply: target => ({
      ...target,
      nodes: target.nodes.map(node => ({ ...node, root: node.root ?? node.ssh })),
      // Every Linux has iptables; nft can filter on a network card only with newer kernels.
      capabilities: { ...target.capabilities, iptables: true, recorder: true },
    }),
  },
  {
    name: 'permission to write test data (`workload`)',
    lacks: ({ workload }) => workload === undefined,
    apply: target => ({ ...target, workload: { prefix: 'hw', perSecond: 1, cleanUp: 'remove' } }),
  },
  {
    name: 'power control (`power`)',
    lacks: ({ power, unswitched }) => power === undefined && unswitched === undefined,
    apply: target => ({ ...target, power: commands }),
  },
  {
    name: 'workers that may be drained or powered off (`kubernetes.workers`)',
    lacks: ({ kubernetes }) => kubernetes !== undefined && kubernetes.workers === undefined,
    apply: target => ({ ...target, kubernetes: target.kubernetes && { ...target.kubernetes, workers: ['WORKER'] } }),
  },
  {
    name: 'an entry for each node in `power`',
    lacks: ({ unswitched }) => unswitched !== undefined,
    apply: ({ unswitched: _, ...target }) => ({ ...target, power: commands }),
  },
  {
    name: 'a way to freeze nodes (a `freezer` in `power`)',
    lacks: ({ power, kubernetes }) => power !== undefined && !kubernetes && !powerCan(power, 'freezer'),
    apply: target => ({
      ...target,
      power: { ...commands, freezer: { status: '', freeze: '', thaw: '' } },
    }),
  },
  {
    name: 'permission to run a flight recorder (`capabilities.recorder`)',
    lacks: target => hasRoot(target) && !target.capabilities.recorder,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, recorder: true } }),
  },
  {
    name: 'permission to partition the network with nft (`capabilities.nft`)',
    program: 'nft',
    lacks: target => hasRoot(target) && !target.capabilities.nft,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, nft: true } }),
  },
  {
    name: 'permission to partition the network with iptables (`capabilities.iptables`)',
    program: 'iptables',
    lacks: target => hasRoot(target) && !hasFirewall(target),
    apply: target => ({ ...target, capabilities: { ...target.capabilities, iptables: true } }),
  },
  {
    name: 'permission to query the databases (`capabilities.sql`)',
    lacks: target => hasRoot(target) && !target.capabilities.sql,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, sql: true } }),
  },
  {
    name: 'permission to crash kernels and step clocks (`capabilities.kernel`)',
    lacks: target => hasRoot(target) && lacksConsent(target, { needs: ['kernel-consent'] }),
    apply: target => ({ ...target, capabilities: { ...target.capabilities, kernel: true } }),
  },
  {
    name: 'commands that disable the switch ports of nodes (`network`)',
    lacks: target => !hasFirewall(target) && target.network === undefined && !target.kubernetes,
    apply: target => ({ ...target, network: { driver: 'commands', status: '', cut: '', mend: '' } }),
  },
  {
    name: 'Python 2.7 or newer on each node',
    lacks: target => hasRoot(target) && target.python === false,
    apply: ({ python: _, ...target }) => target,
  },
  {
    name: 'commands that shift the clocks of services (`clocks`)',
    lacks: target => hasRoot(target) && target.clocks === undefined,
    apply: target => ({ ...target, clocks: {} }),
  },
  {
    name: "a machine on the clients' network (`client`)",
    lacks: ({ client, kubernetes }) => client === undefined && !kubernetes,
    apply: target => ({ ...target, client: { ssh: target.nodes[0]?.ssh as SshAccess, address: '' } }),
  },
  {
    name: 'a separate database disk (`databaseDisk`)',
    lacks: target => hasRoot(target) && !hasContainers(target) && databaseDiskOf(target) === undefined,
    apply: target => ({ ...target, databaseDisk: { path: '/', user: 'root', largestGiB: 1 } }),
  },
  {
    name: 'the directories that hold the data (`dataDirectories`)',
    lacks: ({ compose, dataDirectories }) => compose !== undefined && dataDirectories === undefined,
    apply: target => ({ ...target, dataDirectories: ['/data'] }),
  },
  {
    name: 'permission to cause a full outage (`blastRadius: full-outage`)',
    lacks: ({ mayLose }) => mayLose === 'one node',
    apply: target => ({ ...target, mayLose: 'the service' }),
  },
]

/** What any target may lack, and what a target of this system may lack. */
function thingsFor(target: Target): Thing[] {
  const own = Object.values(systemOf(target).capabilities).flatMap(({ has, remedy }) =>
    remedy ? [{ ...remedy, lacks: (target: Target) => !has(target) }] : [],
  )
  return [...general, ...own]
}

/** The most useful single addition or, if none helps by itself, a minimal set that does. */
async function best(
  { target, reach, added: before }: State,
  scenarios: CatalogueEntry[],
  programs: string[] | undefined,
): Promise<Candidate | undefined> {
  const lacking = thingsFor(target).filter(
    ({ lacks, name, program }) =>
      lacks(target) && !before.includes(name) && (!program || !programs || programs.includes(program)),
  )
  const singles = await Promise.all(lacking.map(thing => give([thing])))
  const [first] = singles
    .filter(isWorth)
    .toSorted(
      ({ addition: a }, { addition: b }) =>
        b.scenarios.length - a.scenarios.length || b.promises.length - a.promises.length,
    )
  if (first) return first
  let together = lacking
  for (const thing of lacking.toReversed()) {
    const fewer = together.filter(other => other !== thing)
    if (isWorth(await give(fewer))) together = fewer
  }
  const all = await give(together)
  return isWorth(all) ? all : undefined

  async function give(added: Thing[]): Promise<Candidate> {
    const richer = added.reduce((target, thing) => thing.apply(target), target)
    // Each scenario costs a dry run, so leave out those that have nothing to gain.
    const mayGain = (scenario: CatalogueEntry): boolean =>
      !reach.runs.includes(scenario.id) || checksOn(richer, scenario).some(check => !reach.promises.includes(check))
    const then = await reachOf(richer, scenarios.filter(mayGain))
    return {
      addition: {
        things: added.map(({ name }) => name),
        scenarios: then.runs.filter(id => !reach.runs.includes(id)),
        promises: then.promises.filter(check => !reach.promises.includes(check)),
      },
      richer,
    }
  }
}

function isWorth({ addition: { scenarios, promises: checks } }: Candidate): boolean {
  return scenarios.length + checks.length > 0
}
