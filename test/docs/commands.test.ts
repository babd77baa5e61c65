// Every `haywire` command line in the manual uses commands and flags that exist, and every `npm run` names a script.
import { readFileSync } from 'node:fs'
import type { Command } from 'commander'
import { parse } from 'shell-quote'
import { expect, test } from 'vitest'
import { withCurrentCommand } from '../../app/cli/old-names.ts'
import { buildProgram } from '../../app/cli/program.ts'
import { blocksOf, parsePage, writtenPages, type Page } from './pages.ts'

const program = await buildProgram()
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { scripts: Record<string, string> }

/** Such as COMMAND or …, where a page leaves the word to the reader. */
const placeholder = /^[A-Z…]/

test.each(writtenPages)('the command lines of $path exist', page => {
  expect(mistakesIn(page)).toEqual([])
})

test('a wrong command, subcommand, flag or script is found, in a block and in a sentence', () => {
  const text = [
    '`haywire rnu`, `haywire COMMAND --help`, `haywire target chek` and `npm run dmeo`.',
    '```sh',
    'npx haywire run ssm --repeat=2 --plan   # haywire is not a command here',
    'cd lab && A=1 npx haywire run ssm \\',
    '  --plna | sort --stable',
    '```',
    '```console',
    '$ npx haywire lab up --repeat 2',
    '$ npx haywire container --evn A run --plan --env B',
    'haywire prints this',
    '```',
  ].join('\n')
  expect(mistakesIn(parsePage('docs/new.md', text))).toEqual([
    'haywire rnu: there is no command rnu',
    'haywire target chek: there is no command chek',
    'npm run dmeo: package.json has no such script',
    'haywire run ssm --plna: there is no flag --plna',
    'haywire lab up --repeat 2: there is no flag --repeat',
    'haywire container --evn A run --plan --env B: there is no flag --evn',
    'haywire container --evn A run --plan --env B: there is no flag --env',
  ])
})

function mistakesIn(page: Page): string[] {
  return commandLinesOf(page)
    .flatMap(commandsIn)
    .flatMap(words => {
      const [name, ...args] = words
      if (name === 'npm' && args[0] === 'run') {
        const script = args.slice(1).find(word => !word.startsWith('-')) ?? '…'
        return script in scripts || placeholder.test(script) ? [] : `npm run ${script}: package.json has no such script`
      }
      if (name !== 'haywire' && name !== 'node_modules/.bin/haywire') return []
      return mistakesInArguments(program, withCurrentCommand(args)).map(mistake => `${words.join(' ')}: ${mistake}`)
    })
}

/** Inline code, every line of a shell block, and the lines of other blocks that begin with a prompt. */
function commandLinesOf(page: Page): string[] {
  const inline = page.tokens.flatMap(token => (token.type === 'codespan' ? [token.text] : []))
  const inBlocks = blocksOf(page, ['sh', 'bash', 'shell', 'console', 'text']).flatMap(({ language, text }) =>
    text
      .replaceAll('\\\n', ' ')
      .split('\n')
      .filter(line => line.startsWith('$ ') || !['console', 'text'].includes(language)),
  )
  return [...inline, ...inBlocks].filter(line => /\b(?:haywire|npm run) /.test(line))
}

/** The words of each command in a line, without a prompt, variables, `sudo`, `exec` or `npx` in front. */
function commandsIn(line: string): string[][] {
  const commands: string[][] = [[]]
  for (const entry of parse(line, name => `$${name}`)) {
    const words = commands.at(-1) ?? []
    if (typeof entry !== 'string') {
      if ('pattern' in entry) words.push(entry.pattern)
      else commands.push([])
    } else if (words.length > 0 || !/^(?:\$$|\w+=|sudo$|exec$|npx$)/.test(entry)) words.push(entry)
  }
  return commands
}

function mistakesInArguments(command: Command, args: string[]): string[] {
  const [first = '', ...rest] = args
  const called = (name?: string): Command | undefined => command.commands.find(one => one.name() === name)
  const subcommand = called(first)
  if (subcommand) return mistakesInArguments(subcommand, rest)
  // `container` is followed by its own options, and then by another command.
  const inner = args.findIndex(word => program.commands.some(one => one.name() === word))
  if (command.name() === 'container' && inner >= 0)
    return [...mistakesInArguments(command, args.slice(0, inner)), ...mistakesInArguments(program, args.slice(inner))]
  // Commander has no public way to ask for the default subcommand.
  const byDefault = called((command as { _defaultCommandName?: string })._defaultCommandName)
  if (byDefault) return mistakesInArguments(byDefault, args)
  if (command.commands.length > 0 && command.registeredArguments.length === 0) {
    if (first === 'help') return mistakesInArguments(command, rest)
    if (placeholder.test(first)) return []
    if (first !== '' && !first.startsWith('-')) return [`there is no command ${first}`]
  }
  const known = ['--help', '-h', ...command.options.flatMap(({ long, short }) => [long, short])]
  return args
    .flatMap(word => /^\[?(--?[a-zA-Z][\w-]*)/.exec(word)?.[1] ?? [])
    .filter(flag => !known.includes(flag))
    .map(flag => `there is no flag ${flag}`)
}
