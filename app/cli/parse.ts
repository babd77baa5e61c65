// `haywire parse`: converts a product's recorded CLI output to JSON.
import { Command } from 'commander'
import { parsers as expressway } from '../../harness/systems/expressway/parse/index.ts'
import { decodingsOf } from '../../harness/text/saved-text.ts'
import { parsers as ssm } from '../../harness/systems/ssm/parse/index.ts'
import { NotUnderstood } from '../../harness/systems/transcripts/transcript.ts'
import { parsers as zstack } from '../../harness/systems/zstack/parse/index.ts'
import { ExitError, exitCodes } from '../exit.ts'

type Parse = (transcript: string) => unknown

const parsers: Record<string, Record<string, Parse>> = { ssm, zstack, expressway }

/** Parsing a log needs about 17 times its size in memory. */
const limitMb = 32

export function parseCommand(): Command {
  return new Command('parse')
    .argument('<system>', `the product: ${Object.keys(parsers).join(', ')}`)
    .argument('<command>', 'the command that produced the output')
    .option('--encoding <name>', 'input encoding, if not UTF-8 or UTF-16: gb18030, windows-1252, …')
    .option('--json', 'has no effect: the output is always JSON')
    .addHelpText(
      'after',
      `\nSupported commands:\n${known()}\n\nThe input can be up to ${limitMb} MB.\nExit codes: ` +
        '0 parsed, 1 not understood (the line and the reason go to stderr), 2 unknown system or command.',
    )
    .action(async (system: string, command: string, { encoding }: { encoding?: string }) => {
      const parse = parserOf(system, command)
      try {
        const readings = readingsIn(await standardInput(), encoding)
        process.stdout.write(`${JSON.stringify(understood(parse, readings), null, 2)}\n`)
      } catch (error) {
        if (!(error instanceof NotUnderstood)) throw error
        // No prefix: users' scripts look for a line that starts with `not understood: line`.
        process.stderr.write(`${error.message}\n`)
        throw new ExitError(exitCodes.failed, '', { cause: error })
      }
    })
}

/** Ignores letter case, and accepts pasted Unicode dashes. */
export function parserOf(system: string, command: string): Parse {
  const commands = named(parsers, system)
  if (!commands)
    throw new ExitError(exitCodes.usage, `unknown system ${JSON.stringify(system)}; supported commands:\n${known()}`)
  const parse = named(commands, command)
  if (!parse)
    throw new ExitError(
      exitCodes.usage,
      `unknown command ${JSON.stringify(command)} of ${system}; supported commands:\n${known()}`,
    )
  return parse
}

function named<T>(record: Record<string, T>, typed: string): T | undefined {
  const name = typed.toLowerCase().replace(/[\u2010-\u2015]/g, '-')
  return Object.entries(record).find(([known]) => known.toLowerCase() === name)?.[1]
}

async function standardInput(): Promise<Buffer> {
  if (process.stdin.isTTY) process.stderr.write('Paste the output, then press Ctrl-D on an empty line.\n')
  const chunks: Buffer[] = []
  let size = 0
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    chunks.push(chunk)
    size += chunk.length
    if (size > limitMb * 1024 * 1024)
      throw new NotUnderstood(
        lineAtEndOf(chunks),
        `the input is larger than ${limitMb} MB: pass only the relevant part`,
      )
  }
  return Buffer.concat(chunks)
}

function lineAtEndOf(chunks: Buffer[]): number {
  let line = 1
  for (const chunk of chunks) for (let index = 0; index < chunk.length; index += 1) if (chunk[index] === 0x0a) line += 1
  return line
}

function readingsIn(bytes: Buffer, encoding: string | undefined): string[] {
  try {
    return decodingsOf(bytes, encoding)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    throw new ExitError(
      exitCodes.usage,
      `unknown encoding ${JSON.stringify(encoding)}: use a name that browsers accept, such as gb18030`,
    )
  }
}

/** Accepts a guessed encoding only if the result is pure ASCII, because a wrong guess would garble names. */
function understood(parse: Parse, [likeliest = '', ...guesses]: string[]): unknown {
  try {
    return parse(likeliest)
  } catch (error) {
    if (!(error instanceof NotUnderstood)) throw error
    const results = guesses.map(guess => attempt(parse, guess)).filter(result => result !== undefined)
    if (results.length === 0) throw error
    // oxlint-disable-next-line no-control-regex -- it matches any non-ASCII character
    const sure = results.find(result => !/[^\u0000-\u007f]/.test(JSON.stringify(result)))
    if (sure !== undefined) return sure
    throw new NotUnderstood(
      error.line,
      'the file is not in UTF-8: name its encoding with --encoding (gb18030, windows-1252)',
    )
  }
}

function attempt(parse: Parse, text: string): unknown {
  try {
    return parse(text)
  } catch (error) {
    if (error instanceof NotUnderstood) return undefined
    throw error
  }
}

function known(): string {
  return Object.entries(parsers)
    .flatMap(([system, commands]) => Object.keys(commands).map(command => `  ${system} ${command}`))
    .join('\n')
}
