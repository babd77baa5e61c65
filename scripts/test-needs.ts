// Installs what the test stages need of this machine, if it can, and tells why the rest is missing.
import { $ } from 'zx/core'
import { apply } from '../app/cli/doctor/fix.ts'
import { composeCommand } from '../harness/engine/attached/compose.ts'
import { textOf } from '../harness/text/error-text.ts'
import { whyNoBrowser, whyNoContainers } from './container-engine.ts'
import { quiet, say } from './stages.ts'
import { missingPackages, whyNoTestPrograms } from './test-programs.ts'

/** In this order, so that the image builds can start first. */
const providers = {
  containers: whyNoContainers,
  browser: whyNoBrowser,
  programs: providePrograms,
  compose: provideCompose,
  root: whyNoRoot,
}

export type Need = keyof typeof providers

const attempt = $({ nothrow: true, quiet: true })

/**
 * Starts to provide these needs, one at a time because apt has one lock. The returned function resolves with the reason
 * if one of them cannot be met.
 */
export function provide(needs: Need[]): (need: Need) => Promise<string | undefined> {
  const reasons = new Map<string, Promise<string | undefined>>()
  let last: Promise<string | undefined> = Promise.resolve(undefined)
  for (const [need, provider] of Object.entries(providers))
    if (needs.includes(need as Need)) reasons.set(need, (last = last.then(() => provider())))
  // Whoever asks for the need gets the error.
  last.catch(() => undefined)
  return async need => reasons.get(need)
}

async function provideCompose(): Promise<string | undefined> {
  const whyNot = (): Promise<string | undefined> =>
    composeCommand().then(
      () => undefined,
      () => 'Docker Compose is not installed',
    )
  if (!(await whyNot())) return undefined
  // Docker's own repository has the plugin. Ubuntu's package would replace an engine from there.
  const plugin = 'docker-compose-plugin'
  await install([(await attempt`apt-cache pkgnames ${plugin}`).lines().includes(plugin) ? plugin : 'docker-compose'])
  return whyNot()
}

async function providePrograms(): Promise<string | undefined> {
  await install(missingPackages())
  // If Python 2.7 is unavailable, the tests that need it are skipped with a reason.
  await quiet('Python 2.7')`node scripts/old-python.ts`
  return whyNoTestPrograms()
}

/** Root in an unprivileged container cannot create namespaces either. */
export async function whyNoRoot(): Promise<string | undefined> {
  return (await attempt`unshare --net --mount true`).ok ? undefined : 'namespaces and disks need root'
}

export async function install(packages: string[]): Promise<void> {
  if (packages.length > 0) await apply({ packages }, say).catch((error: unknown) => say(textOf(error)))
}
