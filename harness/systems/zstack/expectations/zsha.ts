// Scenario steps that run on a node: `zsha` commands, the installer, the shared volume and logins to the management VM.
import { quote } from '../../../access.ts'
import { readSecret } from '../../../access/secrets.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { say, shows, type Partially } from '../../../scenario/steps/matching.ts'
import { message, nested } from '../../../message.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { shownBy, withFile, type ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Zstack } from './expectations.ts'
import { bootOf, inVm } from '../access/vm-login.ts'

/** A command with a secret is a function, so that the secret is read only when the command runs. */
type Command = string | (() => string)

const check = 'console-as-documented'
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
      if (code !== 0)
        return { value: undefined as never, satisfied: false, observed: `it exited ${code}: ${said.trim()}` }
      return shows(parse(said), promised as never)
    },
  })
}

/** Runs `zsha stop` before an installation or an uninstallation. Unlike the fault `zshaStop`, it is not undone. */
export async function expectStopped(zstack: Zstack, node: ClusterNode, { rows }: { rows: string[] }): Promise<void> {
  await expectSaid(zstack, node, 'zsha stop', {
    parse: said => said.trim(),
    promised: /shutdown cluster finished$/,
    rows,
  })
}

/** Exit codes which mean that the command never ran, so it did not refuse anything. */
const notRun: (number | null)[] = [126, 127, null]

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

/** Expects every node to show a configuration that contains the expected settings. */
export async function expectConfiguration(
  { cluster, story }: Zstack,
  expected: ClusterConfiguration,
  wait: ExpectOptions,
): Promise<void> {
  await story.expect(
    message(
      'step.configuration-by-zsha-status-conf-on-each-node',
      'the configuration in zsha status-conf on each node',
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

/** Runs `zsha import-config` on the node, and expects every node to show the new configuration. */
export async function reimport(
  zstack: Zstack,
  node: ClusterNode,
  configuration: ClusterConfiguration,
  { rows }: { rows: string[] },
): Promise<void> {
  await expectSaid(zstack, node, 'zsha import-config', { parse: () => ({}), promised: {}, file: configuration, rows })
  await expectConfiguration(zstack, configuration, { within: zstack.timeouts.shown, rows })
}

/** Expects `zsha export-config` to write a file with the given settings. */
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

/** Returns the cluster's current configuration, or an empty one in a dry run. */
export async function currentConfiguration(
  { cluster, story }: Zstack,
  node: ClusterNode,
): Promise<ClusterConfiguration> {
  return (
    (await story.expect(
      message('step.configuration-by-zsha-status-conf', 'the configuration in zsha status-conf on {node}', { node }),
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

/**
 * Expects every node to see the management VM's image on the shared volume, and a file that another node writes there.
 */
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

/** An address reserved for documentation (RFC 5737). It is last in the VM's DNS list, so it does no harm. */
const unusedNameServer = '192.0.2.53'

/** Returns a configuration change that adds a DNS server, which shows whether the VM was started with the change. */
export function withNameServer({ DNS }: ClusterConfiguration): ClusterConfiguration {
  return { DNS: [...((DNS ?? []) as string[]), unusedNameServer] }
}

/** Expects the management VM to use the DNS server from `withNameServer`, or not to use it if `asked` is false. */
export async function expectNameServer(
  { cluster, story, timeouts }: Zstack,
  { rows, asked }: { rows: string[]; asked: boolean },
): Promise<void> {
  await story.expect(
    message('step.name-servers-of-management-vm', "the DNS servers in the management VM's /etc/resolv.conf"),
    {
      check: 'one-configuration',
      expected: `${unusedNameServer} is ${asked ? 'listed' : 'not listed'}`,
      rows,
      within: timeouts.moved,
      every: '500ms',
      look: async signal => {
        const through = { access: cluster.access, signal }
        if ((await bootOf(through)) === undefined)
          return { value: '', satisfied: false, observed: 'the VM accepts no login' }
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

/** The management VM's default root password, according to the manual. */
const firstPassword = 'password'

/** Expects the management VM to accept or refuse the default root password in a login from the node. */
export async function expectFirstPassword(
  { cluster, story, timeouts }: Zstack,
  node: ClusterNode,
  { rows, accepted }: { rows: string[]; accepted: boolean },
): Promise<void> {
  const options =
    'PubkeyAuthentication=no StrictHostKeyChecking=no UserKnownHostsFile=/dev/null NumberOfPasswordPrompts=1'
  const ssh = `ssh ${options.replace(/(^| )/g, '$1-o ')} root@${cluster.target.managementVm.address} true`
  await story.expect(message('step.log-in-of-root-to-management', 'a root login to the management VM'), {
    check,
    expected: `the default password is ${accepted ? 'accepted' : 'refused'}`,
    rows,
    within: timeouts.shown,
    look: async signal => {
      // Without a terminal, ssh gets the password from the program in SSH_ASKPASS.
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
