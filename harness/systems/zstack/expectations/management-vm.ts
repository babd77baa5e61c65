// Assertions about the management VM's image, DNS server and first password.
import { quote } from '../../../access.ts'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import type { ClusterConfiguration } from '../access/cluster-configuration.ts'
import type { Zstack } from './expectations.ts'
import { bootOf, inVm } from '../access/vm-login.ts'
import { check } from './zsha.ts'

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
        const made = await on(first, 'ls mnvm.img && mktemp haywire-XXXXXXXX')
        // The file is deleted below, so no other line may be taken for its name.
        const [file] = /^haywire-\w{8}$/m.exec(made) ?? []
        if (file === undefined) return { value: [], satisfied: false, observed: `${first} wrote no file: ${made}` }
        const seen = await Promise.all(
          others.map(async node => ({ node, said: await on(node, `ls mnvm.img ${quote(file)}`) })),
        )
        await on(first, `rm -f ${quote(file)}`)
        const blind = seen.find(
          ({ said }) => !said.includes('mnvm.img') || !said.includes(file) || said.includes('ls:'),
        )
        return {
          value: seen,
          satisfied: !blind,
          observed: blind ? `${blind.node}: ${blind.said}` : 'both',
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
