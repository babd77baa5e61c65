// Names a host to OpenSSH's client, and asks the client how the user's configuration reaches it.
import { spawnSync } from 'node:child_process'
import { AccessError } from '../../../access.ts'
import type { OpenSshHost, SshRoute } from '../../../target/target.ts'
import { hop, hostPattern, jumpPattern, userPattern } from '../../../text/ssh-names.ts'

export { hostPattern, jumpPattern, userPattern }

export const sshIsMissing = "OpenSSH's client `ssh` is not installed on this machine (Debian: openssh-client)"

/** The last arguments of `ssh`. Throws for a name that `ssh` or a shell could take for anything else. */
export function hostArguments({ host, user, port, jump }: OpenSshHost): string[] {
  for (const [name, pattern] of [
    [host, hostPattern],
    [user, userPattern],
    [jump, jumpPattern],
  ] as const)
    if (name !== undefined && !pattern.test(name))
      throw new AccessError('missing', `${JSON.stringify(name)} is not the name of an SSH host or user`)
  return [
    ...(user === undefined ? [] : ['-l', user]),
    ...(port === undefined ? [] : ['-p', String(port)]),
    ...(jump === undefined ? [] : ['-J', jump]),
    '--',
    host,
  ]
}

/** What `ssh -G` says about the host. Connects to nothing. */
export function routeTo(to: OpenSshHost): { user: string; port: number; route: SshRoute } {
  const { user = '', port, hostname: hostName = to.host, proxyjump, proxycommand = '' } = settingsOf(to)
  const hops = proxyjump ?? hopOfCommand(proxycommand)
  const jumpHost = hops === undefined ? undefined : lastHopOf(hops, to.config)
  const proxied = !jumpHost && proxycommand !== ''
  return { user, port: Number(port), route: { hostName, ...(jumpHost && { jumpHost }), ...(proxied && { proxied }) } }
}

function settingsOf(to: OpenSshHost): Record<string, string | undefined> {
  const { error, status, stdout, stderr } = spawnSync(
    'ssh',
    ['-G', '-T', ...(to.config === undefined ? [] : ['-F', to.config]), ...hostArguments(to)],
    { encoding: 'utf8', timeout: 10_000, stdio: ['ignore', 'pipe', 'pipe'] },
  )
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT') throw new AccessError('missing', sshIsMissing)
  if (status !== 0) throw new AccessError('missing', `\`ssh -G ${to.host}\` fails: ${error?.message ?? stderr.trim()}`)
  return Object.fromEntries(stdout.matchAll(/^(\w+) (.*)$/gm).map(([, key, value]) => [key, value]))
}

/** `ProxyCommand ssh -W %h:%p HOST` is the older way to write `ProxyJump HOST`. */
export function hopOfCommand(command: string): string | undefined {
  const forwarding = / -W (["']?)\[?%h\]?:%p\1/
  const hops = /^ssh (\S+)$/.exec(command.replace(forwarding, '').replaceAll(/ -q\b/g, ''))?.[1]
  return forwarding.test(command) && hops !== undefined && jumpPattern.test(hops) ? hops : undefined
}

/** The hop next to the destination, which is itself reached through the earlier ones. */
export function lastHopOf(hops: string, config: string | undefined): OpenSshHost {
  const all = hops.replaceAll('ssh://', '').split(',')
  const [, user, bracketed, host = bracketed, port] = new RegExp(`^${hop}$`).exec(all.pop() ?? '') ?? []
  if (host === undefined) throw new AccessError('missing', `the jump host ${JSON.stringify(hops)} is not understood`)
  return {
    host,
    ...(user !== undefined && { user }),
    ...(port !== undefined && { port: Number(port) }),
    ...(all.length > 0 && { jump: all.join(',') }),
    ...(config !== undefined && { config }),
  }
}
