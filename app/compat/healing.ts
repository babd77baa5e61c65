// The guardian and the removal of accounts, with the signatures of the first release.
import { guardianProgram } from '../run/healing.ts'
import { startGuardian, type Guardian } from '../../harness/leases/guardian.ts'
import { removeMade, type HealReport, type RunHealing } from '../../harness/leases/heal.ts'

export const healLimitMs = 180_000

export function startOwnGuardian(contextPath: string): Promise<Guardian> {
  return startGuardian(contextPath, guardianProgram)
}

export function removeAccounts(
  { accounts, ...healing }: Pick<RunHealing, 'journal' | 'by'> & { accounts: RunHealing['writer'] },
  options?: Parameters<typeof removeMade>[1],
): Promise<HealReport> {
  return removeMade({ ...healing, writer: accounts }, options)
}
