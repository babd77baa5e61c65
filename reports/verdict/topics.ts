// Groups related checks into topics and ranks them, so that a one-line summary names the most important ones.

/** By a pattern for the check's id, the most important first. */
const topics: [id: RegExp, topic: string][] = [
  [/^no-acknowledged-[a-z-]+-lost$/, 'data loss'],
  [/^(one-[a-z-]+-at-a-time|business-vms-run-once|one-side-serves)$/, 'split brain'],
  [/^(minority-holds-nothing|no-write-without-quorum)$/, 'quorum'],
  [/^(fenced-before-takeover|no-healthy-node-fenced|no-mutual-fencing)$/, 'fencing'],
  [/^(gives-up-before-takeover|service-is-held)$/, 'failover'],
  [/^no-automatic-failback$/, 'failback'],
  [/^outage-shorter-than-bound$/, 'outage'],
  [/^(writes-stall-shorter-than-bound|no-write-fails|no-write-refused-in-service)$/, 'failed writes'],
  [/^cluster-converges$/, 'recovery'],
  [/^logs-tell-no-bad-news$/, 'errors in logs'],
  [/^nothing-left-behind$/, 'leaked state'],
  [/^reads-are-durable$/, 'loss of data that was read'],
  [/^linearizable$/, 'linearizability'],
  [/^(content-is-intact|business-vms-keep-their-disks)$/, 'data corruption'],
  [/^no-record-stored-twice$/, 'duplicate records'],
  [/^records-keep-their-order$/, 'record order'],
  [/^nothing-stale-promoted$/, 'promotion of a stale standby'],
  [/^(replication-runs-from-active-to-standby|configuration-follows-the-primary|joined-peers-keep-up)$/, 'replication'],
  [/^standbys-follow-the-primary$/, 'replication direction'],
  [/^replicas-have-the-same-records$/, 'diverged replicas'],
  [/^nodes-stay-in-sync$/, 'sync of nodes'],
  [/^named-checks-hold$/, 'GUI and CLI checks'],
  [/^named-checks-hold-during-faults$/, 'GUI and CLI checks during faults'],
  [/^quorum-loss-is-shown$/, 'display of quorum loss'],
  [/^(one-configuration|one-cluster-configuration)$/, 'configuration drift'],
  [/^service-stays$/, 'needless failovers'],
  [/^one-start-for-each-fault$/, 'needless restarts'],
  [/-announced-after-takeover$/, 'address announcement'],
  [/^recovery-interrupts-nobody$/, 'outage during recovery'],
  [/^planned-work-interrupts-nobody$/, 'outage during maintenance'],
  [/^(no-read-refused-in-service|reads-see-no-gap|what-runs-answers)$/, 'failed reads'],
  [/^(lists-are-current|no-stale-reads)$/, 'stale reads'],
  [/^failed-writes-work-when-repeated$/, 'retried writes'],
  [/^(survivors-answer|console-answers-in-time)$/, 'responsiveness of nodes'],
  [/^(views-agree|lost-nodes-are-told)$/, 'status reporting'],
  [/^(alarms-as-documented|alarms-come-once)$/, 'alarms'],
  [/^(business-vms-by-their-level|business-vms-are-left-alone)$/, 'VM availability'],
  [/^(endpoints-are-served|endpoints-stay-registered)$/, 'endpoint registration'],
  [/^(running-calls-go-on|calls-go-on-or-are-released)$/, 'calls in progress'],
  [/^(login-works-or-ends|login-survives)$/, 'login sessions'],
  [/^(licensing-as-documented|licences-add-up|licences-survive)$/, 'licensing'],
  [/^accounts-as-documented$/, 'account status'],
  [/^service-clock-is-right$/, 'clock accuracy'],
  [/^last-failover-is-like-the-first$/, 'repeated failovers'],
  [/^shows-the-same-as-before$/, 'changes after recovery'],
  [/^(gui-as-documented|standby-serves-no-gui)$/, 'web UI'],
  [/^(console-as-documented|commands-return-when-done)$/, 'console commands'],
  [/^every-fault-proven-and-healed$/, 'fault injection'],
  [/^commands-can-fail$/, 'negative controls'],
  [/^load-high-enough$/, 'test load'],
]

/** Sorts checks by their ids, the most important first. */
export function byImportance(one: string, other: string): number {
  const rankOf = (name: string): number => topics.findIndex(([id]) => id.test(name)) + 1 || topics.length + 1
  return rankOf(one) - rankOf(other)
}

/** Sorts failed checks so that a cause precedes its effects. Two primaries lose data, and never the reverse. */
export function byCause(one: string, other: string): number {
  const isCause = (name: string): number => Number(topicsOf([name]).includes('split brain'))
  return isCause(other) - isCause(one) || byImportance(one, other)
}

export function isAboutDataLoss(check: string): boolean {
  return topicsOf([check]).includes('data loss')
}

/** Each topic once, the most important first. A name without a topic stands for itself. */
export function topicsOf(names: string[]): string[] {
  return [
    ...topics.filter(([id]) => names.some(name => id.test(name))).map(([, topic]) => topic),
    ...new Set(names.filter(name => !topics.some(([id]) => id.test(name)))),
  ]
}
