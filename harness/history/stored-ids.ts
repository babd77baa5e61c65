// Stored files, JSON output and the library's values keep the id with which a thing was first released. People read and
// write its plain id. This table is the only place that knows both; a new id needs no entry.

/** The checks that a product stores under an id of its own. */
const productChecks: Record<string, Record<string, string>> = {
  ssm: { 'one-active-at-a-time': 'no-split-brain', 'no-acknowledged-account-lost': 'no-data-loss' },
  zstack: { 'one-management-vm-at-a-time': 'no-split-brain', 'no-acknowledged-zone-lost': 'no-data-loss' },
  expressway: { 'no-acknowledged-setting-lost': 'no-data-loss' },
}

/** Stored id → plain id. A guarantee has the id of its check. */
export const plainIds = {
  system: { described: 'generic' },
  scenario: {
    'any/loss-of-the-holder': 'any/primary-power-loss',
    'any/loss-of-another-node': 'any/standby-power-loss',
    'any/loss-of-all': 'any/cluster-power-loss',
    'any/cut-from-the-others': 'any/primary-partitioned',
    'any/isolation-of-the-holder': 'any/primary-isolated',
    'any/kills-of-the-holder': 'any/primary-services-killed',
    'any/hangs-of-the-holder': 'any/primary-services-hung',
    'any/stop-of-the-holder': 'any/primary-graceful-stop',
    'any/losses-in-a-row': 'any/repeated-power-loss',
    'any/isolations-in-a-row': 'any/repeated-isolation',
    'any/isolation-after-a-loss': 'any/isolation-after-rejoin',
    'any/loss-during-an-upgrade': 'any/power-loss-during-upgrade',
    'any/late-return': 'any/late-rejoin',
    'any/blips': 'any/link-flaps',
    'any/greedy-neighbour': 'any/noisy-neighbour',
    'any/name-server': 'any/dns-failure',
    'any/target-faults': 'any/custom-faults',
    'ssm/blips': 'ssm/link-flaps',
    'ssm/all-networks-cuts': 'ssm/all-networks-partitions',
    'ssm/heartbeat-cuts': 'ssm/heartbeat-partitions',
    'ssm/public-cuts': 'ssm/public-partitions',
    'ssm/cut-from-each-other': 'ssm/servers-partitioned',
    'ssm/handover-with-clocks-off': 'ssm/switchover-with-clock-skew',
    'ssm/handovers-in-a-row': 'ssm/switchovers-in-a-row',
    'ssm/ten-handovers': 'ssm/ten-switchovers',
    'ssm/power-loss-after-a-handover': 'ssm/power-loss-after-a-switchover',
    'ssm/clock-off': 'ssm/clock-skew',
    'zstack/blips': 'zstack/link-flaps',
    'zstack/half-a-link': 'zstack/one-way-partition',
    'expressway/blips': 'expressway/link-flaps',
    'expressway/half-a-link': 'expressway/one-way-partition',
    'expressway/peers-far-apart': 'expressway/peer-latency',
    'expressway/unfit-machines': 'expressway/incompatible-peers',
  },
  check: {
    'one-holder-at-a-time': 'no-split-brain',
    'no-acknowledged-record-lost': 'no-data-loss',
    'minority-holds-nothing': 'no-primary-without-quorum',
    'service-is-held': 'primary-takes-over',
    'service-stays': 'no-needless-failover',
    'gives-up-before-takeover': 'demotion-before-takeover',
    'outage-shorter-than-bound': 'outage-within-limit',
    'writes-stall-shorter-than-bound': 'write-stall-within-limit',
    'recovery-interrupts-nobody': 'no-recovery-outage',
    'planned-work-interrupts-nobody': 'no-maintenance-outage',
    'reads-see-no-gap': 'no-read-outage',
    'no-read-refused-in-service': 'no-sporadic-read-errors',
    'no-write-refused-in-service': 'no-sporadic-write-errors',
    'logs-tell-no-bad-news': 'no-log-errors',
    'nothing-left-behind': 'no-leaked-state',
    'lost-nodes-are-told': 'lost-nodes-reported',
    'views-agree': 'consistent-status',
    'one-start-for-each-fault': 'no-needless-restarts',
    'last-failover-is-like-the-first': 'no-failover-degradation',
    'named-checks-hold': 'gui-and-cli-checks',
    'named-checks-hold-during-faults': 'gui-and-cli-checks-during-faults',
    'shows-the-same-as-before': 'same-output-after-recovery',
    'what-runs-answers': 'service-responds',
    'alarms-come-once': 'no-spurious-alarms',
    'running-calls-go-on': 'no-dropped-calls',
    'calls-go-on-or-are-released': 'no-stuck-calls',
    ...Object.fromEntries(Object.values(productChecks).flatMap(ids => Object.entries(ids))),
  },
  fault: {
    'less-processor': 'throttle-cpu',
    'less-memory': 'limit-memory',
    blips: 'flap-links',
    'name-server': 'break-dns',
    'unheard-node': 'drop-from-peer',
    'second-family': 'add-ipv6-address',
    'former-version': 'restore-version',
    certified: 'replace-certificate',
    clustered: 'change-clustering',
    mapped: 'map-address',
    configured: 'import-config',
    'by-hand': 'save-platform-state',
  },
  tolerance: {
    'nobody-may-serve': 'no-eligible-primary',
    'time-to-give-up': 'demotion-delay',
    'changing-facts': 'volatile-values',
    'late-during-audits': 'late-during-collection',
  },
}

export type IdKind = keyof typeof plainIds

/** The id that people see. It accepts both forms. */
export function displayId(kind: IdKind, id: string): string {
  const table: Record<string, string> = plainIds[kind]
  return (Object.hasOwn(table, id) && table[id]) || id
}

/** The ids that people see, each once. */
export function displayIds(kind: IdKind, ids: readonly string[]): string[] {
  return [...new Set(ids.map(id => displayId(kind, id)))]
}

/**
 * The id that files hold for one of Haywire's own things. It accepts both forms. `no-split-brain` and `no-data-loss`
 * depend on the system.
 */
export function storedId(kind: IdKind, id: string, system = 'generic'): string {
  const find = (table: Record<string, string> = {}): string | undefined =>
    Object.keys(table).find(stored => table[stored] === id)
  return (kind === 'check' ? find(productChecks[system]) : undefined) ?? find(plainIds[kind]) ?? id
}

/**
 * The stored id among `known` that a person means, or else the id as typed. An exact match wins, because a user's own
 * check or scenario may be named like a plain id.
 */
export function resolveId(kind: IdKind, typed: string, known: readonly (string | { name: string })[]): string {
  const ids = known.map(each => (typeof each === 'string' ? each : each.name))
  return ids.includes(typed) ? typed : (ids.find(id => displayId(kind, id) === typed) ?? typed)
}

/** Stored id → plain id, for those of `ids` that have two forms. Default: for all that have. */
export function plainIdsOf(kind: IdKind, ids?: readonly string[]): Record<string, string> {
  return Object.fromEntries(Object.entries(plainIds[kind]).filter(([id]) => ids?.includes(id) ?? true))
}
