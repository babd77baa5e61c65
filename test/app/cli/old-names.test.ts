// The old names of commands, flags and npm scripts do what the current ones do, and `--help` does not show them.
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import type { Command } from 'commander'
import { expect, test } from 'vitest'
import { commandAliases, flagAliases } from '../../../app/aliases.ts'
import { withCurrentCommand } from '../../../app/cli/old-names.ts'
import { buildProgram } from '../../../app/cli/program.ts'

const descendants = (command: Command): Command[] => [command, ...command.commands.flatMap(descendants)]
const pathOf = (command: Command): string[] => (command.parent ? [...pathOf(command.parent), command.name()] : [])

/** Parses a command line as `haywire` does, and returns what the command's action would get. */
async function parsed(line: string): Promise<{ command: string; args: unknown[]; options: object } | undefined> {
  const args = withCurrentCommand(line.split(' '))
  const program = await buildProgram(args)
  let result: Awaited<ReturnType<typeof parsed>>
  for (const command of descendants(program).slice(1))
    command.action(() => {
      result = { command: pathOf(command).join(' '), args: command.processedArgs, options: command.opts() }
    })
  await program.parseAsync(args, { from: 'user' })
  return result
}

const oldLines: [line: string, command: string, options: object][] = [
  ['detect --lanes 3 --retake 2', 'test-checks', { workers: 3, rerun: 2 }],
  ['explored a b --earlier c --json', 'explore report', { earlier: ['c'], json: true }],
  ['book latest --paper letter', 'acceptance-report', { paper: 'letter' }],
  ['show --board-address 8080', 'dashboard', { dashboardAddress: '8080' }],
  ['fleet book lab-a --for 2h', 'fleet reserve', { for: 120 }],
  ['fleet add ssm --retake 2 --demonstration B', 'fleet add run', { rerun: 2, variant: 'B' }],
  ['run --board --board-address=8080', 'run', { dashboard: true, dashboardAddress: '8080' }],
  ['run --demonstration B --lanes auto --retake=4', 'run', { variant: 'B', workers: 'auto', rerun: 4 }],
  ['run --rerun 1 --retake 2', 'run', { rerun: 2 }],
  ['lab up ssm-twin --demonstration B', 'lab up', { variant: 'B' }],
  ['report --over nights', 'report', { summary: true }],
  ['verify folder --seal abc', 'verify', { digest: 'abc' }],
]

test.each(oldLines)('haywire %s', async (line, command, options) => {
  expect(await parsed(line)).toMatchObject({ command, options })
})

test('the lines above use every old name', () => {
  const lines = oldLines.map(([line]) => ` ${line.replaceAll('=', ' ')} `).join('')
  expect(Object.keys({ ...commandAliases, ...flagAliases }).filter(old => !lines.includes(` ${old} `))).toEqual([])
})

test('an old name that is a value stays as it is', async () => {
  expect(await parsed('run show --build --board')).toMatchObject({ args: [['show']], options: { build: '--board' } })
})

test('`explore` takes options on both sides of its target', async () => {
  expect(await parsed('explore --seed 3 ssm --json')).toMatchObject({
    command: 'explore',
    args: ['ssm'],
    options: { seed: 3, json: true },
  })
})

test.each([
  ['help detect', 'test-checks'],
  ['fleet help book', 'fleet reserve'],
])('haywire %s shows the help of %s', (line, command) => {
  const { status, stdout } = spawnSync(process.execPath, ['app/cli/main.ts', ...line.split(' ')], { encoding: 'utf8' })
  expect({ status, stdout }).toEqual({ status: 0, stdout: expect.stringContaining(`Usage: haywire ${command} `) })
})

test('no help shows an old name', async () => {
  const commands = descendants(await buildProgram())
  const words = commands.flatMap(command => command.helpInformation().split(/[^\w-]+/))
  expect(words.filter(word => Object.hasOwn(flagAliases, word))).toEqual([])
  expect(commands.map(command => pathOf(command).join(' ')).filter(name => name in commandAliases)).toEqual([])
})

test.each([
  ['ordeal', 'crash-test'],
  ['stand-ins', 'simulators'],
])('npm run %s is npm run %s', (old, current) => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }
  expect([scripts[old], scripts[current]]).toEqual(Array(2).fill(`node bootstrap/main.mjs ${current}`))
  expect(existsSync(`scripts/${current}.ts`)).toBe(true)
})
