// The plans in examples/plans can be planned on the target that their opening comment names.
import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { runCommand } from '../../../../app/cli/run.ts'
import { ran } from '../../../reports/verdict/commands.ts'

test.for(globSync('examples/plans/*.yaml'))('every case of %s is planned, and none is skipped', async file => {
  const text = readFileSync(file, 'utf8')
  const words = /^#.* npx haywire run (.+)/m.exec(text)?.[1]?.split(' ') ?? []
  expect(words).toEqual([file, '--target', expect.any(String)])

  const { code, stdout, stderr } = await ran(runCommand(), ...words, '--plan')
  expect(code, stderr).toBe(0)
  expect(stdout.match(/^(?:skipped| +warning):.*/gm)).toBeNull()
  for (const { id, notApplicable } of parse(text).cases)
    expect(stdout).toContain(notApplicable ? `not run: case ${id}, ` : `${id}: `)
})
