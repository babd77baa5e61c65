// Tells the npm scripts whether containers and a browser can run here, after installing what they lack if allowed.
import { examineAndFix } from '../app/cli/doctor/fix.ts'
import { fixCommand, type Prerequisite } from '../app/cli/doctor/need.ts'
import { browserNeed, composeNeed, engineNeeds, inMessage } from '../app/cli/doctor/needs.ts'
import { thisHost } from '../app/cli/doctor/packages.ts'
import { say } from './stages.ts'

/** Undefined if a trial container has run and the base image can be had. Starts Haywire's own engine if necessary. */
export function whyNoContainers(): Promise<string | undefined> {
  return firstMissing(engineNeeds)
}

export function whyNoCompose(): Promise<string | undefined> {
  return firstMissing([composeNeed])
}

export function whyNoBrowser(): Promise<string | undefined> {
  return firstMissing([browserNeed])
}

async function firstMissing(needs: Prerequisite[]): Promise<string | undefined> {
  for (const need of needs) {
    const { name, finding } = await examineAndFix(need, say)
    if (finding.state !== 'missing') continue
    return `${name}: ${finding.what}${finding.fix === inMessage ? '' : ` (fix: ${fixCommand(finding.fix, thisHost())})`}`
  }
  return undefined
}
