// Replays every saved check in this folder. NAME.txt has what NAME.json must print, with NAME.yaml if there is one.
import { existsSync, globSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkCommand } from '../../app/cli/target/check.ts'
import { ran } from '../reports/verdict/commands.ts'

const folder = import.meta.dirname
const names = globSync('*.json', { cwd: folder }).map(file => file.replace(/\.json$/, ''))

test.for(names)('%s', { timeout: 120_000 }, async name => {
  const path = join(folder, name)
  const target = existsSync(`${path}.yaml`) ? [`${path}.yaml`] : []
  const { code, stdout } = await ran(checkCommand(), ...target, '--from', `${path}.json`)
  // Nodes are read in parallel. The list of scenarios at the end would change with every new one.
  const [read = ''] = stdout.replaceAll(`${folder}/`, '').split(/\n\n(?=\w+ of \d+ scenarios)/)
  const [results = '', ...advice] = read.split(/\n\n(?=\S)/)
  const lines = [
    results
      // A digest differs in each process.
      .replaceAll(/(?<=the digest )\w+/g, 'DIGEST')
      .split(/\n(?=\S)/)
      .toSorted()
      .join('\n'),
    ...advice,
    `exit code ${code}\n`,
  ]
  await expect(lines.join('\n\n')).toMatchFileSnapshot(`${path}.txt`)
})
