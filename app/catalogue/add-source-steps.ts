// Gives a story `t.run()` and the other steps that take a source, in a run and in a dry run.
import type { Story } from '../../harness/scenario/steps/story.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { Steps, type StepParts } from '../../harness/systems/shared/source-steps/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { lackingFor } from './capabilities.ts'

export function addSourceSteps(
  story: Story,
  target: Target,
  run: Omit<StepParts, 'story' | 'ui' | 'noPrimary'> = { unique: '$HAYWIRE_UNIQUE' },
): void {
  const system = systemOf(target)
  const noPrimary = system.capabilities.holder && lackingFor(target, { needs: ['holder'] })
  story.sourceSteps = driver => new Steps(driver, { ...run, story, ui: () => system.webUi?.(target), noPrimary })
}
