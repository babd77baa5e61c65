// What the nightly job tests on Kubernetes. Each stage gets a new deployment, in a namespace of its own name.
import type { KubernetesLab } from '../../containers/kubernetes/lab.ts'
import { say, shown } from '../stages.ts'
import { haywire } from '../steps.ts'
import { checksFailedIn, countOne, countScenarios, sum, type Counts } from '../summary.ts'
import { contractStage } from '../test-plan.ts'
import { perform } from '../test-work.ts'
import { deploy, examples, undeploy, type Example } from './examples.ts'

interface Stage {
  example: Example
  /** without any, it runs the driver's contract tests */
  scenarios?: string[]
  /** the check that has to fail */
  fails?: string
}

const failures = ['any/primary-pod-deleted', 'any/primary-partitioned', 'any/primary-power-loss']

export const stages: Record<string, Stage> = {
  contracts: { example: examples.etcd },
  etcd: { example: examples.etcd, scenarios: failures },
  patroni: { example: examples.patroni, scenarios: failures },
  'patroni-async': {
    example: examples['patroni-async'],
    scenarios: ['any/primary-partitioned'],
    fails: 'no-data-loss',
  },
  'etcd-dead-pod': {
    example: examples['etcd-dead-pod'],
    scenarios: ['any/primary-power-loss'],
    fails: 'no-sporadic-read-errors',
  },
}

/** Runs the named stages, or without a name all of them. */
export async function runNightly(lab: KubernetesLab, asked: string[]): Promise<Counts> {
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 }
  for (const [name, stage] of Object.entries(stages)) {
    if (asked.length > 0 && !asked.includes(name)) continue
    const namespace = `test-${name}`
    const target = await deploy(lab, stage.example, namespace)
    counts = sum(counts, target === undefined ? countOne(false) : await runStage(namespace, stage, target))
    await undeploy(lab, namespace)
  }
  return counts
}

async function runStage(name: string, { scenarios, fails }: Stage, target: string): Promise<Counts> {
  if (!scenarios) {
    process.env.HAYWIRE_CONTRACT_TARGET = target
    return (await perform(contractStage('kubernetes', undefined), [])).counts
  }
  const words = [...scenarios, '--target', target, '--yes', name, '--rerun', '2', '--json']
  const { stdout, exitCode } = await shown(`${name}: scenarios`, { stdout: 'pipe' })`${haywire} run ${words}`
  if (fails === undefined) {
    // The lab lacks nothing, so a skip is a failure.
    const { passed, failed, skipped } = countScenarios(stdout, exitCode)
    return { passed, failed: failed + skipped, skipped: 0 }
  }
  const hasFailed = checksFailedIn(stdout).includes(fails)
  say(hasFailed ? `${fails} failed, as expected` : `expected ${fails} to fail`)
  return countOne(hasFailed)
}
