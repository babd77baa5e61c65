// Reads the product through its GUI and CLI: what must stay in sync, and the user's named checks.
import { losesQuorum } from '../../../disruption.ts'
import type { Capability } from '../../capability.ts'
import { always, ruleFor } from '../../standard-checks.ts'
import type { Feature } from '../feature.ts'
import type { NodeCommand } from '../sampler/commands.ts'
import { sharedStatus } from '../sampler/status.ts'
import type { DescribedTarget } from '../target.ts'
import { checkByMoment, nodesStayInSync, statusLag } from './checks.ts'
import type { Moment, NamedCheck } from './keys.ts'
import { Inspector } from './observer.ts'
import { momentsOf, usesPrimary } from './placeholders.ts'
import { checksSchema, inSyncSchema, targetMistakes } from './schema.ts'
import { trials } from './setup.ts'
import {
  presentShownPrimary,
  sampledChecks,
  shownPrimaryProbe,
  shownPrimaryProbes,
  statusNamesThePrimary,
} from './shown-primary.ts'
import { placesOf } from './sources.ts'
import { topics } from './topics.ts'
import { inSyncChangeKind } from './change.ts'

const checks = [nodesStayInSync, ...new Set(Object.values(checkByMoment)), statusNamesThePrimary]

export const inspections: Feature = {
  keys: { inSync: inSyncSchema.optional(), checks: checksSchema.optional() },
  validate(target, wrong) {
    for (const [path, message] of targetMistakes(target)) wrong(path, message)
  },
  capabilities: {
    'in-sync': {
      has: ({ inSync = {} }) => Object.keys(inSync).length > 0,
      called: 'things that must be equal on all nodes (add `inSync`)',
    },
    'named-checks': checkedAt('before', 'after'),
    'named-checks-during': checkedAt('during'),
    'named-checks-no-quorum': checkedAt('no-quorum'),
    'named-checks-primary': {
      has: target => sampledChecks(target).length > 0,
      called: 'check that names the primary (add one with `primary` to `checks`)',
    },
  },
  topics,
  trials,
  commands: ({ inSync = {}, checks = {}, nodes }) => [
    ...commandsIn('inSync', inSync, nodes),
    ...commandsIn('checks', checks, nodes),
  ],
  probes: shownPrimaryProbes,
  presenters: { [shownPrimaryProbe]: presentShownPrimary },
  observers: parts =>
    (parts.access.target.inSync ?? parts.access.target.checks)
      ? [new Inspector(parts, sharedStatus(parts.facts, parts.history.clock))]
      : [],
  faults: [inSyncChangeKind],
  checks,
  rules: {
    ...ruleFor(
      checks.map(({ name }) => name),
      always,
    ),
    // It also judges any other scenario in which a node turns out to have no quorum.
    [checkByMoment['no-quorum'].name]: facts => facts.failure === 'partition' || losesQuorum(facts),
  },
  limits: { viewsAgreeMs: statusLag },
}

/** A command that is meant only for one role, or only for a fault, may not be harmless on every healthy node. */
function commandsIn(
  section: string,
  sources: Record<string, NamedCheck>,
  nodes: DescribedTarget['nodes'],
): NodeCommand[] {
  return Object.entries(sources).flatMap(([name, source]) => {
    const { command, on } = source
    const isForRole = on === 'primary' || on === 'standbys' || usesPrimary(source)
    if (command === undefined || isForRole || !momentsOf(source).includes('before')) return []
    return placesOf(source, nodes).flatMap(({ node }) =>
      node ? { key: `${section}.${name}`, node: node.name, command } : [],
    )
  })
}

function checkedAt(...moments: Moment[]): Capability<DescribedTarget> {
  return {
    has: ({ checks = {} }) => Object.values(checks).some(check => momentsOf(check).some(one => moments.includes(one))),
    called: `GUI or CLI check with \`when: ${moments[0]}\` (add one to \`checks\`)`,
  }
}
