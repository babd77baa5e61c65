// Judges the generated cases whose names match, and prints those that get a wrong verdict:
// `node test/mutations/judge.ts [PATTERN [FILE]]`. FILE receives the history of the last such case.
import { writeFileSync } from 'node:fs'
import { historyLine } from '../../harness/history/history.ts'
import { casesOf, kinds, mistakesIn } from './generated/cases.ts'
import { numRuns } from './recording.ts'

const [pattern = '.', file] = process.argv.slice(2)
let [all, wrong] = [0, 0]
for (const mutations of kinds.values())
  for (const one of casesOf(mutations, new RegExp(pattern)).take(numRuns)) {
    const [mistake] = mistakesIn(one)
    all += 1
    if (mistake === undefined) continue
    wrong += 1
    console.log(mistake)
    if (file) writeFileSync(file, one.history.map(historyLine).join(''))
  }
console.log(`${wrong} of ${all} verdicts are wrong`)
process.exitCode = wrong > 0 || all === 0 ? 1 : 0
