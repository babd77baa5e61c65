// The schema of an SSH login in a target file. It asks `ssh -G` about a login that is left to OpenSSH's client.
import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { z } from 'zod'
import { AccessError } from '../../access.ts'
import { hostPattern, jumpPattern, routeTo, userPattern } from '../../access/ssh/openssh/host.ts'
import { secretRef } from '../../access/secrets.ts'
import type { RootAccess, SshAccess } from '../target.ts'

export const hostKey = z
  .string()
  // A line copied from known_hosts starts with the host name.
  .overwrite(text => text.trim().replace(/^\S+\s+(?=(?:ssh|ecdsa|sk)-\S+\s)/, ''))
  .regex(/^(ssh-|ecdsa-|sk-)\S+\s+[A-Za-z0-9+/=]+/, 'must be a host key as in known_hosts: ssh-ed25519 AAAA…')
  .refine(text => /^(ssh-(ed25519|rsa|dss)|ecdsa-sha2-nistp\d+)\s/.test(text), {
    error: ({ input }) =>
      `host keys of type ${String(input).split(/\s/)[0]} are not supported: ` +
      "use another of the node's keys, which `ssh-keyscan HOST` lists",
  })

const loginKeys = z.strictObject(
  {
    host: z
      .string()
      .min(1)
      .meta({ textKind: 'name', description: 'A host name, an address, or a `Host` of your SSH configuration.' }),
    port: z
      .int()
      .min(1)
      .max(65535)
      .optional()
      .describe('The SSH port. Default: that of your SSH configuration, or 22.'),
    user: z.string().min(1).optional().meta({ textKind: 'name', description: 'The user to log in as.' }),
    hostKey: hostKey.optional().meta({
      pattern: '(ssh|ecdsa)-',
      description: "The host's public key: `ssh-ed25519 AAAA…`. Default: the key in known_hosts.",
    }),
    privateKey: secretRef.optional().describe('The private key, as `env:NAME` or `file:/path`.'),
    passphrase: secretRef.optional().describe("The private key's passphrase, as `env:NAME` or `file:/path`."),
    agent: z
      .literal(true)
      .optional()
      .describe('`true` to use the SSH agent, which must keep running until the run ends.'),
    password: secretRef.optional().describe('The password, as `env:NAME` or `file:/path`.'),
    jump: z
      .string()
      .regex(jumpPattern, 'must be a jump host as for `ssh -J`: USER@HOST:PORT')
      .optional()
      .describe('The jump hosts, as for `ssh -J`.'),
    config: z
      .string()
      .regex(/^~?\//, 'must be a path that starts with / or ~/')
      .optional()
      .describe('The path of an SSH configuration, as for `ssh -F`.'),
  },
  {
    error: ({ code }) =>
      code === 'invalid_type' ? 'must be a host as you give it to `ssh`, or have the key host' : undefined,
  },
)

const rootKeys = loginKeys.extend({
  sudo: z.literal(true).optional().describe('`true` to become root with sudo.'),
  sudoPassword: secretRef
    .optional()
    .describe("The password for sudo, if it is not the login's, as `env:NAME` or `file:/path`."),
})

export const ssh = z
  .preprocess(longForm, loginKeys.transform(completed))
  .meta({ shortForm: 'text' }) as z.ZodType<SshAccess>

export const rootAccess = z
  .preprocess(
    longForm,
    rootKeys.transform((keys, context) => completed(keys.sudoPassword ? { ...keys, sudo: true } : keys, context)),
  )
  .meta({ shortForm: 'text' }) as z.ZodType<RootAccess>

/** A node whose `root` is `sudo`, or has no `host`, uses the rest of its `ssh` login for it. */
export function withRootLogin(node: unknown): unknown {
  const { ssh, root } = Object(node) as { ssh?: unknown; root?: unknown }
  const own = root === 'sudo' ? { sudo: true } : root
  if (typeof own !== 'object' || own === null || 'host' in own || ssh === undefined) return node
  return { ...(node as object), root: { ...(longForm(ssh) as object), ...own } }
}

/** `HOST` and `USER@HOST` are short for the keys. */
function longForm(written: unknown): unknown {
  if (typeof written !== 'string') return written
  const at = written.lastIndexOf('@')
  return at < 0 ? { host: written } : { user: written.slice(0, at), host: written.slice(at + 1) }
}

type Keys = z.output<typeof rootKeys>
type Mistake = [path: string[], message: string]

function completed(keys: Keys, context: z.RefinementCtx): Keys & Pick<SshAccess, 'openSsh'> {
  const builtIn = keys.hostKey !== undefined && keys.jump === undefined && keys.config === undefined
  const mistakes = builtIn ? builtInMistakes(keys) : openSshMistakes(keys)
  try {
    if (mistakes.length === 0) return builtIn ? withPort(keys) : withRoute(keys)
  } catch (error) {
    if (!(error instanceof AccessError)) throw error
    mistakes.push([[], error.message])
  }
  for (const [path, message] of mistakes) context.addIssue({ code: 'custom', path, message })
  return z.NEVER
}

function builtInMistakes({ user, privateKey, agent, password }: Keys): Mistake[] {
  if (user === undefined) return [[['user'], 'must be text']]
  return (privateKey ?? agent ?? password) ? [] : [[[], 'needs a privateKey or a password, or `agent: true`']]
}

function openSshMistakes({ host, user, privateKey }: Keys): Mistake[] {
  if (/^[^:]+:\d+$/.test(host)) return [[[], 'cannot have a port: write { host: HOST, port: PORT }']]
  if (!hostPattern.test(host))
    return [[[], 'must be a host name, an address or a Host of your SSH configuration, without options']]
  if (user !== undefined && !userPattern.test(user)) return [[[], 'has no valid user name']]
  return privateKey?.startsWith('env:')
    ? [[['privateKey'], 'must be file:/path, unless the login has a `hostKey` and neither `jump` nor `config`']]
    : []
}

function withPort({ host, port = 22, ...rest }: Keys): Keys {
  return { host, port, ...rest }
}

/** The path of the configuration is stored, so that `haywire heal` finds it from any directory and environment. */
function withRoute(keys: Keys): Keys & Pick<SshAccess, 'openSsh'> {
  const written = keys.config ?? (process.env.HAYWIRE_SSH_CONFIG || undefined)
  const login = { ...keys, ...(written && { config: resolve(written.replace(/^~(?=\/)/, homedir())) }) }
  const { user, port, route } = routeTo(login as SshAccess)
  return { ...login, user, port, openSsh: route }
}
