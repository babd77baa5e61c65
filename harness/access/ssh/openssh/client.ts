// Starts OpenSSH's client so that it never prompts, verifies the key of every host on the way, and ends with the
// process that started it, even after kill -9.
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { AccessError } from '../../../access.ts'
import type { OpenSshHost } from '../../../target/target.ts'
import { fileOf, readSecret } from '../../secrets.ts'
import type { AnsweringLogin } from '../session.ts'
import { hostArguments } from './host.ts'
import { userAccount } from '../../../host/user.ts'
import { socketFolder } from '../../../host/socket-folder.ts'

export type OpenSshLogin = OpenSshHost &
  Pick<AnsweringLogin, 'answers' | 'hostKey' | 'privateKey' | 'passphrase' | 'password' | 'openSsh'>

export interface RunningClient {
  process: ChildProcessWithoutNullStreams
  /** the end of what it has printed on stderr */
  said(): string
  /** Resolves if the node asks for the password. The client then waits for `sendPassword`. */
  askedForPassword: Promise<void>
  sendPassword(): void
  /** Deletes its private folder, which it needs only until it has logged in. */
  removeFolder(): void
  stop(): void
}

/**
 * The first value of an option wins, so these override the user's. They are in a file because `ssh` passes `-F` on to
 * the `ssh` of each jump host, but not `-o`. Missed keepalives detect a peer that hangs after 8 to 10 s.
 */
const overrides = `StrictHostKeyChecking yes
NoHostAuthenticationForLocalhost no
UpdateHostKeys no
BatchMode yes
ControlMaster no
ControlPersist no
ClearAllForwardings yes
RemoteCommand none
RequestTTY no
LogLevel INFO
ConnectTimeout 10
ServerAliveInterval 2
ServerAliveCountMax 4
`

/** The end of stdin, which only this process holds open, ends the client with all that it started. */
const supervisor = `folder=$1; shift; exec 3<&0
{ read -r _ <&3; rm -rf -- "$folder"; kill 0; } >/dev/null 2>&1 &
exec ssh "$@" </dev/null 3<&-`

/** A file of the package, because the temporary folder may be mounted `noexec`. */
const askpass = join(import.meta.dirname, 'askpass.sh')
/** What it prints at the node's password prompt. */
const asking = 'haywire-asked-for-password\n'

const keptCharacters = 8192

/** `optionsIn` gives further arguments of `ssh`, and may refer to the client's private folder. */
export function startClient(to: OpenSshLogin, optionsIn: (folder: string) => string[]): RunningClient {
  const [destination, config, secrets] = [hostArguments(to), configOf(to), secretsOf(to)]
  // OpenSSH first binds its control socket under a name with a random suffix.
  const parent = socketFolder(tmpdir(), { socket: 'haywire-ssh-XXXXXX/socket.XXXXXXXXXXXXXXXX' })
  const folder = mkdtempSync(join(parent, 'haywire-ssh-'))
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text, { mode: 0o600 })
    return join(folder, name)
  }
  const options = [
    ...(to.hostKey === undefined
      ? []
      : [
          `UserKnownHostsFile="${file('known_hosts', `${pinnedName} ${to.hostKey}\n`)}"`,
          'GlobalKnownHostsFile=/dev/null',
          `HostKeyAlias=${pinnedName}`,
          'VerifyHostKeyDNS=no',
          'CheckHostIP=no',
        ]),
    ...(secrets ? ['BatchMode=no', 'NumberOfPasswordPrompts=1'] : []),
    ...(to.password === undefined ? ['PasswordAuthentication=no'] : []),
  ]
  const words = [
    '-F',
    file('config', config),
    ...options.flatMap(option => ['-o', option]),
    ...(to.privateKey === undefined ? [] : ['-i', fileOf(to.privateKey), '-o', 'IdentitiesOnly=yes']),
    ...optionsIn(folder),
    ...destination,
  ]
  // Its own session has no terminal to prompt at, and no Ctrl-C reaches it while Haywire heals.
  const child = spawn('sh', ['-c', supervisor, 'haywire-ssh', folder, ...words], {
    detached: true,
    env: { ...process.env, ...secrets, HAYWIRE_SSH_FOLDER: folder, SSH_ASKPASS: askpass, SSH_ASKPASS_REQUIRE: 'force' },
  })
  let said = ''
  child.on('error', ({ message }) => (said = message))
  child.stderr.setEncoding('utf8').on('data', (more: string) => (said = (said + more).slice(-keptCharacters)))
  const removeFolder = (): void => rmSync(folder, { recursive: true, force: true })
  return {
    process: child,
    said: () => said.replace(asking, ''),
    askedForPassword: new Promise(resolve => {
      child.stderr.on('data', () => said.includes(asking) && resolve())
    }),
    sendPassword: () => void file('answered', ''),
    removeFolder,
    stop() {
      child.stdin.destroy()
      removeFolder()
    },
  }
}

/** The name under which a `hostKey` of the target file is looked up. */
export const pinnedName = 'haywire-node'

function configOf({ config }: OpenSshHost): string {
  if (config === undefined) return `${overrides}Include "${userAccount().homedir}/.ssh/config" /etc/ssh/ssh_config\n`
  try {
    return overrides + readFileSync(config, 'utf8')
  } catch (cause) {
    throw new AccessError('missing', `the SSH configuration cannot be read: ${(cause as Error).message}`, { cause })
  }
}

function secretsOf({
  user,
  hostKey,
  password,
  passphrase,
  openSsh,
  answers = [],
}: OpenSshLogin): Record<string, string> | undefined {
  if (password === undefined && passphrase === undefined && answers.length === 0) return undefined
  return {
    HAYWIRE_SSH_ANSWERS: answers
      .toSorted((a, b) => b.question.length - a.question.length)
      .flatMap(({ question, text }) => [question.trim(), text].map(line => line.replaceAll('\n', ' ')))
      .join('\n'),
    HAYWIRE_SSH_LOGIN: `${user}@${hostKey === undefined ? openSsh?.hostName : pinnedName}`,
    ...(password && { HAYWIRE_SSH_PASSWORD: readSecret(password) }),
    ...(passphrase && { HAYWIRE_SSH_PASSPHRASE: readSecret(passphrase) }),
  }
}
