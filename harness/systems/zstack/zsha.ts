// What an administrator finds on a node, as expectations that a scenario can write down: the answers of `zsha` and of the HA
// suite's installer, the configuration, the shared volume, and the log-in to the management VM.
import { quote } from '../../access.ts'
import { readSecret } from '../../access/secrets.ts'
import type { ClusterNode } from '../../cluster.ts'
import { say, shows, type Partially } from '../../steps/matching.ts'
import { message, nested } from '../../message.ts'
import { commandOn } from '../titles.ts'
import { shownBy, withFile, type ClusterConfiguration } from './cluster-configuration.ts'
import type { ExpectOptions } from '../expectations.ts'
import type { Zstack } from './expectations.ts'
import { bootOf, inVm } from './vm-login.ts'

/** Made when it is entered where it holds a secret. */
type Command = string | (() => string)

const check = 'console-as-documented'
/** An installation stops and starts the services of all nodes, one after the other. */
const limitMs = 240_000

interface Entered<T> {
  check?: string
  /** reads what it printed */
  parse: (transcript: string) => T
  promised: Partially<T>
  rows: string[]
  /** given to it as a file, named behind the command */
  file?: ClusterConfiguration
  /** as the report names it, where that is not the command itself */
  called?: string
}

/** The command is entered once, ends well, and says so. */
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
      if (code !== 0)
        return { value: undefined as never, satisfied: false, observed: `it ended with ${code}: ${said.trim()}` }
      return shows(parse(said), promised as never)
    },
  })
}

/** `zsha stop`, for what cannot be done while the HA services run, and ends with their installation or removal. */
export async function expectStopped(zstack: Zstack, node: ClusterNode, { rows }: { rows: string[] }): Promise<void> {
  await expectSaid(zstack, node, 'zsha stop', {
    parse: said => said.trim(),
    promised: /shutdown cluster finished$/,
    rows,
  })
}

/** Of a shell that found no such command, or could not start it: nobody refused anything. */
const notRun: (number | null)[] = [126, 127, null]

/** Each of these files, or the command alone, is refused with a reason. */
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
          const { code, said } = await entered(zstack, node, command, { file, signal })
          answers.push(`${what}: ${said.trim()}`)
          if (code === 0 || notRun.includes(code) || said.trim() === '') taken.push(what)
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

async function entered(
  { cluster }: Zstack,
  node: ClusterNode,
  command: Command,
  { file, signal }: { file: ClusterConfiguration | undefined; signal: AbortSignal },
): Promise<{ code: number | null; said: string }> {
  const typed = typeof command === 'string' ? command : command()
  const { code, stdout, stderr } = await cluster.access.console(node.name).run(file ? withFile(typed) : typed, {
    signal,
    timeoutMs: limitMs,
    ...(file ? { stdin: JSON.stringify(file, undefined, 2) } : {}),
  })
  return { code, said: stdout + stderr }
}

/** Each node shows this configuration, as far as it is promised. */
export async function expectConfiguration(
  { cluster, story }: Zstack,
  expected: ClusterConfiguration,
  wait: ExpectOptions,
): Promise<void> {
  await story.expect(
    message(
      'step.configuration-by-zsha-status-conf-on-each-node',
      'the configuration, by zsha status-conf on each node',
    ),
    {
      check: 'one-configuration',
      expected: say(expected),
      ...wait,
      look: async signal => {
        const found = await Promise.all(
          cluster.nodes.map(async ({ name }) => [name, await shownBy(cluster.access, name, signal)] as const),
        )
        return shows(Object.fromEntries(found), Object.fromEntries(found.map(([name]) => [name, expected])))
      },
    },
  )
}

/** `zsha import-config` on that node: then each node shows it. */
export async function reimport(
  zstack: Zstack,
  node: ClusterNode,
  configuration: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await expectSaid(zstack, node, 'zsha import-config', { parse: () => ({}), promised: {}, file: configuration, rows })
  await expectConfiguration(zstack, configuration, { within: zstack.timeouts.shown, rows })
}

/** `zsha export-config` writes just that into its file. */
export async function expectExported(
  zstack: Zstack,
  node: ClusterNode,
  promised: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await expectSaid(zstack, node, 'zsha export-config > /dev/null && cat /tmp/current.config.json', {
    check: 'one-configuration',
    parse: said => JSON.parse(said) as ClusterConfiguration,
    promised,
    rows,
  })
}

/** What the cluster's configuration is now; in a rehearsal an empty one. */
export async function currentConfiguration(
  { cluster, story }: Zstack,
  node: ClusterNode,
): Promise<ClusterConfiguration> {
  return (
    (await story.expect(
      message('step.configuration-by-zsha-status-conf', 'the configuration, by zsha status-conf on {node}', { node }),
      {
        check,
        expected: 'a configuration',
        look: async signal => {
          const value = await shownBy(cluster.access, node.name, signal)
          return { value, satisfied: Object.keys(value).length > 0, observed: `${Object.keys(value).length} fields` }
        },
      },
    )) ?? {}
  )
}

/** Every node sees the management VM's image on the shared volume, and what another one writes beside it. */
export async function expectImage(
  { cluster, story }: Zstack,
  { ImageFolder }: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  const folder = String(ImageFolder).replace(/\/$/, '')
  const [first, ...others] = cluster.nodes
  await story.expect(
    message('step.shared-volume-on-each-node', 'the shared volume, at {folder} on each node', { folder }),
    {
      check,
      expected: 'mnvm.img, and a file that another node wrote',
      rows,
      acts: true,
      look: async signal => {
        const on = async (node: ClusterNode | undefined, command: string): Promise<string> => {
          const { stdout, stderr } = await cluster.access
            .console(node?.name ?? '')
            .run(`cd ${quote(folder)} && ${command}`, { signal, timeoutMs: 20_000 })
          return (stdout + stderr).trim()
        }
        const file = (await on(first, 'ls mnvm.img && mktemp haywire-XXXXXXXX')).split('\n').at(-1) ?? ''
        const seen = await Promise.all(
          others.map(async node => ({ node, said: await on(node, `ls mnvm.img ${quote(file)}`) })),
        )
        await on(first, `rm -f ${quote(file)}`)
        const blind = seen.find(
          ({ said }) => !said.includes('mnvm.img') || !said.includes(file) || said.includes('ls:'),
        )
        return {
          value: seen,
          satisfied: file.startsWith('haywire-') && !blind,
          observed: blind ? `${blind.node}: ${blind.said}` : file.startsWith('haywire-') ? 'both' : file,
        }
      },
    },
  )
}

/** An address for documentation (RFC 5737): the VM asks it last, and misses nothing. */
const unusedNameServer = '192.0.2.53'

/** What to change in that configuration so that one can see whether the VM was started with it. */
export function withNameServer({ DNS }: ClusterConfiguration): ClusterConfiguration {
  return { DNS: [...((DNS ?? []) as string[]), unusedNameServer] }
}

/** The running VM asks that name server, so it was started with the changed configuration; or it does not. */
export async function expectNameServer(
  { cluster, story, timeouts }: Zstack,
  { rows, asked }: { rows: string[]; asked: boolean },
): Promise<void> {
  await story.expect(
    message('step.name-servers-of-management-vm', 'the name servers of the management VM, by its /etc/resolv.conf'),
    {
      check: 'one-configuration',
      expected: `${unusedNameServer} is ${asked ? 'one' : 'none'} of them`,
      rows,
      within: timeouts.moved,
      every: '500ms',
      look: async signal => {
        const through = { access: cluster.access, signal }
        if ((await bootOf(through)) === undefined) return { value: '', satisfied: false, observed: 'nobody can log in' }
        const value = await inVm('cat /etc/resolv.conf', through)
        return {
          value,
          satisfied: new RegExp(`^nameserver ${RegExp.escape(unusedNameServer)}$`, 'm').test(value) === asked,
          observed: value.trim().replaceAll('\n', ', '),
        }
      },
    },
  )
}

/** Root's in the management VM, until it is changed and when it is reset, as the manual has it. */
const firstPassword = 'password'

/** Root can log in to the management VM with it from a node, or no more. */
export async function expectFirstPassword(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  { rows, accepted }: { rows: string[]; accepted: boolean },
): Promise<void> {
  const options =
    'PubkeyAuthentication=no StrictHostKeyChecking=no UserKnownHostsFile=/dev/null NumberOfPasswordPrompts=1'
  const ssh = `ssh ${options.replace(/(^| )/g, '$1-o ')} root@${cluster.target.managementVm.address} true`
  await story.expect(message('step.log-in-of-root-to-management', 'a log-in of root to the management VM'), {
    check,
    expected: `the password that it came with is ${accepted ? 'accepted' : 'refused'}`,
    rows,
    within: timeouts.shown,
    look: async signal => {
      // Without a terminal ssh asks the program that SSH_ASKPASS names.
      const { code, stderr } = await cluster.access
        .root(node.name)
        .run(
          `ask=$(mktemp -p /var/tmp) && printf '#!/bin/sh\\necho %s\\n' ${quote(quote(firstPassword))} > "$ask" && chmod 700 "$ask" && DISPLAY=:0 SSH_ASKPASS=$ask SSH_ASKPASS_REQUIRE=force setsid -w ${ssh} < /dev/null; code=$?; rm -f "$ask"; exit $code`,
          { signal, timeoutMs: 20_000 },
        )
      return {
        value: code,
        satisfied: accepted ? code === 0 : /denied/.test(stderr),
        observed: code === 0 ? 'accepted' : stderr.trim(),
      }
    },
  })
}

/**
 * `install` of the HA suite with root's password; the configuration file comes behind it. `by`: the `zsha` that is installed
 * already.
 */
export function installer(
  { cluster: { target } }: Zstack,
  { by }: { by?: 'zsha' } = {},
): { command: () => string; called: string } {
  return {
    command() {
      if (!target.suite) throw new Error(`the target ${target.name} names no installer of the HA suite`)
      const { file, password } = target.suite
      return `${by ?? file} install -p ${quote(readSecret(password))} -c`
    },
    called: `${by ?? target.suite?.file ?? 'the HA suite'} install`,
  }
}
