// An appliance's SSH server, which records all that it is sent, and target files for such nodes.
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import ssh2, { type Connection, type ServerChannel } from 'ssh2'
import { readTargetText } from '../../../../../app/targets/target-file.ts'
import type { Access } from '../../../../../harness/access.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import { accessTo } from '../../../../../harness/systems/index.ts'

export interface Terminal {
  prompt: string
  /** shows the text, and waits for input that is not echoed */
  ask(text: string): Promise<string>
  close(): void
}

export type Commands = (line: string, terminal: Terminal) => string | Promise<string>

export interface Appliance extends Disposable {
  ssh: object
  /** each input, and each command of a session as `exec COMMAND` */
  received: string[]
  sessions: number
}

const keys = ssh2.utils.generateKeyPairSync('ecdsa', { bits: 256 })
export const password = 'Xk3-console-pw'
process.env.HAYWIRE_TEST_CONSOLE = password
export const passwordRef = 'env:HAYWIRE_TEST_CONSOLE'

/** `executes` answers a session's command with its exit code and stdout. Without it, every session is a console. */
export async function startAppliance(
  commands: Commands,
  executes?: (command: string) => [number, string],
): Promise<Appliance> {
  const clients: Connection[] = []
  const server = new ssh2.Server({ hostKeys: [keys.private] }, client => {
    clients.push(client)
    client.on('error', () => undefined).on('authentication', attempt => attempt.accept())
    client.on('session', accept => {
      appliance.sessions += 1
      const session = accept().on('pty', allow => allow())
      session.on('shell', open => void converse(open(), commands, appliance.received))
      session.on('exec', (open, _, { command }) => {
        appliance.received.push(`exec ${command}`)
        const channel = open()
        if (!executes) return void converse(channel, commands, appliance.received)
        const [code, stdout] = executes(command)
        channel.write(stdout)
        channel.exit(code)
        channel.end()
      })
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  const appliance: Appliance = {
    ssh: { host: '127.0.0.1', port, user: 'root', hostKey: keys.public, password: passwordRef },
    received: [],
    sessions: 0,
    [Symbol.dispose]() {
      for (const client of clients) client.end()
      server.close()
    },
  }
  return appliance
}

async function converse(channel: ServerChannel, commands: Commands, received: string[]): Promise<void> {
  const show = (text: string): void => void channel.write(text.replaceAll('\n', '\r\n'))
  channel.on('error', () => undefined).on('data', (input: Buffer) => received.push(String(input).replace(/\r$/, '')))
  const terminal: Terminal = {
    prompt: 'fw> ',
    ask(text) {
      show(text)
      return new Promise(resolve => channel.once('data', (input: Buffer) => resolve(String(input).trim())))
    },
    close: () => void channel.end(),
  }
  show('Authorized use only ->\n')
  for (;;) {
    const line = await terminal.ask(terminal.prompt)
    show(`${line}\n`)
    show(`${await commands(line, terminal)}\n`)
  }
}

/** The nodes are named a, b and c. */
export function fileWith(nodes: object[], more: object = {}): string {
  const named = nodes.map((node, index) => ({
    name: 'abc'[index],
    addresses: { public: `127.0.0.${index + 1}` },
    ...node,
  }))
  const file = { name: 'appliance', system: 'generic', nodes: named, endpoints: { web: { command: 'true' } }, ...more }
  return JSON.stringify(file, null, 1)
}

export function targetWith(nodes: object[], more?: object): GenericTarget {
  return readTargetText(Buffer.from(fileWith(nodes, more)), 'lab.yaml') as GenericTarget
}

export function accessWith(nodes: object[], more?: object): Access<GenericTarget> & AsyncDisposable {
  const access = accessTo(targetWith(nodes, more)) as Access<GenericTarget>
  return { ...access, [Symbol.asyncDispose]: () => access.close() }
}

export function consoleOf({ ssh }: Appliance, more: object = {}): object {
  return { ssh, console: { prompt: 'fw>', ...more } }
}
