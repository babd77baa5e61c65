// Writes fixtures.tar.gz with the code of the release: node test/released/3dfa6047/record.ts CHECKOUT_OF_3dfa6047
import { execFileSync } from 'node:child_process'
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pack } from '../archive.ts'
import { faultsOf, listedBy, resultsOf, targetAt, usagesOf } from '../observe.ts'

const root = resolve(process.argv[2])
const { catalogue } = await import(join(root, 'app/catalogue/catalogue.ts'))
const { refusedBy } = await import(join(root, 'app/catalogue/dry-run.ts'))
const { buildProgram } = await import(join(root, 'app/cli/program.ts'))
const { targetFileText } = await import(join(root, 'app/targets/target-file.ts'))

const folder = mkdtempSync(join(tmpdir(), 'haywire-record-'))
process.chdir(folder)
const copied = ['scenarios/*/*.ts', 'clusters', 'containers/*/defects/*/defect.json', 'examples/compose']
for (const path of globSync(copied, { cwd: root })) cpSync(join(root, path), path, { recursive: true })
// Opening a defect does not read its script.
for (const defect of globSync('containers/*/defects/*')) writeFileSync(join(defect, 'apply.sh'), '')

// The products' target files are those of an earlier release, as this one writes them.
execFileSync('tar', ['-xzf', join(root, 'test/released/da75a98/targets.tar.gz')])
for (const path of globSync('targets/*')) writeFileSync(path, targetFileText(await targetAt(root, path)))
const targets = new Map()
for (const path of globSync('{clusters,targets}/*').toSorted()) targets.set(path, await targetAt(root, path))

const plans = []
for (const scenario of await catalogue()) {
  const ofSystem = [...targets].filter(([, { system }]) => system === scenario.system)
  const refusals = await Promise.all(ofSystem.map(([, target]) => refusedBy(target, scenario)))
  const fitting = ofSystem.filter((_, index) => refusals[index] === undefined)
  // A scenario that needs real machines fits no twin, but it may still have a dry run there.
  for (const [path, target] of fitting.length > 0 ? fitting : ofSystem)
    await faultsOf(root, target, scenario).then(
      faults => plans.push({ file: scenario.file, target: path, faults }),
      error => process.stderr.write(`${scenario.id} has no dry run on ${path}: ${error.message}\n`),
    )
}

const runs = {}
for (const name of ['data-loss', 'recording']) {
  const run = join('runs', name)
  mkdirSync(run, { recursive: true })
  execFileSync('tar', ['-xzf', join(root, `scripts/pictures/${name}.tar.gz`), '-C', run])
  cpSync(run, name, { recursive: true })
  runs[run] = resultsOf(root, resolve(name))
  rmSync(name, { recursive: true })
}

const usages = usagesOf(await buildProgram())
writeFileSync('expected.json', JSON.stringify({ plans, runs, usages, listed: listedBy(root) }))
pack(folder, join(import.meta.dirname, 'fixtures.tar.gz'))
