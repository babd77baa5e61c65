// `haywire verify`: checks that an acceptance report and its evidence are unchanged, and who signed them.
import { createPublicKey, type KeyObject } from 'node:crypto'
import { readFileSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { Command } from 'commander'
import { grouped } from '../../reports/acceptance/digest.ts'
import { sayProblem, verifyAcceptanceReport, type Verified } from '../../reports/acceptance/verify.ts'
import { oneLine } from '../../reports/redact.ts'
import { count } from '../../reports/say.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { runsDir } from '../project.ts'

interface Options {
  runs?: string
  digest?: string
  publicKey?: string
  json?: true
}

export function verifyCommand(): Command {
  return new Command('verify')
    .argument('<report>', "the report's folder, or a PDF or HTML file in it")
    .option('--runs <folder>', 'folder that contains its runs (default: in or next to the report, or runs/)')
    .option('--digest <digest>', 'expected digest, as printed on the signature page')
    .option('--public-key <file>', "the signer's public key, from: openssl pkey -in key.pem -pubout")
    .option('--json', 'print the result as JSON')
    .addHelpText(
      'after',
      '\nExit codes: 0 unchanged, 1 changed, 2 report not found, 4 report unchanged but its evidence is missing.',
    )
    .action(async (reportFolder: string, options: Options) => {
      const found = await verify(reportFolder, options)
      process.stdout.write(
        options.json ? `${JSON.stringify(found, null, 2)}\n` : `${describe(found, options).join('\n')}\n`,
      )
      if (found.problems.length > 0) throw new ExitError(exitCodes.failed, '')
      if (found.notLookedAt.length > 0) throw new ExitError(exitCodes.inconclusive, '')
    })
}

async function verify(reportFolder: string, { runs, digest, publicKey }: Options): Promise<Verified> {
  const stat = statSync(reportFolder, { throwIfNoEntry: false })
  if (stat === undefined) throw new ExitError(exitCodes.usage, `${reportFolder} does not exist`)
  const folder = stat.isDirectory() ? resolve(reportFolder) : dirname(resolve(reportFolder))
  const plainSeal = digest?.replaceAll(/[\s#]/g, '').toLowerCase()
  if (plainSeal !== undefined && !/^[0-9a-f]{64}$/.test(plainSeal))
    throw new ExitError(exitCodes.usage, '--digest must be 64 hexadecimal digits, as printed on the signature page')
  const key = publicKey === undefined ? undefined : keyIn(publicKey)
  try {
    return await verifyAcceptanceReport(
      folder,
      runs === undefined ? [folder, dirname(folder), runsDir()] : [resolve(runs)],
      {
        ...(key && { key }),
        ...(!stat.isDirectory() && { file: resolve(reportFolder) }),
        ...(plainSeal !== undefined && { seal: plainSeal }),
      },
    )
  } catch (cause) {
    const { code, message } = cause as NodeJS.ErrnoException
    if (code === 'ENOENT')
      throw new ExitError(exitCodes.usage, `${folder} has no book.json, which is needed to verify the report`, {
        cause,
      })
    if (cause instanceof SyntaxError) throw new ExitError(exitCodes.usage, message, { cause })
    throw cause
  }
}

function keyIn(path: string): KeyObject {
  try {
    return createPublicKey(readFileSync(path))
  } catch (cause) {
    throw new ExitError(exitCodes.usage, `${path} is not a PEM key: ${(cause as Error).message}`, { cause })
  }
}

const shownProblems = 40

function describe(found: Verified, { digest }: Options): string[] {
  const { document, problems, notLookedAt, laterRemarks, files, signedBy, keyKnown, notCovered } = found
  const more = problems.length - shownProblems
  return [
    problems.length > 0
      ? `CHANGED  ${oneLine(document)} was modified:`
      : notLookedAt.length > 0
        ? `UNCHANGED  ${oneLine(document)}; its evidence was not checked`
        : `UNCHANGED  ${oneLine(document)}, with ${files} evidence files`,
    ...problems.slice(0, shownProblems).map(problem => `  ${oneLine(sayProblem(problem))}`),
    ...(more > 0 ? [`  and ${more} more; use --json to see all`] : []),
    ...notLookedAt.map(run => `  run ${oneLine(run)} not found: give its parent folder with --runs`),
    ...laterRemarks.map(
      ({ path, remarks }) => `  ${oneLine(path)} has ${count(remarks, 'comment')} added after the report was written`,
    ),
    ...notCovered.map(what => `NOT COVERED  ${oneLine(what)}`),
    `verdict  ${oneLine(found.decision)}, according to book.json`,
    `digest   ${grouped(found.seal)}`,
    `signed   ${signedBy === null ? 'no' : `by the key ${signedBy}`}`,
    ...(keyKnown || digest !== undefined
      ? []
      : [
          signedBy === null
            ? 'Anyone can regenerate an unsigned report and its digest. ' +
              'Compare the digest with the signature page, or pass it with --digest.'
            : 'This key comes from the report itself. ' +
              "Compare it with the signer's key, or pass that with --public-key.",
        ]),
  ]
}
