// The checks that the assertions of `inSync` and `checks` count toward, and how long those assertions wait.
import type { Check } from '../../../check.ts'
import { assertedCheck } from '../../../checks/analysis/steps.ts'
import type { Need } from '../../../target/needs.ts'
import { stated, type ScenarioLimit } from '../../../scenario/scenario.ts'
import type { Moment } from '../../../sources/keys.ts'
import { always } from '../../../checks/rules.ts'
import { losesQuorum } from '../../../scenario/disruption.ts'
import { storedId } from '../../../history/stored-ids.ts'

export const statusLag: ScenarioLimit = stated({
  limit: 60_000,
  source: 'a status that is wrong for a minute is stale; set this limit if yours is refreshed less often',
})

export const nodesStayInSync = optional({
  name: 'nodes-stay-in-sync',
  title: 'Nodes stay in sync',
  topic: 'sync of nodes',
  judges: always,
  statement: 'Everything in `inSync` is equal on all nodes, and is the same after a failover and after recovery.',
  optIn: 'in-sync',
})

const whileHealthy = optional({
  name: storedId('check', 'gui-and-cli-checks'),
  title: 'GUI and CLI checks',
  topic: 'GUI and CLI checks',
  judges: always,
  statement: "The target file's GUI and CLI checks hold before the first fault and after recovery.",
  optIn: 'named-checks',
})

export const checkByMoment: Record<Moment, Check> = {
  before: whileHealthy,
  after: whileHealthy,
  during: optional({
    name: storedId('check', 'gui-and-cli-checks-during-faults'),
    title: 'GUI and CLI checks during faults',
    topic: 'GUI and CLI checks during faults',
    judges: always,
    statement: "The target file's GUI and CLI checks hold during a fault, once clients are served again.",
    optIn: 'named-checks-during',
  }),
  'no-quorum': optional({
    name: 'quorum-loss-is-shown',
    title: 'Quorum loss is shown',
    topic: 'display of quorum loss',
    // It also judges any other scenario in which a node turns out to have no quorum.
    judges: facts => facts.failure === 'partition' || losesQuorum(facts),
    statement: "The target file's `no-quorum` checks hold on every node that has lost its quorum.",
    optIn: 'named-checks-no-quorum',
  }),
}

function optional({ optIn, ...about }: Parameters<typeof assertedCheck>[0] & { optIn: Need }): Check {
  return { ...assertedCheck({ ...about, needs: [optIn] }), bounds: ['viewsAgreeMs'], optIn }
}
