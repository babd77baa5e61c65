// The prerequisites of a Haywire that runs from its offline archive, where nothing can be installed.
import { $ } from 'zx/core'
import { findProgram } from '../../../harness/host/programs.ts'
import type { Prerequisite, PrerequisiteStatus } from './need.ts'

const attempt = $({ nothrow: true, quiet: true })

/** Adds the archive's own prerequisites, and replaces each installation by advice. */
export function inArchive(root: string, needs: Prerequisite[]): Prerequisite[] {
  return [
    { name: 'offline archive', check: () => unchanged(root) },
    ...needs.map(need => ({ ...need, check: async () => withoutInstalling(await need.check()) })),
    { name: 'ping', without: '`ping://` endpoints do not work', check: ping },
  ]
}

async function unchanged(root: string): Promise<PrerequisiteStatus> {
  const checked = await attempt({ cwd: root })`LC_ALL=C sha256sum --check --strict --quiet SHA256SUMS`
  if (checked.ok) return { state: 'found', what: `all files match their checksums (${root})` }
  const [first = 'SHA256SUMS', ...more] = checked.stdout.match(/(?<=^\.\/).+(?=: FAILED)/gm) ?? []
  return {
    state: 'missing',
    what: `changed or lost in ${root}: ${first}${more.length > 0 ? ` and ${more.length} more` : ''}`,
    fix: { advice: 'check the archive against its .sha256 file, and unpack it again' },
  }
}

function withoutInstalling(status: PrerequisiteStatus): PrerequisiteStatus {
  if (status.state !== 'missing' || !('packages' in status.fix)) return status
  const names = status.fix.packages.join(', ')
  return { ...status, fix: { advice: `the archive installs nothing; ask an administrator for it (Debian: ${names})` } }
}

/** An unpacked ping has no capabilities, so it depends on a setting of the kernel. */
async function ping(): Promise<PrerequisiteStatus> {
  const sent = await attempt`ping -n -c 1 -W 1 127.0.0.1`
  if (sent.ok) return { state: 'found', what: `it reaches 127.0.0.1 (${findProgram('ping')})` }
  return {
    state: 'missing',
    what: 'this user cannot ping 127.0.0.1',
    fix: { advice: "ask an administrator to run: sysctl net.ipv4.ping_group_range='0 2147483647'" },
  }
}
