// Which scenarios can run on a target, and what each thing that it lacks would add.
import { powerCan } from '../../harness/access/power/index.ts'
import { hasFirewall, hasRoot } from '../../harness/faults/cut/ports.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Remedy } from '../../harness/systems/capability.ts'
import type { SshAccess, Target } from '../../harness/target.ts'
import { unseenOn } from './capabilities.ts'
import type { CatalogueEntry } from './catalogue.ts'
import { refusedBy } from './dry-run.ts'

export interface RunnableScenarios {
  /** ids */
  runs: string[]
  skipped: { id: string; why: string }[]
  /** names of checks that somebody can judge there, in those that run */
  promises: string[]
}

export interface Addition {
  /** what an owner would have to give; several where none of them adds anything by itself */
  things: string[]
  scenarios: string[]
  promises: string[]
}

export async function reachOf(target: Target, scenarios: CatalogueEntry[]): Promise<RunnableScenarios> {
  const reach: RunnableScenarios = { runs: [], skipped: [], promises: [] }
  const checks = new Set<string>()
  for (const scenario of scenarios) {
    const why = await refusedBy(target, scenario)
    if (why !== undefined) {
      reach.skipped.push({ id: scenario.id, why })
      continue
    }
    reach.runs.push(scenario.id)
    const unseen = unseenOn(target, scenario)
    for (const check of scenario.promises) if (!unseen.has(check)) checks.add(check)
  }
  return { ...reach, promises: [...checks].sort() }
}

/**
 * The most useful first; each counts on those before it. What only a twin has is not among them, nor leave to use what
 * the nodes have not: `programs` are those that root found on each of them, where somebody has looked.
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
    additions.push(next.addition)
    now = next.state
  }
}

interface State {
  target: Target
  reach: RunnableScenarios
  /** names of remedies: machines that come later may lack them anew */
  added: string[]
}

interface Thing extends Remedy {
  /** which each node has to have for it */
  program?: string
  lacks(target: Target): boolean
}

const commands = { driver: 'commands', status: '', on: '', off: '' }
const general: Thing[] = [
  {
    name: 'a root shell',
    lacks: target => !hasRoot(target),
    apply: target => ({
      ...target,
      nodes: target.nodes.map(node => ({ ...node, root: node.root ?? node.ssh })),
      // Every Linux has it; nft can cut network cards only on newer ones.
      capabilities: { ...target.capabilities, iptables: true, recorder: true },
    }),
  },
  {
    name: 'leave to create things (`workload`)',
    lacks: ({ workload }) => workload === undefined,
    apply: target => ({ ...target, workload: { prefix: 'hw', perSecond: 1, cleanUp: 'remove' } }),
  },
  {
    name: 'a way to switch machines (`power`)',
    lacks: ({ power, unswitched }) => power === undefined && unswitched === undefined,
    apply: target => ({ ...target, power: commands }),
  },
  {
    name: 'an entry for each node in `power`',
    lacks: ({ unswitched }) => unswitched !== undefined,
    apply: ({ unswitched: _, ...target }) => ({ ...target, power: commands }),
  },
  {
    name: 'a way to freeze machines (a `freezer` in `power`)',
    lacks: ({ power }) => power !== undefined && !powerCan(power, 'freezer'),
    apply: target => ({
      ...target,
      power: { ...commands, freezer: { status: '', freeze: '', thaw: '' } },
    }),
  },
  {
    name: 'leave for a flight recorder (`capabilities.recorder`)',
    lacks: target => hasRoot(target) && !target.capabilities.recorder,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, recorder: true } }),
  },
  {
    name: 'leave to cut networks with nft (`capabilities.nft`, from Linux 5.16 on)',
    program: 'nft',
    lacks: target => hasRoot(target) && !target.capabilities.nft,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, nft: true } }),
  },
  {
    name: 'leave to cut networks with iptables (`capabilities.iptables`)',
    program: 'iptables',
    lacks: target => hasRoot(target) && !hasFirewall(target),
    apply: target => ({ ...target, capabilities: { ...target.capabilities, iptables: true } }),
  },
  {
    name: 'leave to ask the databases (`capabilities.sql`)',
    lacks: target => hasRoot(target) && !target.capabilities.sql,
    apply: target => ({ ...target, capabilities: { ...target.capabilities, sql: true } }),
  },
  {
    name: 'commands for the ports that nodes are plugged into (`network`)',
    lacks: target => !hasFirewall(target) && target.network === undefined,
    apply: target => ({ ...target, network: { driver: 'commands', status: '', cut: '', mend: '' } }),
  },
  {
    name: 'Python 2.7 or newer on each node',
    lacks: target => hasRoot(target) && target.python === false,
    apply: ({ python: _, ...target }) => target,
  },
  {
    name: 'commands that set the clocks of services off (`clocks`)',
    lacks: target => hasRoot(target) && target.clocks === undefined,
    apply: target => ({ ...target, clocks: {} }),
  },
  {
    name: "a machine on the clients' network (`client`)",
    lacks: ({ client }) => client === undefined,
    apply: target => ({ ...target, client: { ssh: target.nodes[0]?.ssh as SshAccess, address: '' } }),
  },
  {
    name: "a disk of the database's own (`databaseDisk`)",
    lacks: target => hasRoot(target) && target.databaseDisk === undefined,
    apply: target => ({ ...target, databaseDisk: { path: '/', user: 'root', largestGiB: 1 } }),
  },
  {
    name: 'leave to lose the service for a while (`blastRadius: full-outage`)',
    lacks: ({ mayLose }) => mayLose === 'one node',
    apply: target => ({ ...target, mayLose: 'the service' }),
  },
]

/** What any cluster may lack, and what one of this product may. */
function thingsFor(target: Target): Thing[] {
  const own = Object.values(systemOf(target).capabilities).flatMap(({ has, remedy }) =>
    remedy ? [{ ...remedy, lacks: (target: Target) => !has(target) }] : [],
  )
  return [...general, ...own]
}

/** One thing; where none adds anything by itself, as few together as do. */
async function best(
  { target, reach, added: before }: State,
  scenarios: CatalogueEntry[],
  programs: string[] | undefined,
): Promise<{ addition: Addition; state: State } | undefined> {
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

  async function give(added: Thing[]): Promise<{ addition: Addition; state: State }> {
    const richer = added.reduce((target, thing) => thing.apply(target), target)
    const then = await reachOf(richer, scenarios)
    const things = added.map(({ name }) => name)
    return {
      addition: {
        things,
        scenarios: then.runs.filter(id => !reach.runs.includes(id)),
        promises: then.promises.filter(check => !reach.promises.includes(check)),
      },
      state: { target: richer, reach: then, added: [...before, ...things] },
    }
  }
}

function isWorth({ addition: { scenarios, promises: checks } }: { addition: Addition }): boolean {
  return scenarios.length + checks.length > 0
}
