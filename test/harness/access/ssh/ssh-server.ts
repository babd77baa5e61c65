// An SSH server of this process, whose commands run on this host: to be refused by, hung up on and kept waiting.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect, type AddressInfo, type Server, type Socket } from 'node:net'
import ssh2, { type PublicKeyAuthContext } from 'ssh2'
import type { SshAccess } from '../../../../harness/target/target.ts'

export interface TestServer extends AsyncDisposable {
  to: SshAccess
  /** lines at its consoles */
  typed: string[]
  /** those that logins have sent */
  passwords: string[]
  /** how many connections were logged in */
  logins(): number
  /** ends every connection, as a node does that loses its memory */
  hangUp(): void
  /** stops reading from every connection, as a host does that hangs */
  freeze(): void
}

const { private: privateKey, public: publicKey } = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })

export async function startSshServer({
  banner,
  prompt = '>>',
  asks,
  sudo,
  offers,
  console,
  takes = ['password'],
  asksAtLogin = [],
  mostSessions = Infinity,
  host = '127.0.0.1',
  answers = {},
  rcFile = '',
  launcher = [],
  forwards,
  password = 'right',
}: {
  password?: string
  /** as a jump host: the port on loopback to which it forwards a destination, or undefined if that is silent */
  forwards?: (host: string, port: number) => number | undefined
  /** words before each command's shell, to run it in a sandbox */
  launcher?: string[]
  /** of this machine's own */
  host?: string
  /** shell commands that run before each command, as .bashrc does */
  rcFile?: string
  /** by command, what a console prints */
  answers?: Record<string, string>
  /** ways to log in: with `publickey` any key is right, as long as its owner signs */
  takes?: ('password' | 'publickey' | 'keyboard-interactive')[]
  /** over one connection, in all */
  mostSessions?: number
  /** one after the other, once keyboard-interactive is tried */
  asksAtLogin?: string[]
  banner?: string
  /** of `product-console` */
  prompt?: string
  asks?: { question: string; hidden: boolean }
  /** it wants the login's password before the first command does anything */
  sudo?: string
  offers?: string[]
  /** of a login without a command: how it greets, and what it answers to each line */
  console?: { greeting: string; answer(line: string): string }
} = {}): Promise<TestServer> {
  let logins = 0
  const passwords: string[] = []
  const typedLines: string[] = []
  const sockets = new Set<Socket>()
  const server = new ssh2.Server({ hostKeys: [privateKey] }, client => {
    client.on('error', () => undefined)
    client.on('authentication', attempt => {
      if (attempt.method === 'keyboard-interactive' && takes.includes(attempt.method)) {
        const [question, ...more] = asksAtLogin
        const ask = (prompt: string | undefined, [next, ...rest]: string[]): void => {
          if (prompt === undefined) return attempt.accept()
          attempt.prompt({ prompt, echo: false }, ([answer = '']) => {
            typedLines.push(`${prompt} ${answer}`)
            ask(next, rest)
          })
        }
        return ask(question, more)
      }
      if (attempt.method === 'password') passwords.push(attempt.password)
      const right =
        (attempt.method === 'password' && attempt.password === password) ||
        (attempt.method === 'publickey' && (attempt.signature === undefined || isSigned(attempt)))
      if (right && takes.includes(attempt.method as 'password')) attempt.accept()
      else attempt.reject(takes)
    })
    client.on('ready', () => {
      logins += 1
    })
    if (forwards)
      client.on('tcpip', (accept, reject, { destIP, destPort }) => {
        const port = forwards(destIP, destPort)
        if (port === undefined) return
        const socket = connect(port, '127.0.0.1').once('error', reject)
        socket.once('connect', () => {
          const channel = accept().on('error', () => undefined)
          socket.off('error', reject).on('error', () => channel.close())
          socket.pipe(channel).pipe(socket)
          channel.once('close', () => socket.destroy())
        })
      })
    let open = 0
    client.on('session', (accept, reject) => {
      if (open >= mostSessions) return reject()
      open += 1
      const session = accept()
      let hasTerminal = false
      session.on('pty', acceptPty => {
        hasTerminal = true
        acceptPty()
      })
      session.on('shell', acceptShell => {
        const channel = acceptShell()
        channel.on('error', () => undefined)
        channel.write(`${console?.greeting.replaceAll('\n', '\r\n')}`)
        channel.on('data', (typed: Buffer) => {
          const line = String(typed).trim()
          typedLines.push(line)
          if (line === 'bye') return channel.end()
          // In two pieces, as the network has it.
          channel.write(`${line}\r\n`)
          setTimeout(() => channel.write(`${console?.answer(line).replaceAll('\n', '\r\n')}`), 10)
        })
      })
      session.on('exec', (acceptExec, _reject, { command }) => {
        const channel = acceptExec()
        channel.on('error', () => undefined)
        if (banner !== undefined && command === 'product-console') {
          // A terminal echoes what is typed and ends lines with CR LF.
          channel.write(`${banner}\r\n${prompt} `)
          channel.on('data', (typed: Buffer) => typedLines.push(String(typed).trim()))
          if (asks) {
            // The question waits on its line; an answer that is not shown leaves the next prompt there.
            channel.on('data', (typed: Buffer) => {
              const answered = String(typed).trim() === 'yes'
              if (!answered) channel.write(`${String(typed).trim()}\r\n${asks.question}`)
              else channel.write(asks.hidden ? '>> ' : 'yes\r\ndeleted\r\n>> ')
            })
            return
          }
          if (sudo) {
            let command = ''
            channel.on('data', (typed: Buffer) => {
              const line = String(typed).trim()
              if (command === '' && line !== '') {
                command = line
                channel.write(`${line}\r\n${sudo}`)
              } else if (line === process.env.HAYWIRE_TEST_PASSWORD) channel.write(`\r\nran ${command}\r\n${prompt} `)
              else channel.write(`\r\nSorry, try again.\r\n${sudo}`)
            })
            return
          }
          if (offers) {
            channel.on('data', (typed: Buffer) => {
              const text = String(typed).replaceAll('\t', '')
              channel.write(`${text}\u0007`)
              setTimeout(() => channel.write(`\r\n${offers.join('   ')}\r\n>> ${text}`), 20)
            })
            return
          }
          channel.on('data', (typed: Buffer) => {
            const line = String(typed).trim()
            channel.write(`${line}\r\n${line === '' ? '' : `\u001b[1mran ${line}\u001b[0m\r\n`}${prompt} `)
          })
          return
        }
        const answer = answers[command]
        if (answer !== undefined) {
          channel.write(answer)
          channel.exit(0)
          channel.end()
          return
        }
        const [program, ...words] = [...launcher, 'sh', '-c', `${rcFile}\n${command}`]
        const child = spawn(program, words)
        // ssh2's server ends a channel when the client has no more input; a real one waits for the command.
        channel.removeAllListeners('end')
        channel
          .on('data', (input: Buffer) => child.stdin.write(hasTerminal ? String(input).replaceAll('\r', '\n') : input))
          .once('end', () => child.stdin.end())
        child.stdin.on('error', () => undefined)
        child.stdout.pipe(channel, { end: false })
        child.stderr.pipe(channel.stderr, { end: false })
        child.once('close', (code, signal) => {
          if (code === null) channel.exit(signal ?? 'KILL', false, '')
          else channel.exit(code)
          channel.end()
        })
        channel.once('close', () => child.kill('SIGKILL'))
      })
    })
  })
  server.listen(0, host)
  await once(server, 'listening')
  // ssh2 has its sockets in a server of its own.
  const { _srv: inner } = server as unknown as { _srv: Server }
  inner.on('connection', (socket: Socket) => {
    sockets.add(socket)
    socket.on('error', () => undefined)
    socket.once('close', () => sockets.delete(socket))
  })
  const { port } = server.address() as AddressInfo
  const hangUp = (): void => {
    for (const socket of sockets) socket.resetAndDestroy()
  }
  return {
    to: {
      host,
      port,
      user: 'root',
      hostKey: publicKey.split(' ').slice(0, 2).join(' '),
      password: 'env:HAYWIRE_TEST_PASSWORD',
    },
    typed: typedLines,
    passwords,
    logins: () => logins,
    hangUp,
    freeze: () => sockets.forEach(socket => socket.pause()),
    async [Symbol.asyncDispose]() {
      hangUp()
      await new Promise<void>(resolve => {
        server.close(() => resolve())
      })
    },
  }
}

function isSigned({ key, blob, signature, hashAlgo }: PublicKeyAuthContext): boolean {
  const owner = ssh2.utils.parseKey(`${key.algo} ${key.data.toString('base64')}`)
  return !(owner instanceof Error) && owner.verify(blob ?? '', signature ?? '', hashAlgo) === true
}
