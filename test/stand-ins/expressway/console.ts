// The console over SSH: xStatus, xConfiguration, xCommand. It needs a terminal, shows no prompt, and ends answers by OK.
import { readFileSync } from 'node:fs'
import ssh2, { type Connection, type ServerChannel } from 'ssh2'
import { rewordingOf } from '../rewording/rewording.ts'
import type { Author, Database, Row } from './database.ts'
import { lists, product, type ListName } from './facts.ts'
import type { LogName } from './log.ts'
import type { Machine } from './machine.ts'
import { printed, statusOf, type Tree } from './status.ts'

const rewording = rewordingOf('expressway')
/** The paths of settings are names that scripts use, and so are not reworded. */
const reworded = (lines: string[]): string[] =>
  rewording
    .console(`${lines.join('\n')}\n`)
    .split('\n')
    .slice(0, -1)

export function serveConsole(machine: Machine): void {
  const { installation, log } = machine
  const greeting = ['', `Welcome to ${machine.database.get('SystemUnit Name')}`, `${product.name} ${product.version}`]
  const opening = [...greeting, `SW Release Date: ${product.releaseDate}`, '', ''].join('\r\n')
  let answers = 0

  const server = new ssh2.Server({ hostKeys: [readFileSync('/etc/expressway/ssh_host_key')], ident: 'OpenSSH_8.9' })
  server.on('connection', (client, info) => {
    const ip = info.ip.replace('::ffff:', '')
    const author: Author = { process: 'tsh', user: 'admin', from: ip }
    client.on('error', () => {})
    if (machine.protection.blocks(ip)) return void client.end()
    client.on('authentication', context => {
      // Passwords are asked for by PAM: as a question, not by the method "password" [choice].
      if (context.method !== 'keyboard-interactive') return context.reject(['publickey', 'keyboard-interactive'])
      context.prompt([{ prompt: 'Password: ', echo: false }], ([given]) => {
        // Root has no login here: the product refuses it until it is allowed on the console.
        const right = context.username === 'admin' && given === installation.password
        if (!right)
          log.event('sshd', [
            ['Event', 'Admin Session Login Failure'],
            ['User', context.username],
            ['Src-ip', ip],
          ])
        if (!right) machine.protection.failed(ip)
        if (right) context.accept()
        else setTimeout(() => context.reject(['publickey', 'keyboard-interactive']), 1500)
      })
    })
    client.on('ready', () => listen(client, author))
  })
  server.listen(22)

  function listen(client: Connection, author: Author): void {
    log.event('tsh', [
      ['Event', 'Admin Session Start'],
      ['User', author.user],
      ['Src-ip', author.from!],
    ])
    client.on('close', () =>
      log.event('tsh', [
        ['Event', 'Admin Session Finish'],
        ['User', author.user],
        ['Src-ip', author.from!],
      ]),
    )
    client.on('session', accept => {
      const session = accept()
      let terminal = false
      session.on('pty', accept => ((terminal = true), accept?.()))
      session.on('window-change', accept => accept?.())
      session.on('shell', accept => {
        const channel = accept()
        if (!terminal) return refuse(channel)
        channel.write(opening)
        converse(channel, author)
      })
      session.on('exec', (accept, _, { command }) => {
        const channel = accept()
        if (!terminal) return refuse(channel)
        channel.write(opening)
        void answer(command, author).then(text => {
          channel.write(text)
          channel.exit(0)
          channel.end()
        })
      })
    })
  }

  function refuse(channel: ServerChannel): void {
    channel.stderr.write('tsh: a terminal is required\n')
    channel.exit(1)
    channel.end()
  }

  function converse(channel: ServerChannel, author: Author): void {
    let line = ''
    let woken = false
    let busy = Promise.resolve()
    channel.on('error', () => {})
    channel.on('data', (data: Buffer) => {
      for (const sign of data.toString()) {
        if (sign === '\u0003' || sign === '\u0004') return void channel.end()
        if (sign === '\u007f' || sign === '\b') {
          if (line) channel.write('\b \b')
          line = line.slice(0, -1)
        } else if (sign === '\r' || sign === '\n') {
          const command = line.trim()
          line = ''
          busy = busy.then(async () => {
            channel.write('\r\n')
            // The first line wakes the console, whatever it says.
            if (!woken) return void ((woken = true), channel.write('OK\r\n\r\n'))
            if (/^(bye|exit|quit)$/i.test(command)) return void (channel.exit(0), channel.end())
            if (command) channel.write(await answer(command, author))
          })
        } else {
          line += sign
          channel.write(sign)
        }
      }
    })
  }

  async function answer(command: string, author: Author): Promise<string> {
    answers++
    // One peer of this cluster is slow now and then.
    const slow = installation.slowConsole && answers % 7 === 0 ? 6000 : 0
    await new Promise(resolve => setTimeout(resolve, 80 + slow))
    const [word = '', ...rest] = command.split(/\s+/)
    const argument = command.slice(word.length).trim()
    const verbs: Record<string, () => string[] | Promise<string[]>> = {
      xstatus: () => reworded(xStatus(machine, rest)),
      xconfiguration: () => xConfiguration(machine.database, argument, author),
      xcommand: () => xCommand(machine, argument, author).then(reworded),
      eventlog: () => last('event', rest[0]),
      configlog: () => last('configuration', rest[0]),
      networklog: () => last('network', rest[0]),
      help: () => ['xCommand', 'xConfiguration', 'xStatus', 'eventlog', 'configlog', 'networklog', 'bye'],
    }
    const matching = Object.keys(verbs).filter(verb => verb.startsWith(word.toLowerCase()))
    const verb =
      verbs[word.toLowerCase()] ?? (word.length > 4 && matching.length === 1 ? verbs[matching[0]!] : undefined)
    try {
      const lines = verb ? await verb() : undefined
      return [...(lines ?? [`Command not recognized: ${word}`, '']), lines ? 'OK' : 'ERROR', '', ''].join('\r\n')
    } catch (cause) {
      return [...reworded([(cause as Error).message]), '', 'ERROR', '', ''].join('\r\n')
    }
  }
  const last = (name: LogName, lines = '50'): string[] => log.last(name, Number(lines) || 50)
}

function xStatus(machine: Machine, path: string[]): string[] {
  const all = statusOf(machine)
  if (path[0] === '?' || path[0] === '??') return [...Object.keys(all), '']
  const narrowed = path.length ? narrow(all, path.join(' ').toLowerCase()) : all
  if (!Object.keys(narrowed).length) throw new Error(`No match on address expression "${path.join(' ')}"`)
  return Object.entries(narrowed).flatMap(([name, tree]) => printed(name, tree as Tree))
}

// "sip ethernet 1 ipv4" leaves that branch alone; "ethernet" leaves all that are numbered.
function narrow(tree: Tree, text: string): Tree {
  const found: Tree = {}
  for (const [key, value] of Object.entries(tree)) {
    const name = key.toLowerCase()
    if (text === name || name.replace(/ \d+$/, '') === text) found[key] = value
    else if (text.startsWith(`${name} `) && typeof value === 'object') {
      const below = narrow(value, text.slice(name.length + 1))
      if (Object.keys(below).length) found[key] = below
    }
  }
  return found
}

// All settings in one list, as `xConfiguration` shows them: figures in quotes, too, and nothing for an empty value.
export function flatSettings(database: Database): [string, string][] {
  const numbered = Object.entries(lists).flatMap(([list, { path }]) =>
    database
      .rows(list as ListName)
      .flatMap((row, i) =>
        Object.entries(row).map(([field, value]): [string, string] => [`${path} ${i + 1} ${field}`, value]),
      ),
  )
  const order = new Intl.Collator('en', { numeric: true })
  return [...Object.entries(database.settings()), ...numbered].sort(([a], [b]) => order.compare(a, b))
}

function xConfiguration(database: Database, argument: string, author: Author): string[] {
  const [, path = argument, value] = /^([^:"]+):\s*(.*)$/.exec(argument) ?? []
  const same = (other: string): boolean => other.toLowerCase() === path.trim().replace(/\s+/g, ' ').toLowerCase()
  const all = flatSettings(database)
  if (value === undefined) {
    const wanted = path.trim().replace(/\s+/g, ' ').toLowerCase()
    const found = all.filter(([name]) => !wanted || same(name) || name.toLowerCase().startsWith(`${wanted} `))
    if (!found.length && !/denylist|searchrules|domain/.test(wanted))
      throw new Error(`No match on address expression "${path}"`)
    return [...found.map(([name, text]) => `*c xConfiguration ${name}: ${text && `"${text}"`}`), '*c/end', '']
  }
  const name = all.find(([other]) => same(other))?.[0]
  if (!name) throw new Error(`No match on address expression "${path}"`)
  const text = value.replace(/^"(.*)"$/, '$1')
  checkValue(name, text)
  const list = Object.entries(lists).find(([, { path: start }]) => name.startsWith(`${start} `))
  if (!list) database.set(name, text, author)
  else {
    const [number = '', ...field] = name.slice(list[1].path.length + 1).split(' ')
    database.edit(list[0] as ListName, Number(number), { [field.join(' ')]: text }, author)
  }
  return ['']
}

export function checkValue(name: string, value: string): void {
  const rules: [RegExp, RegExp][] = [
    [/ConfigurationPrimary$/, /^[1-6]$/],
    [/TLSVerification$/, /^(Permissive|Enforcing)$/],
    [/IPVersion$/, /^IPv[46]$/],
    [/RestrictionPolicy Mode$/, /^(None|AllowList|DenyList|PolicyService)$/],
    [/Pattern Type$/, /^(Exact|Prefix|Suffix|Regex)$/],
    [/(H323|SIP|TCP|UDP|TLS|Maintenance|Interworking) Mode$/, /^(On|Off|RegisteredOnly)$/],
  ]
  const broken = rules.find(([names, values]) => names.test(name) && !values.test(value))
  if (broken) throw new Error(`Invalid value "${value}" for ${name}`)
}

async function xCommand(machine: Machine, argument: string, author: Author): Promise<string[]> {
  const { database, cluster } = machine
  // "Deny List Add" and "DenyListAdd" are the same command.
  const firstOption = argument.search(/[\w.]+\s*:/)
  const words = firstOption < 0 ? argument : argument.slice(0, firstOption)
  const command = words.replace(/\s+/g, '').toLowerCase()
  const given = [...argument.slice(words.length).matchAll(/([\w.]+)\s*:\s*(?:"([^"]*)"|(\S+))/g)]
  const options = Object.fromEntries(given.map(([, name, quoted, bare]) => [name!.toLowerCase(), quoted ?? bare ?? '']))

  for (const [list, { command: name, fields }] of Object.entries(lists)) {
    const rows = database.rows(list as ListName)
    if (command === `${name}add`.toLowerCase()) {
      const row: Row = {}
      for (const field of Object.keys(fields)) {
        const value = options[field.replaceAll(' ', '').toLowerCase()]
        if (value !== undefined) row[field] = value
        if (value !== undefined) checkValue(field, value)
      }
      const mandatory = Object.keys(fields)[0]!
      if (!row[mandatory])
        return result('Error', { Cause: `Missing mandatory parameter ${mandatory.replaceAll(' ', '')}` })
      return result('OK', { [`${name}Id`]: database.add(list as ListName, row, author) })
    }
    if (command === `${name}delete`.toLowerCase()) {
      const number = Number(options[`${name}id`.toLowerCase()])
      if (!rows[number - 1]) return result('Error', { Cause: `${name}Id out of range` })
      database.remove(list as ListName, number, author)
      return result('OK')
    }
  }
  if (command === 'forceconfigupdate') {
    await cluster.forceUpdate()
    return result('OK')
  }
  if (command === 'forcesystemkeyupdate') return result('OK')
  if (command === 'restart') machine.stop('Restart', author)
  else if (command === 'boot') machine.stop('Reboot', author)
  else return [`Command not recognized: ${words.trim() || argument}`, '']
  return result('OK')
}

function result(status: 'OK' | 'Error', values: Tree = {}): string[] {
  const lines = Object.entries(values).map(
    ([key, value]) => `    ${key}: ${typeof value === 'number' ? value : `"${value as string}"`}`,
  )
  return [`*r Result (status=${status}):${lines.length ? '' : ' /'}`, ...lines, '*r/end', '']
}
