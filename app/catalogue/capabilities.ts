// What a target can do; what it cannot is skipped with its reason.
import { machineOf, powerCan } from '../../harness/access/power/index.ts'
import { hasFirewall } from '../../harness/faults/cut/ports.ts'
import { canTakeCards } from '../../harness/faults/engine-disconnect.ts'
import { message, nested } from '../../harness/message.ts'
import type { Need } from '../../harness/needs.ts'
import type { Scenario } from '../../harness/scenario.ts'
import { targetReadings, systemOf } from '../../harness/systems/index.ts'
import type { Capability } from '../../harness/systems/capability.ts'
import type { Target } from '../../harness/target.ts'

const general: Record<string, Capability> = {
  'root-shell': {
    has: target => target.nodes.every(node => node.root !== undefined),
    called: message('reason.root-shell-on-its-nodes', 'root shell on its nodes'),
  },
  nft: { has: target => target.capabilities.nft },
  firewall: {
    has: target => hasFirewall(target) || target.network !== undefined,
    called: 'way to cut networks (nft or iptables and a root shell on its nodes, or commands for their ports)',
  },
  'packet-filter': {
    has: hasFirewall,
    called: 'way to cut a node off from one peer alone (nft or iptables and a root shell on its nodes)',
  },
  'impaired-links': {
    has: target =>
      target.nodes.every(node => node.root !== undefined) &&
      (target.netem === true || (target.capabilities.nft && hasPython(target))),
    called: 'way to make its links slow (a root shell on its nodes with netem, or with nft and Python)',
  },
  freezer: {
    has: target => powerCan(target.power, 'freezer'),
    called: ({ unswitched }) => (unswitched ? unnamed(unswitched) : 'way to freeze a machine'),
  },
  clocks: { has: target => target.clocks !== undefined, called: 'way to set the clock of its services' },
  'network-cards': { has: canTakeCards, called: 'way to take a network card out of a machine, as a twin has' },
  python: { has: hasPython, called: 'Python 2.7 or newer on each of its nodes' },
  quotas: { has: ({ quotas }) => quotas !== false, called: 'systemd on its nodes that limits what services take' },
  'own-memory': {
    has: ({ twin, ownMemory = !twin }) => ownMemory,
    called: 'memory of its own on each of its nodes',
  },
  recorder: {
    has: target => target.capabilities.recorder && hasPython(target),
    called: message(
      'reason.flight-recorder-leave-for-one',
      'flight recorder (leave for one, and Python 2.7 or newer on each of its nodes)',
    ),
  },
  sql: {
    has: target => target.capabilities.sql,
    called: message('reason.way-to-read-its-databases', 'way to read its databases by SQL'),
  },
  power: {
    has: target => target.power !== undefined,
    called: ({ unswitched }) => (unswitched ? unnamed(unswitched) : 'power'),
  },
  reinstall: {
    has: target => powerCan(target.power, 'reinstall'),
    called: 'way to install a server anew, as a twin has',
  },
  workload: { has: target => target.workload !== undefined },
  'full-load': {
    has: target => target.workload !== undefined && target.twin,
    called: 'leave to load it as much as it will bear, as a twin gives',
  },
  client: { has: target => target.client !== undefined },
  'database-disk': {
    has: target => target.databaseDisk !== undefined,
    called: "disk of the database's own that may be filled and broken, as a twin has where the host has loop devices",
  },
}

function hasPython({ python }: Target): boolean {
  return python !== false
}

function unnamed(nodes: string[]): string {
  return `entry for ${nodes.join(' and ')} in its \`power\``
}

/** A scenario may switch whichever node holds the service: `power` that does not name all of them is of no use. */
export function withFullPowerControl(target: Target): Target {
  const { power, ...rest } = target
  const unswitched = power ? target.nodes.map(({ name }) => name).filter(name => !machineOf(power, name)) : []
  return unswitched.length === 0 ? target : { ...rest, unswitched }
}

/** Why the scenario cannot be run there; undefined when it can. */
export function lackingFor(target: Target, { needs }: { needs: readonly string[] }): string | undefined {
  const { capabilities } = systemOf(target)
  const known = { ...general, ...capabilities }
  const read = new Map(targetReadings(target).map(({ name, called }) => [name, called]))
  const lacking = new Set(
    needs.flatMap(need => {
      const { has, called = need } = known[need] ?? {}
      if (read.has(need) || has?.(target)) return []
      return typeof called === 'string' ? called : called(target)
    }),
  )
  const unread = needs.flatMap(need => {
    const why = target.unwatched?.[need]
    return why === undefined
      ? []
      : [
          message('reason.cannot-be-read-there', '{reading} cannot be read there: {why}', {
            reading: nested(read.get(need) ?? need),
            why: nested(why),
          }),
        ]
  })
  const reasons = [
    ...(lacking.size === 0
      ? []
      : [
          message('reason.target-has-no', 'the target {name} has no {what}', {
            name: target.name,
            what: [...lacking]
              .map(nested)
              .reduce((what, other) => nested(message('reason.and-no', '{what} and no {other}', { what, other }))),
          }),
        ]),
    ...new Set(unread),
  ]
  return reasons.length === 0 ? undefined : reasons.join('; ')
}

/** What the system's checks need, and that target has not. */
export function lackedBy(target: Target): string[] {
  const needed = new Set(systemOf(target).checks.flatMap(({ needs = [] }) => needs))
  return [...needed].filter(need => lackingFor(target, { needs: [need] }) !== undefined)
}

/** The promises that nobody can judge there, by name, with why; the scenario is run for the others. */
export function unseenOn(
  target: Target,
  {
    promises: checkNames,
    needs = [],
    waived = {},
  }: Pick<Scenario, 'promises' | 'waived'> & Partial<Pick<Scenario, 'needs'>>,
): Map<string, string> {
  const { checks } = systemOf(target)
  const changesNodes = upgradesForGood(target, { needs })
  return new Map(
    checkNames.flatMap(check => {
      const lacking =
        changesNodes && ['nothing-left-behind', 'shows-the-same-as-before'].includes(check)
          ? 'what a new version has changed cannot be told from what a fault has left'
          : lackingFor(target, { needs: checks.find(({ name }) => name === check)?.needs ?? [] })
      const why = waived[check] ?? lacking
      return why === undefined ? [] : [[check, why] as const]
    }),
  )
}

/** Whether the scenario upgrades nodes there that keep the new version. */
export function upgradesForGood({ upgrade }: Target, { needs }: Pick<Scenario, 'needs'>): boolean {
  return needs.includes('upgrade') && upgrade !== undefined && 'forGood' in upgrade
}

/** Whether the scenario needs it, or makes use of it. */
export function asksFor({ needs, uses = [] }: Pick<Scenario, 'needs' | 'uses'>, capability: Need): boolean {
  return needs.includes(capability) || uses.includes(capability)
}

/** What a twin is to have for them: it has nothing that no scenario asks for. */
export function askedOfTwin(scenarios: Pick<Scenario, 'needs' | 'uses'>[]): string[] {
  return [...new Set(scenarios.flatMap(({ needs, uses = [] }) => [...needs, ...uses]))]
}
