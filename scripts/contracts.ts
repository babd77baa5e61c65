// `npm run contracts`: runs the contract tests that need a cluster. `npm run contracts -- ssm` selects one cluster,
// and `npm run contracts -- machines` runs those on virtual machines.
import { contractLabs, machineLabs } from './contract-labs.ts'
import { script } from './stages.ts'
import { checkContracts, installTestPrograms, setUp } from './steps.ts'
import { sum } from './summary.ts'

const asked = process.argv.slice(2)

await script(async () => {
  const all = { ...contractLabs, ...machineLabs }
  const labs = Object.entries(all).filter(([name]) =>
    asked.length === 0 ? name in contractLabs : asked.includes(name),
  )
  if (labs.length < Math.max(1, asked.length)) {
    process.stderr.write(`The contract tests run on: ${Object.keys(all).join(', ')}\n`)
    return { code: 2 }
  }
  const unfit = await setUp(...labs.map(([, twin = contractLabs.plain]) => twin))
  if (unfit) return { code: unfit }
  // Most of them are for other tests. A contract that lacks one fails, and names it.
  if (process.getuid?.() === 0) await installTestPrograms()
  let counts = sum()
  for (const [name, twin] of labs) counts = sum(counts, await checkContracts(name, twin))
  return { code: Math.min(counts.failed, 1), counts }
})
