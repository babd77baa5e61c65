// `npm run contracts`: runs the contract tests that need a cluster. `npm run contracts -- ssm` selects one cluster,
// and `npm run contracts -- machines` runs those on virtual machines.
import { contractLabs, machineLabs } from './contract-labs.ts'
import { runTests } from './run-tests.ts'
import { script } from './stages.ts'
import { setUp } from './steps.ts'
import { contractStage } from './test-plan.ts'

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
  const unfit = asked.includes('machines') && (await setUp(machineLabs.machines))
  return unfit ? { code: unfit } : runTests(labs.map(([name, twin]) => contractStage(name, twin)))
})
