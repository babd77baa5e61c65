// Removes the twins, compose projects and sidecars that dead runs have left, once they have no active fault.
import type { HealReport } from '../../harness/leases/heal.ts'
import { releaseAbandoned } from './containers/heal-containers.ts'
import { abandonedLabs, removeLab } from './twins.ts'

/** Those of all targets, or of the one with that name. */
export async function removeAbandoned(name: string | undefined, say: (line: string) => void): Promise<HealReport[]> {
  const reports = await releaseAbandoned(name, say)
  for (const lab of (await abandonedLabs()).filter(lab => name === undefined || lab === name)) {
    await removeLab(lab, { say, asked: true })
    reports.push({ healed: [`removed the twin ${lab}, whose run is gone`], left: [] })
    say(`removed the twin ${lab}, whose run is gone`)
  }
  return reports
}
