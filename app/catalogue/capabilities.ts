// Decides which scenarios and checks a target supports, and says what is missing for the others.
import { machineOf, powerCan } from '../../harness/access/power/index.ts'
import { hasFirewall } from '../../harness/faults/network/partition/ports.ts'
import { canTakeCards } from '../../harness/faults/network/engine-disconnect.ts'
import { isInContainers } from '../../harness/faults/own-kernel.ts'
import { message, nested } from '../../harness/message.ts'
import type { Need } from '../../harness/target/needs.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { targetReadings, systemOf } from '../../harness/systems/index.ts'
import type { Capability } from '../../harness/systems/contract/capability.ts'
import {
  databaseDiskOf,
  dataDirectoriesOf,
  hasContainers,
  hasRootShell,
  type KubernetesAbility,
  type Target,
} from '../../harness/target/target.ts'
import { checksInAnyPhase, reasons as usualReasons, type Exemption } from '../../harness/scenario/exemption.ts'

const mayDrain = onPods('drain', 'right to drain workers')

const general: Record<string, Capability> = {
  'root-shell': {
    has: target => target.nodes.every(hasRootShell),
    called: message('reason.root-shell-on-its-nodes', 'root shell (add `root` to each node)'),
  },
  'second-node': { has: ({ nodes }) => nodes.length > 1, called: 'second node' },
  nft: {
    has: target => target.capabilities.nft,
    called: 'nftables with the egress hook (add `capabilities.nft` if `target check` finds nft)',
  },
  'basic-nft': {
    has: target => target.capabilities.nft || target.basicNft === true,
    called: 'nftables (add `capabilities.nft`)',
  },
  firewall: {
    has: target => hasFirewall(target) || target.network !== undefined,
    called: 'way to partition the network (add `capabilities.nft` or `.iptables` with a root shell, or `network`)',
  },
  'packet-filter': {
    has: hasFirewall,
    called: 'packet filter (add `capabilities.nft` or `.iptables` with a root shell)',
  },
  'impaired-links': {
    has: target =>
      target.nodes.every(hasRootShell) && (target.netem === true || (target.capabilities.nft && hasPython(target))),
    called:
      'way to add latency or packet loss (needs a root shell with netem, or with nft and Python; ' +
      'on RHEL, netem needs kernel-modules-extra and iproute-tc)',
  },
  freezer: {
    has: target => !target.kubernetes && powerCan(target.power, 'freezer'),
    called: ({ unswitched }) =>
      unswitched ? unnamed(unswitched) : 'way to freeze a node (add a `freezer` to `power`)',
  },
  clocks: { has: target => target.clocks !== undefined, called: 'way to shift clocks (add `clocks`)' },
  'network-cards': { has: canTakeCards, called: 'removable network cards (twins only)' },
  python: { has: hasPython, called: 'Python 2.7 or newer on every node' },
  quotas: {
    has: target => target.quotas !== false || hasContainers(target),
    called: 'systemd resource limits on its nodes',
  },
  'own-kernel': {
    has: target => !isInContainers(target),
    called: "separate kernel for each node (containers share their host's; use physical or virtual machines)",
  },
  // Without it, the scenario is not chosen: see consent.ts.
  'kernel-consent': { has: () => true, called: 'consent to kernel faults' },
  // It depends on the run, not on the target: see needs-person.ts.
  person: { has: () => true, called: 'person who attends' },
  'own-memory': {
    has: ({ twin, ownMemory = !twin }) => ownMemory,
    called: target => (hasContainers(target) ? 'memory limit on each container' : 'separate memory for each node'),
  },
  recorder: {
    has: target => target.capabilities.recorder && hasPython(target),
    called: message(
      'reason.flight-recorder-leave-for-one',
      'flight recorder (add `capabilities.recorder`; needs Python 2.7 or newer)',
    ),
  },
  sql: {
    has: target => target.capabilities.sql,
    called: message('reason.way-to-read-its-databases', 'SQL access (add `capabilities.sql`)'),
  },
  power: {
    has: ({ power, kubernetes }) => power !== undefined && (!kubernetes || kubernetes.workers !== undefined),
    called({ unswitched, kubernetes }) {
      if (unswitched) return unnamed(unswitched)
      return kubernetes
        ? 'power control of its workers (add `power` and `kubernetes.workers`; any/primary-pod-deleted needs neither)'
        : 'power control (add `power`)'
    },
  },
  'pod-deletion': onPods('delete', 'right to delete pods'),
  'pod-eviction': onPods('evict', 'right to evict pods'),
  'worker-drain': {
    has: target => target.kubernetes?.workers !== undefined && mayDrain.has(target),
    called: target =>
      target.kubernetes && !target.kubernetes.workers
        ? 'workers that may be drained (add `kubernetes.workers`)'
        : mayDrain.called(target),
  },
  'fixed-addresses': {
    has: ({ kubernetes }) => !kubernetes,
    called: 'fixed addresses (a restarted pod gets a new one)',
  },
  reinstall: {
    has: target => !target.kubernetes && powerCan(target.power, 'reinstall'),
    called: 'way to reinstall a node (twins only)',
  },
  workload: { has: target => target.workload !== undefined, called: 'workload (add `workload`)' },
  'full-load': {
    has: target => target.workload !== undefined && target.twin,
    called: 'permission for a full load test (twins with a `workload` only)',
  },
  client: { has: target => target.client !== undefined, called: 'client machine (add `client`)' },
  'database-disk': {
    has: target => databaseDiskOf(target) !== undefined,
    called: 'separate database disk (add `databaseDisk`, or in containers `dataDirectories`, which needs loop devices)',
  },
  'data-disks': {
    has: target => dataDirectoriesOf(target).length > 0,
    called: 'data disks (add `dataDirectories` to a cluster folder, or to a compose project that Haywire starts)',
  },
}

const ofSidecars = ['root-shell', 'nft', 'basic-nft', 'firewall', 'packet-filter', 'impaired-links', 'recorder']
const ofMachines = ['quotas', 'own-memory', 'own-kernel', 'clocks', 'database-disk', 'data-disks', 'freezer']

/** The usual advice names keys that do not help a pod. */
function calledOnPods(need: string, { kubernetes }: Target): string | undefined {
  if (!kubernetes) return undefined
  if (ofMachines.includes(need)) return 'machines (a pod shares its kernel, clock, CPU, memory and disks with a worker)'
  const why = kubernetes.lacks?.sidecar
  return why !== undefined && ofSidecars.includes(need) ? `sidecars (${why})` : undefined
}

function onPods(
  ability: KubernetesAbility,
  called: string,
): { has: Capability['has']; called(target: Target): string } {
  return {
    has: ({ kubernetes }) => kubernetes !== undefined && kubernetes.lacks?.[ability] === undefined,
    called: ({ kubernetes }) => (kubernetes ? `${called} (${kubernetes.lacks?.[ability]})` : 'pods (Kubernetes only)'),
  }
}

function hasPython({ python }: Target): boolean {
  return python !== false
}

function unnamed(nodes: string[]): string {
  return `entry for ${nodes.join(' and ')} in its \`power\``
}

/** Drops a `power` that does not cover every node, because any node may be the primary that a scenario powers off. */
export function withFullPowerControl(target: Target): Target {
  const { power, ...rest } = target
  const machines = target.kubernetes ? (target.kubernetes.workers ?? []) : target.nodes.map(({ name }) => name)
  const unswitched = power ? machines.filter(name => !machineOf(power, name)) : []
  return unswitched.length === 0 ? target : { ...rest, unswitched }
}

/** Why the scenario cannot run on the target, or undefined if it can. */
export function lackingFor(target: Target, { needs }: { needs: readonly string[] }): string | undefined {
  const { capabilities } = systemOf(target)
  const known = { ...general, ...capabilities }
  const read = new Map(targetReadings(target).map(({ name, called }) => [name, called]))
  const lacking = new Set(
    needs.flatMap(need => {
      const { has, called = need } = known[need] ?? {}
      if (read.has(need) || has?.(target)) return []
      return calledOnPods(need, target) ?? (typeof called === 'string' ? called : called(target))
    }),
  )
  const unread = needs.flatMap(need => {
    const why = target.unwatched?.[need]
    return why === undefined
      ? []
      : [
          message('reason.cannot-be-read-there', '{reading} cannot be read on this target: {why}', {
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

/** Like `lackingFor`, but without wording a reason: `target check` asks that hundreds of thousands of times. */
function needsMetBy(target: Target): (need: string) => boolean {
  const { capabilities } = systemOf(target)
  const read = new Set(targetReadings(target).map(({ name }) => name))
  return need =>
    target.unwatched?.[need] === undefined &&
    (read.has(need) || Boolean((capabilities[need] ?? general[need])?.has(target)))
}

/** The capabilities that the system's checks need and the target lacks. */
export function lackedBy(target: Target): string[] {
  const needed = new Set(systemOf(target).checks.flatMap(({ needs = [] }) => needs))
  return [...needed].filter(need => lackingFor(target, { needs: [need] }) !== undefined)
}

type ScenarioChecks = Pick<Scenario, 'promises' | 'exemptions' | 'waived'> & Partial<Pick<Scenario, 'needs'>>

/** The scenario's checks that cannot be judged on this target, each with the reason. The others still apply. */
export function unseenOn(target: Target, scenario: ScenarioChecks): Map<string, string> {
  return new Map(obstaclesOn(target, scenario).flatMap(([check, why]) => (why ? [[check, why()] as const] : [])))
}

/** The scenario's checks that concern the target. One that cannot be judged has a function that gives the reason. */
function obstaclesOn(target: Target, scenario: ScenarioChecks): [check: string, why?: () => string][] {
  const { needs = [], waived = {} } = scenario
  const { checks } = systemOf(target)
  const changesNodes = upgradesForGood(target, { needs })
  const meets = needsMetBy(target)
  return concerning(target, checksInAnyPhase(scenario), meets).map(check => {
    const declared = target.notApplicable?.[check]
    if (declared !== undefined) return [check, () => `not applicable: ${declared}`]
    const waiver = waived[check]
    if (waiver !== undefined) return [check, () => waiver]
    const { needs: own = [], finalState } = checks.find(({ name }) => name === check) ?? {}
    if (changesNodes && finalState === 'unchanged')
      return [check, () => 'changes made by the upgrade cannot be distinguished from state that a fault leaked']
    return own.every(meets) ? [check] : [check, () => lackingForCheck(target, own) ?? '']
  })
}

/**
 * A missing workload is named by itself: the other keys are of no use without it, and one reason covers many checks.
 */
function lackingForCheck(target: Target, needs: Scenario['needs']): string | undefined {
  return lackingFor(target, { needs: needs.filter(need => need === 'workload') }) ?? lackingFor(target, { needs })
}

/** The scenario's checks that are judged on this target. */
export function checksOn(target: Target, scenario: ScenarioChecks): string[] {
  return obstaclesOn(target, scenario).flatMap(([check, why]) => (why ? [] : check))
}

/** Those of them whose pass counts as not checked, each with the reason. `addresses` were seen on the nodes. */
export function unprovableOn(target: Target, scenario: ScenarioChecks, addresses: string[] = []): [string, string][] {
  const judged = checksOn(target, scenario)
  return [...(systemOf(target).unprovableChecks?.(target, addresses) ?? [])].filter(([check]) => judged.includes(check))
}

/** The scenario's exemptions from checks that would otherwise be judged on this target. */
export function exemptionsOn(target: Target, { exemptions = [], ...scenario }: ScenarioChecks): Exemption[] {
  const possible = checksOn(target, { ...scenario, promises: exemptions.map(({ check }) => check) })
  return exemptions.filter(({ check }) => possible.includes(check))
}

/** The checks that have nothing to judge in this scenario on this target, so that a pass does not lack them. */
export function inapplicableOn(target: Target, scenario: Scenario): { check: string; why: string }[] {
  const { promises, checksNeedingFault = [] } = scenario
  const meets = needsMetBy(target)
  const why = usualReasons.noFault
  return [
    ...concerning(target, checksNeedingFault, meets).map(check => ({ check, why })),
    ...systemOf(target).checks.flatMap(({ name, optIn, inapplicable }) =>
      inapplicable && optIn && promises.includes(name) && !meets(optIn) ? { check: name, why: inapplicable } : [],
    ),
  ]
}

/** Leaves out the `optIn` checks that the target has not opted in to, and those that it rules out. */
function concerning(target: Target, checkNames: string[], meets: (need: string) => boolean): string[] {
  const left = systemOf(target).checks.filter(
    ({ optIn, unless }) =>
      (optIn && !meets(optIn) && target.unwatched?.[optIn] === undefined) || (unless && meets(unless)),
  )
  return checkNames.filter(check => !left.some(({ name }) => name === check))
}

/** Whether the scenario upgrades the target's nodes irreversibly. */
export function upgradesForGood({ upgrade }: Pick<Target, 'upgrade'>, { needs }: Pick<Scenario, 'needs'>): boolean {
  return needs.includes('upgrade') && upgrade !== undefined && 'forGood' in upgrade
}

/** Whether the scenario takes the whole cluster apart. A wipe hits one node. */
export function dismantles({ destroys, needs }: Pick<Scenario, 'destroys' | 'needs'>): boolean {
  return destroys !== undefined && !needs.includes('wipe')
}

/** Whether the scenario requires the capability, or uses it if available. */
export function asksFor({ needs, uses = [] }: Pick<Scenario, 'needs' | 'uses'>, capability: Need): boolean {
  return needs.includes(capability) || uses.includes(capability)
}

/** The capabilities to build into a twin. It gets only those that one of these scenarios asks for. */
export function askedOfTwin(scenarios: Pick<Scenario, 'needs' | 'uses'>[]): string[] {
  return [...new Set(scenarios.flatMap(({ needs, uses = [] }) => [...needs, ...uses]))]
}
