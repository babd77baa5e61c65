// Writes COMMIT/fixtures.tar.gz with the code of that release: node test/released/record.ts CHECKOUT COMMIT
import { cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pack, unpack } from './archive.ts'
import { casesOf, haywire, listedBy, resultsOf, usagesOf } from './observe.ts'

const root = resolve(process.argv[2])
const { buildProgram } = await import(join(root, 'app/cli/program.ts'))
const [folder, scratch] = ['record', 'scratch'].map(name => mkdtempSync(join(tmpdir(), `haywire-${name}-`)))

function edit(path: string, change: (text: string) => string, to = path): void {
  writeFileSync(to, change(readFileSync(path, 'utf8')))
}

cpSync(join(import.meta.dirname, 'crashed'), scratch, { recursive: true })
process.chdir(scratch)
process.env.XDG_STATE_HOME = join(scratch, 'state')
haywire(root, 'run', 'plan.yaml', '--target=target.yaml', '--yes=files', '--out=run')
process.chdir(folder)
mkdirSync('crashed')
// No process can have that id, so healing ends none.
const portable = (text: string): string => text.replaceAll(scratch, 'FOLDER').replaceAll(/"pid":\d+/g, '"pid":9999999')
for (const file of ['context.json', 'journal.jsonl']) edit(join(scratch, file), portable, join('crashed', file))

for (const path of globSync(['clusters/*/{target.yaml,Dockerfile,*.ts,*.mjs}', 'presets', 'examples/plans'], {
  cwd: root,
}))
  cpSync(join(root, path), path, { recursive: true })
// The clusters extend the copies, as if the presets were a user's own.
for (const path of globSync('clusters/*/target.yaml'))
  edit(path, text => text.replace(/(?<=^extends: ).*/m, names => names.replaceAll(/\w+/g, '../../presets/$&.yaml')))

const plans = []
for (const [name, target] of [
  ['pacemaker', 'clusters/pacemaker'],
  ['ssm-failover', 'examples/plans/ssm-appliance'],
  ['zstack-node-failures', 'examples/plans/zstack-cluster'],
]) {
  const file = `examples/plans/${name}.yaml`
  plans.push({ file, target, cases: await casesOf(root, file, resolve(target)) })
}

unpack(join(root, 'scripts/pictures/plan.tar.gz'), 'run')
for (const path of globSync('run/*.json*')) edit(path, text => text.replaceAll(/\/tmp\/[\w/-]+\.yaml/g, 'plan.yaml'))
cpSync('run', join(scratch, 'judged'), { recursive: true })
const results = resultsOf(root, join(scratch, 'judged'))

const usages = usagesOf(await buildProgram())
writeFileSync('expected.json', JSON.stringify({ plans, results, usages, listed: listedBy(root) }))
rmSync(scratch, { recursive: true })
pack(folder, join(import.meta.dirname, process.argv[3], 'fixtures.tar.gz'))
