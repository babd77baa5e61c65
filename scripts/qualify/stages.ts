// Every stage of the qualification and of the nightly workflow, and the items that each consists of.
import { existsSync, globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { parse } from 'yaml'
import { plantedDefects, shownFolder } from '../../app/catalogue/defect.ts'
import { twins } from '../../app/targets/twins.ts'
import { parts } from '../../bench/parts.ts'
import { displayId } from '../../harness/history/stored-ids.ts'
import { caseNames, readCase, versions } from '../presets/cases.ts'
import { runTests } from '../run-tests.ts'
import { say } from '../stages.ts'
import { stagesOf, type TestStage } from '../test-plan.ts'
import { readTries } from '../simulators/lab.ts'
import { defectsForTheOtherChecks, inventedFailures, publishedFailures, withControls } from './failures.ts'
import { checkTest, failing, passing, scriptItem, suite, type Item } from './items.ts'

export interface Stage {
  name: string
  /** what it runs, for the support page */
  title: string
  items: Item[]
}

const clusters = ['keepalived', 'pacemaker', 'patroni', 'etcd']
const products = Object.entries(twins).map(([twin, { system }]) => ({ twin, system }))
const forOtherChecks = defectsForTheOtherChecks()
const simulators = Object.keys(readTries())

/** A release needs a result for each of these. */
export const releaseStages: Stage[] = [
  ...products.map(({ twin, system }) => ({
    name: system,
    title: `Every \`${system}/\` scenario on its twin, as one suite`,
    items: [suiteOn(twin, [system])],
  })),
  {
    name: 'upgrades',
    title: "The generic upgrades on each product's twin, and SSM's second variant",
    items: [
      ...products.map(({ twin }) => passing(twin, twin, ['any/upgrade', 'any/power-loss-during-upgrade'])),
      passing('ssm-twin.B', 'ssm-twin', ['ssm/failover-and-failback', '--variant', 'B']),
    ],
  },
  {
    name: 'simulators',
    title: "The products' simulators, healthy and broken",
    items: simulators.map(name => scriptItem(['simulators', name], 20)),
  },
  ...clusters.map(name => ({
    name,
    title: `Every \`any/\` scenario that applies to \`${name}\``,
    items: [{ ...suiteOn(name, ['any']), only: (scenarios: string[]) => suiteOn(name, scenarios) }],
  })),
  {
    name: 'presets',
    title: "The [presets' contract](internals/preset-contract.md)",
    items: caseNames().flatMap(name =>
      versions
        .filter(version => readCase(name).versions[version])
        .map(version => ({
          ...scriptItem(['presets', name], 20, ['--version', version]),
          name: `presets.${name}.${version}`,
        })),
    ),
  },
  {
    name: 'plans',
    title: 'The demo and the other example plans, without their manual cases',
    items: globSync('examples/plans/*.yaml').toSorted().map(examplePlan),
  },
  { name: 'tutorial', title: "The [tutorial](tutorial.md)'s commands", items: [scriptItem(['try-tutorial'], 10)] },
  {
    name: 'known-failures',
    title:
      'Every [published failure](internals/defects.md#known-failures), and its scenario without the defect, unless a suite above has that',
    items: withControls(publishedFailures, clusters),
  },
  // In one stage, the planted defects could exceed a nightly job's budget.
  {
    name: 'cluster-defects',
    title:
      'Planted defects on the built-in clusters. This stage and the next three cover each check that has a planted defect and no published failure',
    items: forOtherChecks.filter(({ twin }) => !Object.hasOwn(twins, twin)).map(failing),
  },
  ...products.map(({ twin, system }) => ({
    name: `${system}-defects`,
    title: `Planted defects on \`${twin}\``,
    items: forOtherChecks.filter(failure => failure.twin === twin).map(failing),
  })),
  {
    name: 'nightly-tier',
    title: "Haywire's slow tests, with the installed package and the offline archive",
    items: stagesOf(['nightly']).map(testItem),
  },
  { name: 'hosts', title: 'An ordinary user on Debian testing', items: [scriptItem(['hosts'], 60)] },
  { name: 'kubernetes', title: 'etcd and Patroni on Kubernetes', items: [scriptItem(['kubernetes'], 60)] },
  { name: 'demo-vm', title: 'The DRBD pair on virtual machines', items: [scriptItem(['demo-vm'], 40)] },
  { name: 'crash-test', title: 'Faults in Haywire itself', items: [scriptItem(['crash-test'], 45)] },
  {
    name: 'benchmarks',
    title:
      'Each part of the [benchmarks](internals/benchmarks.md). A part fails if one of its figures is over its limit',
    items: Object.keys(parts).map(name => scriptItem(['bench', name], 20)),
  },
]

const isChosen = (defect: string): boolean => forOtherChecks.some(chosen => chosen.defect === defect)

/** The nightly workflow also runs these. */
export const furtherStages: Stage[] = [
  ...products.map(({ twin, system }) => ({
    name: `more-${system}-defects`,
    title: `The other planted defects of ${displayId('system', system)}`,
    items: plantedDefects(system)
      .map(shownFolder)
      .filter(defect => !isChosen(defect))
      .map(defect => checkTest(twin, defect)),
  })),
  {
    name: 'more-cluster-defects',
    title: 'The invented defects of the built-in clusters',
    items: withControls(inventedFailures, clusters),
  },
  {
    name: 'machine-contracts',
    title: 'The faults on virtual machines',
    items: [scriptItem(['contracts', 'machines'], 90)],
  },
]

function suiteOn(twin: string, scenarios: string[]): Item {
  const weaknesses = `clusters/${twin}/expected-failures.yaml`
  const expected = existsSync(weaknesses) ? ['--expected-failures', weaknesses] : []
  return suite('suite', twin, [...scenarios, ...expected])
}

/** Runs the command that the plan's opening comment shows. */
function examplePlan(file: string): Item {
  // Without a target, the demo could fall back to the simulator.
  if (basename(file) === 'demo.yaml') return scriptItem(['demo'], 10, ['--target', 'ssm-twin', '--rerun', '4'])
  const text = readFileSync(file, 'utf8')
  const target = new RegExp(`npx haywire run ${file} --target (\\S+)`).exec(text)?.[1]
  if (target === undefined) throw new Error(`${file} does not show the command that runs it`)
  const { cases } = parse(text, { schema: 'failsafe' }) as { cases: { id: string; steps?: object[] }[] }
  const automated = cases.filter(({ steps = [] }) => !steps.some(step => 'manual' in step || 'task' in step))
  const only = automated.length < cases.length ? ['--case', ...automated.map(({ id }) => id)] : []
  return passing(basename(file, '.yaml'), target, [file, ...only])
}

function testItem(stage: TestStage): Item {
  return {
    name: stage.name.replaceAll(/[^\w-]+/g, '-'),
    minutes: 20,
    async run() {
      const { counts, skipped } = await runTests([stage], { useful: ['programs'] })
      for (const why of skipped) say(`could not run here: ${why}`)
      return skipped.length > 0 ? undefined : { counts }
    },
  }
}
