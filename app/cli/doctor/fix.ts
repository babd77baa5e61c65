// Fixes missing prerequisites, and names every package on the screen before installing it.
import { existsSync, rmSync, writeFileSync } from 'node:fs'
import { $, type ProcessOutput } from 'zx/core'
import { saying } from '../../../harness/engine/progress.ts'
import { findProgram, searchPath } from '../../../harness/host/programs.ts'
import { healRuns } from '../heal.ts'
import { examine, type Examined, type Fix, type Prerequisite } from './need.ts'
import { packagesFor, thisHost } from './packages.ts'

type Say = (line: string) => void

const run = $({
  // The output of apt-get is parsed below, so it must be English.
  env: { ...process.env, PATH: searchPath(), LC_ALL: 'C' },
  // sudo may ask for a password.
  stdio: ['inherit', 'pipe', 'pipe'],
  nothrow: true,
  quiet: true,
})
const sudo = process.getuid?.() === 0 ? [] : ['sudo']
const apt = [...sudo, 'env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get']

/** Examines a prerequisite, and again after fixing it if it is missing. A fix that fails is reported, not thrown. */
export async function examineAndFix(need: Prerequisite, say: Say): Promise<Examined> {
  const examined = await examine(need)
  if (examined.finding.state !== 'missing') return examined
  try {
    if (await apply(examined.finding.fix, say)) return await examine(need)
  } catch (error) {
    say(`the fix for ${need.name} failed: ${(error as Error).message}`)
  }
  return examined
}

/** Applies the fix. Returns false if it needs a person, and throws if it fails. */
export async function apply(fix: Fix, say: Say): Promise<boolean> {
  if ('packages' in fix) {
    const host = thisHost()
    const install = host.family === 'redHat' ? installWithDnf : host.apt && installWithApt
    if (!install || (!host.root && !findProgram('sudo'))) return false
    const { names, advice } = packagesFor(fix.packages, host)
    if (names.length > 0) await install(names, say)
    return advice.length === 0
  }
  if ('verb' in fix) {
    await healRuns(undefined, say)
    return true
  }
  return false
}

async function installWithDnf(packages: string[], say: Say): Promise<void> {
  say(`installing on this system, with their dependencies: ${packages.join(' ')}`)
  const install = [...sudo, 'dnf', 'install', '--assumeyes', '--setopt=install_weak_deps=False', ...packages]
  const done = await saying('installing packages', say, () => run`${install}`)
  if (!done.ok) throw new Error(`dnf install ${packages.join(' ')} failed:\n${endOf(done)}`)
}

async function installWithApt(packages: string[], say: Say): Promise<void> {
  const install = ['install', '--yes', '--no-install-recommends', ...packages]
  const plan = (): Promise<ProcessOutput> => run`${apt} --simulate ${install}`
  let planned = await plan()
  let fresh = false
  const update = async (): Promise<void> => {
    fresh = true
    say('apt-get update: the package lists are missing or out of date')
    const updated = await saying('updating the package lists', say, () => run`${apt} update`)
    if (!updated.ok) throw new Error(`apt-get update failed:\n${endOf(updated)}`)
    planned = await plan()
  }
  if (!planned.ok) await update()
  if (!planned.ok) throw new Error(`apt-get cannot install ${packages.join(' ')}:\n${endOf(planned)}`)
  say(`installing on this system: ${packages.join(' ')}`)
  const others = installedBy(planned.stdout).filter(name => !packages.includes(name))
  if (others.length > 0) say(wrap(`  and their dependencies: ${others.join(' ')}`))
  let done = await quietly(say, () => run`${apt} ${install}`)
  if (!done.ok && !fresh && /^(E: Failed to fetch|Err:)/m.test(done.stdall)) {
    // The mirror has newer packages than the local lists.
    await update()
    done = await quietly(say, () => run`${apt} ${install}`)
  }
  if (!done.ok) throw new Error(`apt-get install ${packages.join(' ')} failed:\n${endOf(done)}`)
}

/** The packages that a simulated installation names. */
export function installedBy(simulated: string): string[] {
  return [...simulated.matchAll(/^Inst (\S+)/gm)].map(([, name]) => name ?? '')
}

/**
 * Keeps systemd from starting newly installed daemons, which could change the firewall and sysctls. See invoke-rc.d(8).
 */
async function quietly<T>(say: Say, work: () => Promise<T>): Promise<T> {
  const policy = '/usr/sbin/policy-rc.d'
  const ours = process.getuid?.() === 0 && existsSync('/run/systemd/system') && !existsSync(policy)
  if (ours) writeFileSync(policy, '#!/bin/sh\nexit 101\n', { mode: 0o755 })
  try {
    return await saying('installing packages', say, work)
  } finally {
    if (ours) rmSync(policy, { force: true })
  }
}

function endOf({ stdall }: ProcessOutput): string {
  return stdall.trim().split('\n').slice(-12).join('\n')
}

const width = 120

function wrap(text: string): string {
  const lines = ['']
  for (const word of text.split(' ')) {
    if ((lines.at(-1) ?? '').length + word.length >= width) lines.push('   ')
    lines.push(`${lines.pop() ?? ''} ${word}`)
  }
  return lines.map((line, index) => (index === 0 ? line.slice(1) : line)).join('\n')
}
