// `npm run archive`: packs Haywire with all that it needs at a site without internet. `-- FOLDER` says where to put it.
import { resolve } from 'node:path'
import { Command } from 'commander'
import { exitCodes } from '../harness/exit-codes.ts'
import { messageOf } from '../harness/text/error-text.ts'
import { buildArchive } from './archive/build.ts'
import { leftOut } from './archive/contents.ts'
import { interrupted, say, script } from './stages.ts'

const [folder = '.'] = new Command('npm run archive --')
  .description('Builds an archive that runs Haywire without internet, npm or root.')
  .argument('[folder]', 'where to write it and its checksum (default: the current folder)')
  .parse().args

await script(async () => {
  try {
    const archive = await buildArchive(resolve(process.env.INIT_CWD ?? '.', folder))
    return { code: 0, next: `${leftOut}\n\nTake both files to the site:\n  ${archive}\n  ${archive}.sha256` }
  } catch (error) {
    interrupted.throwIfAborted()
    say(`\nNo archive was built: ${messageOf(error)}`)
    return { code: exitCodes.unfit }
  }
})
