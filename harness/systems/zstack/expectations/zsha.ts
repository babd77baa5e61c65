// Steps that run `zsha` or the installer on a node, and assert how that ends.
import { type CommandResult, quote } from '../../../access.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import { message, nested } from '../../../message.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { withFile, type ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { Zstack } from './expectations.ts'
import { answered, completed, Unanswered } from '../../../access/unanswered.ts'
import type { PollResult } from '../../../time/eventually.ts'
import { attemptToRead, notChecked, Unreadable } from '../../../unreadable.ts'
import { quoted } from '../../transcripts/transcript.ts'
import { isError } from '../facts/rows.ts'

/** A command with a secret is a function, so that the secret is read only when the command runs. */
type Command = string | (() => string)

export const check = 'console-as-documented'
/** Allows for an installation, which restarts the services on one node at a time. */
const limitMs = 240_000

interface Entered<T> {
  check?: string
  /** Parses the command's output. */
  parse: (transcript: string) => T
  promised: Partially<T>
  rows: string[]
  /** A configuration to pass as a temporary file, in the command's last argument. */
  file?: ClusterConfiguration
  /** The command's name in the report. Defaults to the command itself. */
  called?: string
}

/** Runs a command once, and expects it to exit 0 with output that matches `promised`. */
export async function expectSaid<T>(
  zstack: Zstack,
  node: ClusterNode,
  command: Command,
  { check: checkName = check, parse, promised, rows, file, called = String(command) }: Entered<T>,
): Promise<T | undefined> {
  return zstack.story.expect(commandOn(called, node), {
    check: checkName,
    expected: say(promised),
    rows,
    acts: true,
    look: async signal => {
      const { code, said } = await entered(zstack, node, command, { file, signal })
      return code === 0 ? shows(parse(said), promised as never) : exited(code, said)
    },
  })
}

/**
 * Like `expectSaid`, for a command that changes the cluster, and whose effect a later step proves. Output that `parse`
 * does not understand is not checked. It does not run while the cluster's state is in doubt.
 */
export async function expectDone<T>(
  zstack: Zstack,
  node: ClusterNode,
  command: Command,
  { parse, called = String(command), ...options }: Entered<T>,
): Promise<void> {
  await zstack.story.requireKnownState()
  await expectSaid(zstack, node, command, {
    ...options,
    called,
    parse(said) {
      requireNoErrorIn(said, called)
      const parsed = attemptToRead(() => parse(said))
      if (parsed instanceof Unreadable) throw notChecked(`${called} exited 0, with other words: ${parsed.message}`)
      return parsed
    },
  })
}

/** Prints the management VM's processes. pgrep exits 1 if there is none. */
const vmProcesses = `pgrep -f '[m]nvm[.]img'`

/** Runs `zsha stop` before an installation or an uninstallation. Unlike the fault `zshaStop`, it is not undone. */
export async function expectStopped(zstack: Zstack, node: ClusterNode, { rows }: { rows: string[] }): Promise<void> {
  const { cluster, story, timeouts } = zstack
  await story.requireKnownState()
  let wasSeen = false
  await story.expect(commandOn('zsha stop', node), {
    check,
    expected: 'it exited 0',
    rows,
    acts: true,
    async look(signal) {
      const before = await Promise.all(cluster.nodes.map(each => entered(zstack, each, vmProcesses, { signal })))
      wasSeen = before.some(({ code }) => code === 0)
      const { code, said } = await entered(zstack, node, 'zsha stop', { signal })
      if (code !== 0) return exited(code, said)
      requireNoErrorIn(said, 'zsha stop')
      return { value: undefined, satisfied: true, observed: 'it exited 0' }
    },
  })
  for (const each of cluster.nodes)
    await story.expect(commandOn(vmProcesses, each), {
      check,
      expected: 'no process of the management VM',
      rows,
      within: timeouts.moved,
      every: '500ms',
      async look(signal) {
        const { code, said } = await entered(zstack, each, vmProcesses, { signal })
        if (code !== 0 && code !== 1) throw new Unanswered(`pgrep on ${each}`, said.trim())
        if (code === 1 && !wasSeen) throw notChecked('no node showed a process with mnvm.img before the stop either')
        return { value: undefined, satisfied: code === 1, observed: code === 1 ? 'none' : said.trim() }
      },
    })
}

/** Expects a command to fail with an error message: once for each of `files`, or once if there are none. */
export async function expectRefused(
  zstack: Zstack,
  node: ClusterNode,
  command: Command,
  {
    files = {},
    rows,
    called = String(command),
  }: { files?: Record<string, ClusterConfiguration>; rows: string[]; called?: string },
): Promise<void> {
  const asked = Object.entries(files).length > 0 ? Object.entries(files) : [[called, undefined] as const]
  const answers: string[] = []
  await zstack.story.expect(
    Object.keys(files).length > 0
      ? message('step.with-files', '{step}: {files}', {
          step: nested(commandOn(called, node)),
          files: nested(Object.keys(files).join(', ')),
        })
      : commandOn(called, node),
    {
      check,
      expected: message('reason.refused-with-reason', 'refused, with a reason'),
      rows,
      acts: true,
      look: async signal => {
        const taken: string[] = []
        for (const [what, file] of asked) {
          const { said, ...result } = await entered(zstack, node, command, { file, signal })
          answers.push(`${what}: ${said.trim()}`)
          const { code } = completed(`${called} on ${node}`, result)
          // A refused login is a reason only for the installer, which logs in to the nodes.
          if (typeof command === 'string') answered(`${called} on ${node}`, said)
          if (code === 0 || said.trim() === '') taken.push(what)
        }
        return {
          value: taken,
          satisfied: taken.length === 0,
          observed: taken.length === 0 ? `refused: ${answers.at(-1)}` : `not refused: ${taken.join(', ')}`,
        }
      },
      evidence: async () => [zstack.story.keepText(`${called} on ${node}`, answers.join('\n'))],
    },
  )
}

/** The poll result of a command that has failed. */
export function exited(code: number | null, said: string): PollResult<never> {
  return { value: undefined as never, satisfied: false, observed: `it exited ${code}: ${said.trim()}` }
}

/** An error beside exit code 0 is neither a success nor a refusal. */
export function requireNoErrorIn(said: string, called: string): void {
  const error = said.split('\n').find(isError)
  if (error !== undefined) throw new Unreadable(`${called} exited 0, but printed ${quoted(error.trim())}`)
}

export async function entered(
  { cluster }: Zstack,
  node: ClusterNode,
  command: Command,
  { file, signal }: { file?: ClusterConfiguration | undefined; signal: AbortSignal },
): Promise<CommandResult & { said: string }> {
  const typed = typeof command === 'string' ? command : command()
  const result = await cluster.access.console(node.name).run(file ? withFile(typed) : typed, {
    signal,
    timeoutMs: limitMs,
    ...(file ? { stdin: JSON.stringify(file, undefined, 2) } : {}),
  })
  return { ...result, said: result.stdout + result.stderr }
}

/**
 * Returns the HA suite's `install` command with the root password. Append the configuration file to it. `by: 'zsha'`
 * uses the installed program instead of the installer.
 */
export function installer(
  { cluster: { target } }: Zstack,
  { by }: { by?: 'zsha' } = {},
): { command: () => string; called: string } {
  return {
    command() {
      if (!target.suite)
        throw new Error(`the target ${target.name} has no HA suite installer. Add \`suite\` to the target file.`)
      const { file, password } = target.suite
      return `${by ?? file} install -p ${quote(readSecret(password))} -c`
    },
    called: `${by ?? target.suite?.file ?? 'the HA suite'} install`,
  }
}
