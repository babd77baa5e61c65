// Reads the product through its GUI and CLI: what must stay in sync, and the user's named checks.
import type { Capability } from '../../contract/capability.ts'
import type { Feature } from '../feature.ts'
import { sharedStatus } from '../sampler/status.ts'
import type { GenericTarget } from '../target.ts'
import { checkByMoment, nodesStayInSync, statusLag } from './checks.ts'
import type { Moment } from '../../../sources/keys.ts'
import { measuredCommands } from './measured.ts'
import { Inspector } from './observer.ts'
import { isOnlyPrecondition, momentsOf } from '../../../sources/placeholders.ts'
import { checksSchema, inSyncSchema, targetMistakes } from './schema.ts'
import { trials } from './setup.ts'
import {
  presentShownPrimary,
  sampledChecks,
  shownPrimaryProbe,
  shownPrimaryProbes,
  statusNamesThePrimary,
} from './shown-primary.ts'
import { topics } from './topics.ts'
import { inSyncChangeKind } from './change.ts'

export const inspections: Feature = {
  keys: {
    inSync: inSyncSchema.optional().describe('Things that must be equal on all nodes and survive a failover, by name.'),
    checks: checksSchema.optional().describe('Your GUI and CLI checks, by name.'),
  },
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
  commands: measuredCommands,
  probes: shownPrimaryProbes,
  presenters: { [shownPrimaryProbe]: presentShownPrimary },
  observers: parts =>
    parts.access.target.inSync || !Object.values(parts.access.target.checks ?? {}).every(isOnlyPrecondition)
      ? [new Inspector(parts, sharedStatus(parts.facts, parts.history.clock))]
      : [],
  faults: [inSyncChangeKind],
  checks: [nodesStayInSync, ...new Set(Object.values(checkByMoment)), statusNamesThePrimary],
  limits: { viewsAgreeMs: statusLag },
}

function checkedAt(...moments: Moment[]): Capability<GenericTarget> {
  return {
    has: ({ checks = {} }) => Object.values(checks).some(check => momentsOf(check).some(one => moments.includes(one))),
    called: `GUI or CLI check with \`when: ${moments[0]}\` (add one to \`checks\`)`,
  }
}
