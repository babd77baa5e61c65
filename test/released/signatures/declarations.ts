// Writes the type declarations that a checkout's package would publish. To store those of a release:
// node test/released/signatures/declarations.ts CHECKOUT test/released/COMMIT/declarations.tar.gz
import { execFileSync } from 'node:child_process'
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pack } from '../archive.ts'

const tsc = resolve(import.meta.dirname, '../../../node_modules/.bin/tsc')

export async function writeDeclarations(checkout: string, folder: string): Promise<void> {
  const only = ['--emitDeclarationOnly', '--removeComments']
  execFileSync(tsc, ['--project', join(checkout, 'tsconfig.package.json'), ...only, '--outDir', folder], {
    stdio: 'inherit',
  })
  const { writeForwarding } = await import(join(checkout, 'scripts/write-forwarding.ts'))
  await writeForwarding(folder)
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module' }))
}

if (import.meta.main) {
  const [checkout, archive] = process.argv.slice(2).map(path => resolve(path))
  const folder = mkdtempSync(join(tmpdir(), 'haywire-declarations-'))
  await writeDeclarations(checkout, folder)
  for (const path of globSync(['forwarding/**/*.js', 'scenarios'], { cwd: folder }))
    rmSync(join(folder, path), { recursive: true })
  pack(folder, archive)
}
