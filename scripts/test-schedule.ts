// Runs the test stages that this machine can run, lane by lane, and accounts for those that it cannot.
import { exitCodes, gravest, type ExitCode } from '../app/exit.ts'
import { sum, type Counts } from './summary.ts'
import type { Need } from './test-needs.ts'
import type { TestStage } from './test-plan.ts'

export interface Machine {
  /** Resolves with the reason if the need is not met. */
  lacks(need: Need): Promise<string | undefined>
  /** Resolves with whether the image was built. */
  build(image: string): Promise<boolean>
  perform(stage: TestStage): Promise<StageResult>
}

export interface StageResult {
  counts: Counts
  /** default: 1 if anything failed */
  code?: ExitCode
}

export interface Outcome extends Required<StageResult> {
  /** one line for each stage that was skipped, wholly or in part */
  skipped: string[]
}

/** With `strict`, a skipped stage counts as failed. */
export async function runStages(
  stages: TestStage[],
  machine: Machine,
  { strict }: { strict: boolean },
): Promise<Outcome> {
  const results: StageResult[] = []
  const skipped: string[] = []
  const images = buildInTurn(stages, machine)
  const skip = (line: string, fails = strict): void => {
    skipped.push(line)
    results.push(
      fails ? { counts: { ...sum(), failed: 1 }, code: exitCodes.unfit } : { counts: { ...sum(), skipped: 1 } },
    )
  }
  const runStage = async (stage: TestStage): Promise<void> => {
    const { name, needs, partlyNeeds, image } = stage
    const lacking = await unmet(needs, machine)
    if (lacking) return skip(`${name}: ${lacking}`)
    if (image && !(await images.get(stage))) return skip(`${name}: the image of ${image} failed to build`, true)
    const partlyLacking = await unmet(partlyNeeds, machine)
    if (partlyLacking) skip(`some ${name}: ${partlyLacking}`)
    results.push(await machine.perform(stage))
  }
  const runLane = async (wanted: TestStage['lane']): Promise<void> => {
    for (const stage of stages.filter(({ lane }) => lane === wanted)) await runStage(stage)
  }

  const first = runLane('first')
  const together = [first.then(() => runLane('cpu')), first.then(() => runLane('waiting')), ...images.values()]
  // After an interrupt, each of them still has to clean up.
  await Promise.allSettled(together)
  await Promise.all(together)
  await runLane('alone')

  const counts = sum(...results.map(result => result.counts))
  const code = gravest(results.flatMap(result => result.code ?? [])) || (counts.failed > 0 ? 1 : 0)
  return { code, counts, skipped }
}

/** A build uses one CPU, so the builds start at once and run beside the tests. Each image is built once. */
function buildInTurn(stages: TestStage[], machine: Machine): Map<TestStage, Promise<boolean>> {
  const built = new Map<string, boolean>()
  const build = async ({ image, needs }: TestStage): Promise<boolean> => {
    if (!image || (await unmet(needs, machine))) return false
    if (!built.has(image)) built.set(image, await machine.build(image))
    return built.get(image) === true
  }
  let last = Promise.resolve(true)
  return new Map(stages.map(stage => [stage, (last = last.then(() => build(stage)))]))
}

/** Empty if every need is met. */
async function unmet(needs: Need[] | undefined, machine: Machine): Promise<string> {
  const reasons = await Promise.all((needs ?? []).map(need => machine.lacks(need)))
  return reasons.filter(reason => reason !== undefined).join('; ')
}
