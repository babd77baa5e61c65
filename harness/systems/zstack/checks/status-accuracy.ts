// Checks that an on-call operator can trust what the consoles and the platform report about the VM and the nodes.
import { outOfReach } from '../../../checks/analysis/windows.ts'
import type { ConsoleFacts } from '../../../checks/availability/console-answers-in-time.ts'
import { showingAsWorking, type LossReportFacts } from '../../../checks/status/lost-nodes-reported.ts'
import type { RunningFacts } from '../../../checks/availability/service-responds.ts'
import { apiAnswersOf, consolesOf, hostsShown } from './readings.ts'

export const running: RunningFacts = {
  statement:
    "When a console reports the management VM as running, the API responds at the VM's address, after a startup time within the limit.",
  what: 'the management VM',
  door: 'the API',
  told: view =>
    consolesOf(view).map(({ node, readings }) => ({
      surface: `the console of ${node}`,
      readings: readings.map(({ value, ...reading }) => ({
        ...reading,
        ...(value ? { value: value.runsOn.length > 0 } : {}),
      })),
      excused: outOfReach(view, node, readings),
    })),
  answered: view =>
    apiAnswersOf(view).flatMap(({ readings }) =>
      readings.map(({ t, end, value }) => ({ t, end, ok: value?.ok === true })),
    ),
}

export const consoles: ConsoleFacts = {
  statement: 'zsha status responds within the limit on every node that is up, even while other nodes are down.',
  consoles: view =>
    consolesOf(view).map(({ node, readings }) => ({
      surface: `zsha status on ${node}`,
      readings,
      excused: outOfReach(view, node, readings),
    })),
}

export const tellers: LossReportFacts = {
  statement: 'The consoles, the platform and its web UI stop showing a lost node as up within the limit.',
  tellers: view => [
    ...consolesOf(view).map(({ node, readings }) => ({
      surface: `the console of ${node}`,
      node,
      readings: showingAsWorking(readings, ({ alive }) => alive),
    })),
    ...hostsShown(view).map(({ surface, readings }) => ({
      surface,
      readings: showingAsWorking(readings, hosts => Object.keys(hosts).filter(node => hosts[node] === 'Connected')),
    })),
  ],
}
