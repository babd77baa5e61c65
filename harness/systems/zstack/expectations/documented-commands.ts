// Steps for the `zsha` commands that leave the cluster as it is. Each is judged by what it does, not by its sentences.
import { quote } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { unlike } from '../../../scenario/steps/matching.ts'
import { hasWords } from '../../../text/words.ts'
import { attemptToRead, notChecked, Unreadable } from '../../../unreadable.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import { versionOn } from '../access/version.ts'
import { objectIn } from '../facts/configuration.ts'
import type { Zstack } from './expectations.ts'
import { check, entered, exited, requireNoErrorIn } from './zsha.ts'
import { completed } from '../../../access/unanswered.ts'

interface Rows {
  rows: string[]
}

/** Expects `zsha -v` to print a version. */
export async function expectVersion({ cluster, story }: Zstack, node: ClusterNode, { rows }: Rows): Promise<void> {
  await story.expect(commandOn('zsha -v', node), {
    check,
    expected: 'a version',
    rows,
    async look(signal) {
      const { version } = await versionOn({ access: cluster.access, node: node.name, signal })
      return { value: version, satisfied: true, observed: version }
    },
  })
}

const subCommands =
  'install uninstall check-config config-sample export-config import-config migrate status status-conf stop start'
const hidden = 'reset-MNVM-password'

/** Expects `zsha -h` to print help. If its list of sub-commands differs from the manual's, that is not checked. */
export async function expectHelp(zstack: Zstack, node: ClusterNode, { rows }: Rows): Promise<void> {
  await zstack.story.expect(commandOn('zsha -h', node), {
    check,
    expected: `the documented sub-commands, without ${hidden}`,
    rows,
    async look(signal) {
      const { code, said } = await entered(zstack, node, 'zsha -h', { signal })
      if (code !== 0 || said.trim() === '') return exited(code, said)
      const lists = (word: string): boolean => hasWords(said.toLowerCase(), word.toLowerCase())
      const missing = subCommands.split(' ').filter(word => !lists(word))
      if (missing.length > 0) throw notChecked(`unlike in the manual, zsha -h does not list ${missing.join(', ')}`)
      if (lists(hidden)) throw notChecked(`unlike in the manual, zsha -h lists ${hidden}`)
      return { value: undefined, satisfied: true, observed: 'all are listed' }
    },
  })
}

/** Expects `zsha check-config` to accept a configuration, or the path of one that `expectWritten` has returned. */
export async function expectAccepted(
  zstack: Zstack,
  node: ClusterNode,
  what: string | ClusterConfiguration,
  { rows }: Rows,
): Promise<void> {
  const [path, file] = typeof what === 'string' ? [` ${what}`] : ['', what]
  await zstack.story.expect(commandOn(`zsha check-config${path}`, node), {
    check,
    expected: 'it is accepted',
    rows,
    async look(signal) {
      const { code, said } = await entered(zstack, node, `zsha check-config${path}`, { file, signal })
      if (code !== 0) return exited(code, said)
      requireNoErrorIn(said, 'zsha check-config')
      return { value: undefined, satisfied: true, observed: 'it exited 0' }
    },
  })
}

/** A configuration file that zsha has written on a node. */
export interface WrittenFile {
  path: string
  /** absent in a dry run, or if the step was not checked */
  content?: ClusterConfiguration
}

/** Expects a command to write a configuration: at the documented `path`, or at the only one that it prints. */
export async function expectWritten(
  zstack: Zstack,
  node: ClusterNode,
  command: string,
  { path: usual, rows }: Rows & { path: string },
): Promise<WrittenFile> {
  const found = await zstack.story.expect(commandOn(command, node), {
    check,
    expected: `a new configuration file, such as ${usual}`,
    rows,
    acts: true,
    async look(signal) {
      const written = await writtenBy(zstack, node, { command, usual, signal })
      if (typeof written === 'string') return unlike(undefined, written)
      return { value: written, satisfied: true, observed: `it wrote ${written.path}` }
    },
  })
  return found ?? { path: usual }
}

/** Expects two samples to have different MAC addresses. */
export async function expectNewMacAddresses(zstack: Zstack, node: ClusterNode, { rows }: Rows): Promise<void> {
  const command = 'zsha config-sample FileConf'
  await zstack.story.expect(commandOn(`${command}, twice`, node), {
    check,
    expected: 'different MAC addresses',
    rows,
    async look(signal) {
      const samples: string[] = []
      while (samples.length < 2) {
        const written = await writtenBy(zstack, node, { command, usual: '/tmp/sample.FileConf.config.json', signal })
        if (typeof written === 'string') return unlike(undefined, written)
        const addresses = JSON.stringify(written.content).match(/(?:[0-9a-f]{2}:){5}[0-9a-f]{2}/gi)
        if (!addresses) throw notChecked(`${written.path} has no MAC address`)
        samples.push(addresses.join(' and '))
      }
      return { value: undefined, satisfied: samples[0] !== samples[1], observed: samples.join(', then ') }
    },
  })
}

/** Expects `zsha uninstall` without its long option to say something, and to leave zsha on every node. */
export async function expectUninstallWarns(zstack: Zstack, node: ClusterNode, { rows }: Rows): Promise<void> {
  await zstack.story.expect(commandOn('zsha uninstall', node), {
    check,
    expected: 'a warning, and zsha is still installed',
    rows,
    acts: true,
    async look(signal) {
      const { said, ...result } = await entered(zstack, node, 'zsha uninstall', { signal })
      completed(`zsha uninstall on ${node}`, result)
      for (const each of zstack.cluster.nodes) {
        const { stdout } = await entered(zstack, each, 'command -v zsha || echo gone', { signal })
        if (/^gone\s*$/m.test(stdout)) return unlike(undefined, `zsha is gone from ${each}: ${said.trim()}`)
      }
      return { value: undefined, satisfied: said.trim() !== '', observed: said.trim() || 'it printed nothing' }
    },
  })
}

/** Runs the command. Returns the file that it has written, or why there is none. */
export async function writtenBy(
  zstack: Zstack,
  node: ClusterNode,
  { command, usual, signal }: { command: string; usual: string; signal: AbortSignal },
): Promise<Required<WrittenFile> | string> {
  const run = (text: string): ReturnType<typeof entered> => entered(zstack, node, text, { signal })
  const began = /^\d+(?=\s*$)/m.exec((await run('date +%s')).stdout)?.[0]
  if (began === undefined) throw new Unreadable(`date +%s on ${node} printed no time`)
  const { code, said } = await run(command)
  if (code !== 0) return exited(code, said).observed
  const named = [...new Set(said.match(/(?<![\w/.:-])\/[\w./-]+\.json(?![\w-])/g))]
  for (const path of new Set([usual, ...(named.length === 1 ? named : [])])) {
    // A file's time comes from a coarser clock, which may be in the previous second.
    const file = await run(`[ "$(stat -c %Y ${quote(path)})" -ge ${Number(began) - 1} ] && cat ${quote(path)}`)
    if (completed(`cat on ${node}`, file).code !== 0) continue
    const content = attemptToRead(() => objectIn(file.stdout.split('\n').map(line => line.trim())))
    return content instanceof Unreadable ? `${path} is not a JSON object` : { path, content }
  }
  return `it did not write ${usual}: ${said.trim()}`
}
