// What an operator goes by at night: the words of consoles and platform on what runs and who is there.
import { outOfReach } from '../../../checks/analysis/watch.ts'
import type { ConsoleFacts } from '../../../checks/console-answers-in-time.ts'
import { showingAsWorking, type TellersFacts } from '../../../checks/lost-nodes-are-told.ts'
import type { RunningFacts } from '../../../checks/what-runs-answers.ts'
import { apiAnswersOf, consolesOf, hostsShown } from './readings.ts'

export const running: RunningFacts = {
  statement:
    "While a console says that the management VM runs, the API answers at the VM's address, but for as long as the bound allows at first.",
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
  statement: 'zsha status answers within the bound on every node that is there, also while others are not.',
  consoles: view =>
    consolesOf(view).map(({ node, readings }) => ({
      surface: `zsha status on ${node}`,
      readings,
      excused: outOfReach(view, node, readings),
    })),
}

export const tellers: TellersFacts = {
  statement:
    'Neither a console nor the platform nor its web UI says for longer than the bound that a node is there which is lost.',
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
