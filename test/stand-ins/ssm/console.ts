// The SSH login of `admin`: a Linux shell that can do little, and the product's console behind `onprem-console`.
import ssh2 from 'ssh2'
import { rewordingOf } from '../rewording/rewording.ts'
import { choice } from './choices.ts'
import type { Cluster } from './cluster.ts'
import { haCommands, lastLogin } from './commands.ts'
import type { Database } from './database.ts'
import { hostKey } from './host-key.ts'
import { log } from './log.ts'
import { ports, settings } from './settings.ts'
import { Terminal } from './terminal.ts'

const rewording = rewordingOf('ssm')

export function openConsole(cluster: Cluster, database: Database): void {
  const server = new ssh2.Server({ hostKeys: [hostKey()], ident: 'OpenSSH_7.4' }, client => {
    client.on('error', () => client.end())
    client.on('authentication', request => {
      const right = request.username === 'admin' && request.method === 'password'
      if (right && request.password === settings.password) request.accept()
      else request.reject(['publickey', 'password'])
    })
    client.on('session', accept => {
      let kind = ''
      const session = accept()
      session.on('pty', (yes, _no, { term }: { term?: string }) => {
        kind = term ?? 'dumb'
        yes?.()
      })
      session.on('window-change', yes => yes?.())
      session.on('env', yes => yes?.())
      session.on('shell', yes => {
        const terminal = new Terminal(yes(), kind)
        terminal.print(`${lastLogin()}\n`)
        void shell(terminal).then(code => terminal.end(code))
      })
      session.on('exec', (yes, _no, { command }) => {
        const terminal = new Terminal(yes(), kind)
        void run(command, terminal).then(code => terminal.end(code))
      })
    })
  })
  const host = settings.loopback ? settings.me.public : '0.0.0.0'
  server.listen(ports.ssh, host, () => log('sshd', `Server listening on ${host} port ${ports.ssh}.`))

  async function shell(terminal: Terminal): Promise<number> {
    const titled = terminal.kind.startsWith('xterm') ? `\x1b]0;admin@${settings.me.name}:~\x07` : ''
    let code = 0
    for (;;) {
      const line = await terminal.ask(terminal.kind ? `${titled}[admin@${settings.me.name} ~]$ ` : '')
      if (line === undefined || /^\s*(exit|logout)\b/.test(line)) return code
      code = await run(line, terminal)
    }
  }

  async function run(line: string, terminal: Terminal): Promise<number> {
    const [command = '', ...words] = line.trim().split(/\s+/)
    const answers: Record<string, () => string> = {
      '': () => '',
      date: () => `${new Date().toUTCString()}\n`,
      echo: () => `${words.join(' ').replace(/^(['"])(.*)\1$/, '$2')}\n`,
      hostname: () => `${settings.me.name}\n`,
      id: () => 'uid=1000(admin) gid=1000(admin) groups=1000(admin),10(wheel)\n',
      ls: () => '',
      pwd: () => '/home/admin\n',
      whoami: () => 'admin\n',
    }
    if (command === 'onprem-console') return console(terminal)
    if (command === 'sudo') {
      if (!(await terminal.sudo())) return 1
      terminal.print(
        `Sorry, user admin is not allowed to execute '${words.join(' ')}' as root on ${settings.me.name}.\n`,
      )
      return 1
    }
    const answer = Object.hasOwn(answers, command) ? answers[command] : undefined
    terminal.print(answer ? answer() : `-bash: ${command}: command not found\n`)
    return answer ? 0 : 127
  }

  async function console(terminal: Terminal): Promise<number> {
    const commands = haCommands(cluster, database)
    terminal.completes = Object.keys(commands)
    terminal.print(`${choice.consoleBanner}\n`)
    for (;;) {
      const line = await terminal.ask(choice.consolePrompt)
      const name = line?.trim()
      if (name === undefined || name === 'exit' || name === 'quit') break
      const command = Object.hasOwn(commands, name) ? commands[name] : undefined
      if (command) await terminal.reworded(rewording, () => command(terminal))
      else if (name) terminal.print(`${choice.unknownCommand}${name}\n`)
    }
    terminal.completes = []
    return 0
  }
}
