// Haywire's prerequisites, in the order in which they are checked and fixed.
import { existsSync } from 'node:fs'
import { statfs } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { $ } from 'zx/core'
import { findBrowser, KeptBrowser } from '../../../harness/access/browser/browser.ts'
import { composeCommand } from '../../../harness/engine/attached/compose.ts'
import { baseSource, loadBaseAdvice } from '../../../harness/engine/base.ts'
import { mmdebstrapObstacle } from '../../../harness/engine/mmdebstrap.ts'
import { findEngine, openOwnEngine, requireWorking } from '../../../harness/engine/open.ts'
import { privateDir } from '../../../harness/engine/private.ts'
import { freeSubnets, hostSubnets } from '../../../harness/engine/subnets.ts'
import { EngineUnfit } from '../../../harness/engine/unfit.ts'
import { isAlive } from '../../../harness/host/process-identity.ts'
import { findProgram } from '../../../harness/host/programs.ts'
import { registeredRuns } from '../../../harness/host/run-registry.ts'
import { messageOf } from '../../../harness/text/error-text.ts'
import { abandonedLabs } from '../../targets/twins.ts'
import { kernelNeeds } from './kernel.ts'
import type { Fix, PrerequisiteStatus, Prerequisite } from './need.ts'
import { archiveRoot } from '../../../harness/host/installation.ts'

/** Node images of three systems (2 GB), the base image (0.2 GB), cached nodes, older builds and a run's evidence. */
const diskGiB = 6

/** The fix of a finding that already says what to do. */
export const inMessage: Fix = { advice: 'see the message above' }

export const engineNeeds: Prerequisite[] = [
  { name: 'container engine', check: engine },
  { name: 'base image', check: base },
]

export const browserNeed: Prerequisite = {
  name: 'Chromium',
  without: "Haywire cannot read a product's web pages or write a PDF",
  check: chromium,
}

export const composeNeed: Prerequisite = {
  name: 'Compose',
  without: 'Haywire cannot start a compose project, and can test only one that is already running',
  check: () =>
    composeCommand().then(
      command => ({ state: 'found', what: command.join(' ') }),
      () => ({ state: 'missing', what: 'not installed', fix: { packages: ['docker-compose'] } }),
    ),
}

export const nodeNeed: Prerequisite = { name: 'Node 26', check: node }

export const needs: Prerequisite[] = [
  nodeNeed,
  ...engineNeeds,
  { name: 'openssl', check: async () => program('openssl', ['version'], ['openssl']) },
  browserNeed,
  { name: 'Chinese font', without: 'screenshots of Chinese pages show boxes instead of text', check: chineseFont },
  {
    name: 'Java',
    without: 'the Allure HTML report is not generated; all other reports are',
    check: async () => program('java', ['-version'], ['default-jre-headless']),
  },
  {
    name: 'ipmitool',
    without: 'power control through a BMC works only with Redfish, not with IPMI',
    check: async () => program('ipmitool', ['-V'], ['ipmitool']),
  },
  {
    name: 'ssh',
    without:
      '`ssh: HOST` and jump hosts do not work, ' +
      'and no test data is written to container clusters that a folder describes, such as Redis and Patroni',
    check: async () => program('ssh', ['-V'], ['openssh-client']),
  },
  {
    name: 'virsh',
    without: 'the power driver `libvirt` and labs of virtual machines do not work',
    check: async () => program('virsh', ['--version'], ['libvirt-clients']),
  },
  ...kernelNeeds,
  { name: 'disk', check: disk },
  { name: 'free subnets', check: subnets },
  {
    name: 'a clean start',
    without: 'faults of earlier runs may still be active, and their twins use memory and CPU',
    check: leftovers,
  },
]

async function node(): Promise<PrerequisiteStatus> {
  return { state: 'found', what: `${process.version} (${process.execPath})` }
}

async function engine(): Promise<PrerequisiteStatus> {
  try {
    const running = await findEngine()
    if (!running && process.getuid?.() === 0 && !findProgram('dockerd'))
      return { state: 'missing', what: 'none is running or installed', fix: { packages: ['docker.io', 'iptables'] } }
    const found = running ?? (await openOwnEngine(line => void process.stderr.write(`${line}\n`)))
    await requireWorking(found)
    return { state: 'found', what: `running at ${found.socket}; a trial container started and answered` }
  } catch (error) {
    if (!(error instanceof EngineUnfit)) throw error
    return { state: 'missing', what: error.message, fix: inMessage }
  }
}

async function base(): Promise<PrerequisiteStatus> {
  const running = await engineOrNone()
  if (!running) return { state: 'unknown', what: 'cannot be checked without a container engine' }
  const source = await baseSource(running)
  if (source === 'there') return { state: 'found', what: 'available locally' }
  if (source === 'registry') return { state: 'found', what: 'available from a registry' }
  const obstacle = mmdebstrapObstacle()
  if (!obstacle) return { state: 'found', what: 'mmdebstrap builds it when needed' }
  if (source === 'pull')
    return {
      state: 'unknown',
      what: 'not available locally; with this engine, only a pull shows whether a registry has it',
    }
  return {
    state: 'missing',
    what: `not available locally or from a registry, and mmdebstrap, which could build it, ${obstacle.reason}`,
    fix:
      obstacle.packages.length > 0 && findProgram('apt-get')
        ? { packages: obstacle.packages }
        : { advice: loadBaseAdvice },
  }
}

async function engineOrNone(): ReturnType<typeof findEngine> {
  return findEngine().catch(() => undefined)
}

async function chromium(): Promise<PrerequisiteStatus> {
  const path = findBrowser()
  // Without a font, text is drawn as boxes. The Chromium package only suggests the fonts.
  const install = { packages: ['chromium-headless-shell', 'fonts-dejavu-core', ...chineseFonts] }
  if (!path) return { state: 'missing', what: 'neither Chromium nor Chrome is installed', fix: install }
  // Ubuntu's chromium-browser may be only a script that asks for a snap.
  const browser = new KeptBrowser()
  try {
    await browser.launched()
    return { state: 'found', what: path }
  } catch (error) {
    return {
      state: 'missing',
      what: `${path} does not start: ${messageOf(error).split('\n')[0]}`,
      fix: process.env.CHROMIUM ? { advice: 'correct or unset the variable CHROMIUM' } : install,
    }
  } finally {
    await browser.close()
  }
}

const chineseFonts = ['fonts-wqy-microhei']

async function chineseFont(): Promise<PrerequisiteStatus> {
  const archive = archiveRoot()
  // Only the archive's own program sees the fonts that its browser has.
  const lister = archive ? join(archive, 'runtime/bin/fc-list') : findProgram('fc-list')
  if (!lister) return { state: 'unknown', what: 'cannot be checked without fontconfig' }
  const { stdout } = await $({ nothrow: true, quiet: true })`${lister} :lang=zh family`
  const [first = ''] = stdout.split('\n')
  return first === ''
    ? { state: 'missing', what: 'none is installed', fix: { packages: chineseFonts } }
    : { state: 'found', what: first }
}

async function program(name: string, version: string[], packages: string[]): Promise<PrerequisiteStatus> {
  const path = findProgram(name)
  if (!path) return { state: 'missing', what: 'not installed', fix: { packages } }
  const said = await $({ nothrow: true, quiet: true })`${path} ${version}`
  const [first] = said.stdall.split('\n')
  return said.ok
    ? { state: 'found', what: `${first} (${path})` }
    : { state: 'missing', what: `${path} does not run: ${first}`, fix: { packages } }
}

async function disk(): Promise<PrerequisiteStatus> {
  const where = (await (await engineOrNone())?.imageFolder()) ?? privateDir()
  const { bavail, bsize } = await statfs(nearest(where))
  const freeGiB = (bavail * bsize) / 2 ** 30
  const what = `${freeGiB.toFixed(1)} GiB free for container images (${where})`
  return freeGiB >= diskGiB
    ? { state: 'found', what }
    : {
        state: 'missing',
        what: `${what}; ${diskGiB} GiB required`,
        fix: { advice: 'free some space, or set XDG_STATE_HOME to a folder on a larger disk' },
      }
}

/** Returns the path itself, or its nearest parent that exists and is visible. */
function nearest(path: string): string {
  return existsSync(path) ? path : nearest(dirname(path))
}

async function subnets(): Promise<PrerequisiteStatus> {
  const taken = [...hostSubnets(), ...((await (await engineOrNone())?.subnets()) ?? [])]
  try {
    return { state: 'found', what: `${freeSubnets(2, taken).join(' and ')} overlap none of the ${taken.length} in use` }
  } catch (error) {
    return {
      state: 'missing',
      what: (error as Error).message,
      fix: { advice: 'remove unused container networks or routes' },
    }
  }
}

async function leftovers(): Promise<PrerequisiteStatus> {
  const runs = registeredRuns()
    .filter(({ harness, guardian }) => !isAlive(harness) && !(guardian && isAlive(guardian)))
    .map(({ run }) => run)
  const labs = await abandonedLabs()
  if (runs.length + labs.length === 0) return { state: 'found', what: 'no leftovers from earlier runs' }
  return {
    state: 'missing',
    what: [...runs.map(run => `${run} was not healed`), ...labs.map(lab => `the run of the twin ${lab} is gone`)].join(
      '; ',
    ),
    fix: { verb: ['heal'] },
  }
}
