// Turns what OpenSSH's client printed into the kind of a failed login, in the client's own words.
import { AccessError } from '../../../access.ts'
import { pinnedName, type OpenSshLogin } from './client.ts'
import { sshIsMissing } from './host.ts'
import { notReady } from '../login.ts'

/** Lines that follow from any failure, or that only decorate one. */
const noise = /^@|^kex_exchange_identification|UNKNOWN port 65535|^stdio forwarding failed|^Disconnected from/

const cannotPrompt = '. Haywire cannot prompt: load a key that has a passphrase into your SSH agent, or add `password`'

export function loginFailure(name: string, to: OpenSshLogin, said: string): AccessError {
  if (/exec: ssh: not found/.test(said)) return new AccessError('missing', sshIsMissing)
  const { jumpHost } = to.openSsh ?? {}
  const where = `${name} (ssh ${to.host}${jumpHost ? `, through ${jumpHost.host}` : ''})`
  const lines = said.split(/\r?\n/).filter(line => line.trim() !== '' && !noise.test(line))
  const words = lines
    .slice(-3)
    .join(' ')
    .replaceAll(/\p{Cc}/gu, ' ')
    .replace(/\.$/, '')
  const unknownHost = /^No \S+ host key is known for (\S+)/m.exec(said)?.[1]
  if (/REMOTE HOST IDENTIFICATION HAS CHANGED|REVOKED HOST KEY/.test(said)) {
    const [changed] = /^Host key for \S+ has changed|^\S+ host key for \S+ was revoked/m.exec(said) ?? [words]
    const what = changed.includes(pinnedName) ? 'it has a different host key than the target file' : changed
    return new AccessError('changed-host-key', `${where}: ${what}`)
  }
  if (unknownHost === pinnedName)
    return new AccessError('changed-host-key', `${where} has no host key of the type in the target file`)
  if (unknownHost !== undefined)
    return new AccessError('changed-host-key', `${where}: the host key of ${unknownHost} is not in known_hosts`)
  const asked = /^It asks: (.*)/m.exec(said)?.[1]
  if (asked !== undefined)
    return new AccessError('question', `${where}: the login asks ${JSON.stringify(asked.trim())}, and got no answer`)
  if (/Too many authentication failures/.test(said))
    return new AccessError(
      'refused-login',
      `${where} allows fewer login attempts than the SSH agent has keys: ` +
        'set IdentityFile and `IdentitiesOnly yes` for it in your SSH configuration',
    )
  if (/Permission denied \(/.test(said) && !notReady.test(said))
    return new AccessError('refused-login', `${where}: ${words}${(to.password ?? to.passphrase) ? '' : cannotPrompt}`)
  return new AccessError('unreachable', `${where}: ${words || 'the connection was closed before the login'}`)
}
