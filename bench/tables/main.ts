// Measures the reader of tables: `node bench/tables/main.ts CHECKOUT [OUTCOME]`, with a checkout of ntc-templates.
// With an outcome, it also lists those cells.
import { compared } from './compare.ts'
import { explained } from './explained.ts'
import { samplesIn } from './samples.ts'

const [checkout = '.', listed] = process.argv.slice(2)
const samples = samplesIn(checkout)
const cells = samples.flatMap(sample => compared(sample).map(cell => ({ ...cell, name: sample.name })))
for (const { name, outcome, detail } of cells) if (outcome === listed) console.log(`${name}: ${detail}`)

console.log(`${samples.length} outputs, ${cells.length} cells`)
for (const [outcome, some] of Map.groupBy(cells, cell => cell.outcome)) {
  const share = ((100 * some.length) / cells.length).toFixed(1)
  console.log(`${outcome}: ${some.length} (${share} %) in ${new Set(some.map(({ name }) => name)).size} outputs`)
}

const allowed = new Map(Object.values(explained).flatMap(outputs => Object.entries(outputs)))
const differing = cells.filter(({ outcome }) => outcome === 'differs')
const wrong = [...Map.groupBy(differing, ({ name }) => name)].flatMap(([name, some]) => some.slice(allowed.get(name)))
console.log(`wrong: ${wrong.length}`, ...new Set(wrong.map(({ name }) => name)))
