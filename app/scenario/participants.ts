// Everything that runs alongside a scenario: probes, clients, recorders and before/after comparisons. They start in the
// order of the list and stop in reverse.
import { scenariosOf } from '../../harness/check.ts'
import { endOfHistory, readHistory } from '../../harness/history/history.ts'
import { momentsIn } from '../../harness/history/moments.ts'
import { removeMade } from '../../harness/leases/heal.ts'
import { faultLimitMs } from '../../harness/leases/limits.ts'
import { message } from '../../harness/message.ts'
import { FlightRecorders, type NodeRecord } from '../../harness/probes/flight-record.ts'
import { ProductLogs } from '../../harness/probes/logs.ts'
import { recordNodeState } from '../../harness/probes/node-state.ts'
import { watchServiceClocks } from '../../harness/probes/service-clock.ts'
import type { ProductLog } from '../../harness/logs.ts'
import type { ObserverParts } from '../../harness/systems/contract/observer.ts'
import { now } from '../../harness/time/clock.ts'
import { limited } from '../../harness/time/deadline.ts'
import type { Writer } from '../../harness/workload/workload.ts'
import { asksFor, lackingFor, upgradesForGood } from '../catalogue/capabilities.ts'
import { compareConfiguration, dropConfiguration, noteConfiguration } from './configuration.ts'
import { noKeptConnectionHangs } from './kept-connections.ts'
import { isWanted, type Around, type Participant } from './participant.ts'
import { snapshotsAfter, snapshotsBefore, survivors } from './table-participants.ts'
import type { Session } from './session.ts'
import { probesPast } from './steady.ts'
import { Leases } from '../../harness/leases/lease.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { runsCommands } from '../catalogue/dry-run.ts'
import { recordAddresses } from '../../harness/probes/addresses.ts'
import { startNetworkSidecars } from './network-sidecars.ts'
import { doing } from '../../harness/history/activity.ts'

export function participantsIn(around: Around): Participant[] {
  const { scenario, session, clients, power } = around
  const { target } = session.context
  const { log, record } = session.system
  const has = (capability: string): boolean => lackingFor(target, { needs: [capability] }) === undefined
  const compares = isWanted('output-before-and-after', around)
  return [
    ...(target.kubernetes ? [pods(around)] : []),
    ...(compares ? [snapshotsAfter(around, { testData: false })] : []),
    configuration(around),
    ...(around.writer ? [madeThings(around, around.writer)] : []),
    ...(compares ? [snapshotsAfter(around, { testData: true })] : []),
    ...(power ? [{ begins: '', ends: '', start: () => power.start(), stop: () => power.stop() }] : []),
    keptConnections(around),
    probes(around),
    survivors(around),
    ...(isWanted('service-clock', around) ? [serviceClocks(session)] : []),
    ...(has('root-shell') ? [nodeStateAudit(session)] : []),
    ...(log && has('root-shell') && has('python') ? [productLogs(around, log(target))] : []),
    // A pod's record would be lost with its sidecar, and no fault keeps its samples from this host.
    ...(record && !session.access.target.kubernetes && has('recorder') && asksFor(scenario, 'recorder')
      ? [flightRecorders(session, record)]
      : []),
    ...observers(around),
    {
      begins: '',
      ends: 'read back',
      async stop({ decided, signal }) {
        using _ = doing(session.history, 'read-back')
        if (!decided) await clients.readBack(signal)
      },
    },
    { begins: '', ends: 'workload', stop: ({ signal }) => clients.stop(signal) },
    // Starts last and stops first, so that the other participants observe what it leaves on the nodes.
    ...(compares ? [snapshotsBefore(around)] : []),
  ]
}

function observers({ scenario, session, facts, story, losses, checks, clients, live }: Around): Participant[] {
  const { system, access, browser, history, journal, ownership, context, calibrated } = session
  const changes = new Leases({ access, journal, history, kinds: faultKinds, ...(ownership && { ownership }) })
  const parts: ObserverParts = {
    changes,
    access,
    browser,
    history,
    facts,
    story,
    checks,
    calibrated,
    soFar: () => live.read(),
    writeTo: clients.writeTo,
    runsCommands: () => runsCommands(context.target, scenario),
  }
  return system.observers(parts).map(observer => {
    const failures: unknown[] = []
    return {
      begins: observer.name,
      ends: observer.name,
      ...(observer.beforeChange && { beforeChange: observer.beforeChange.bind(observer) }),
      async start(signal) {
        if (observer.beforeHeal) {
          const after = endOfHistory(context.historyPath)
          losses.beforeAnyHeal.push(async () => {
            using _ = doing(history, 'survivors')
            try {
              for (const view of scenariosOf(readHistory(context.historyPath, { after })))
                await observer.beforeHeal?.(view, signal)
            } catch (error) {
              // The heal comes first. The failure is reported when the observer stops.
              failures.push(error)
            }
          })
        }
        await observer.start?.(signal)
      },
      async stop(ending) {
        await observer.stop?.(ending)
        if (failures.length > 0) throw failures[0]
      },
    }
  })
}

function configuration({ scenario, session: { context, access, journal, history } }: Around): Participant {
  const parts = { target: context.target, access, journal, by: 'harness' as const }
  return {
    begins: 'configuration',
    ends: 'configuration',
    start: signal => noteConfiguration(parts, context.runDir, signal, history.masks),
    async stop() {
      if (scenario.destroys || upgradesForGood(context.target, scenario)) return dropConfiguration(parts)
      using comparing = limited(faultLimitMs(context.target))
      return compareConfiguration(parts, comparing.signal)
    },
  }
}

/** Has its own timeout, so it delays no evidence. The guardian removes what is left, or the run reports it. */
function madeThings({ scenario, session, leftovers }: Around, writer: Writer): Participant {
  const { journal, access, history } = session
  return {
    begins: '',
    ends: 'test data cleanup',
    async stop({ finished }) {
      if (scenario.destroys === 'for good' || !finished) leftovers.leaveWhatIsGone()
      using _ = doing(history, 'cleanup')
      // The writer is closed only after the scenario has ended.
      await removeMade({ journal, writer: async () => ({ remove: writer.remove.bind(writer) }), by: 'harness', access })
    },
  }
}

function keptConnections({ session: { system, context }, facts }: Around): Participant {
  return {
    begins: '',
    ends: 'kept-alive connections',
    stop: async ({ finished, healed, decided, signal }) =>
      finished && healed && !decided ? noKeptConnectionHangs(system.doors(context.target), facts, signal) : undefined,
  }
}

/** The probes write their samples with a short delay. */
function probes({ session: { system, context, history }, facts }: Around): Participant {
  return {
    begins: '',
    ends: 'probes',
    stop({ signal }) {
      const endpoints = system.doors(context.target)
      const probes = endpoints.map(({ name, node, exchange }) => ({
        probe: `${name}-${exchange?.over ?? 'tcp'}`,
        who: node ?? 'harness',
      }))
      return probesPast(facts, now(history.clock), probes, signal)
    },
  }
}

function serviceClocks({ system, history, context }: Session): Participant {
  const over = new AbortController()
  return {
    begins: "the service's clock",
    ends: '',
    start: () =>
      watchServiceClocks(system.doors(context.target), {
        clock: history.clock,
        emit: sample => history.append({ type: 'sample', ...sample }),
        signal: over.signal,
      }),
    stop: async () => over.abort(),
  }
}

function pods({ scenario, session }: Around): Participant {
  const recording = new DisposableStack()
  return {
    begins: 'the pods',
    ends: '',
    async start(signal) {
      recording.use(await recordAddresses(session.context.target, session.history))
      await startNetworkSidecars(scenario, session, signal)
    },
    stop: async () => recording.dispose(),
  }
}

function nodeStateAudit({ system, access, history, context: { target } }: Session): Participant {
  const snapshot = (at: 'before' | 'after', signal: AbortSignal): Promise<void> =>
    recordNodeState({ access, history, target, residue: system.residue, at, signal })
  return {
    begins: 'snapshot before the first fault',
    ends: 'snapshot after the last heal',
    start: signal => snapshot('before', signal),
    stop: async ({ signal, decided }) => (decided ? undefined : snapshot('after', signal)),
  }
}

function productLogs({ scenario, session, story }: Around, product: ProductLog): Participant {
  const { access, history, context } = session
  const logs = new ProductLogs({ access, history, target: context.target, product })
  const start = endOfHistory(context.historyPath)
  return {
    begins: message('step.product-logs', "the product's logs"),
    ends: message('step.product-logs', "the product's logs"),
    start: signal => logs.mark(signal),
    async stop({ signal, decided }) {
      if (decided) return
      const moments = momentsIn(context.historyPath, start)
      const read = await logs.collect(signal, (title, text) => story.keep(title, text, 'text/plain', 'log'), moments)
      history.append({
        type: 'step',
        step: `${scenario.id}#logs`,
        phase: 'end',
        stage: 'judge',
        title: message('step.product-logs', "the product's logs"),
        ...read,
      })
    },
  }
}

function flightRecorders({ access, history, journal, context }: Session, record: NodeRecord): Participant {
  const recorders = new FlightRecorders({ access, history, journal, context, record })
  return {
    begins: 'flight recorders',
    ends: 'flight records',
    start: signal => recorders.start(signal),
    async stop({ signal }) {
      // Removed in any case: a record that cannot be fetched must not stay on the node either.
      const fetched = await recorders.fetch(signal).then(
        () => undefined,
        (error: unknown) => error,
      )
      await recorders.remove(signal)
      if (fetched !== undefined) throw fetched
    },
  }
}
