// A router with Cisco's Smart Agent, whose transport points to the VIP. It runs one command for each SSH session.
// `show license all` follows the public transcripts of ASA and IOS XE 16.
import { readFileSync } from 'node:fs'
import { request } from 'node:https'
import { hostname } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import ssh2 from 'ssh2'
import { rewordingOf } from '../rewording/rewording.ts'
import { choice } from './choices.ts'
import { hostKey } from './host-key.ts'

const { vip, password } = JSON.parse(readFileSync('/etc/ssm/product.json', 'utf8')) as Record<string, string>
const uses = { 'CSR 1KV AX 1G': 1, 'CSR 1KV Memory 4G': 2 }
let status = 'UNREGISTERED'

new ssh2.Server({ hostKeys: [hostKey()], ident: 'Cisco-1.25' }, client => {
  client.on('error', () => client.end())
  client.on('authentication', login => {
    if (login.username === 'admin' && login.method === 'password' && login.password === password) login.accept()
    else login.reject(['password'])
  })
  client.on('session', accept =>
    accept().on('exec', (yes, _no, { command }) => {
      const channel = yes()
      channel.write(
        rewordingOf('ssm')
          .console(`${run(command)}\n`)
          .replaceAll('\n', '\r\n'),
      )
      channel.exit(0)
      channel.end()
    }),
  )
}).listen(22, '0.0.0.0')

function run(command: string): string {
  if (command === 'show license all') return shown()
  if (command.startsWith(`${choice.register} `)) {
    if (status === 'REGISTERED') return '% The agent is already registered. Use the option force.'
    status = 'REGISTERING - REGISTRATION IN PROGRESS'
    void send('register', command.split(' ').at(-1)).then(accepted => {
      status = accepted ? 'REGISTERED' : 'UNREGISTERED - REGISTRATION FAILED'
    })
    return "Registration process is in progress. Use the 'show license status' command to check the progress and result"
  }
  const message = { 'license smart renew auth': 'renew', 'license smart deregister': 'deregister' }[command]
  if (!message) return "% Invalid input detected at '^' marker."
  if (status === 'REGISTERED') void send(message)
  if (message === 'deregister') status = 'UNREGISTERED'
  return ''
}

async function send(message: string, token?: string): Promise<boolean> {
  await delay(choice.productAnswerMs)
  return new Promise(accepted => {
    // The simulator has no licensing CA.
    const options = { method: 'POST', agent: false, rejectUnauthorized: false, signal: AbortSignal.timeout(10_000) }
    request(`https://${vip}${choice.productPath}`, options, answer => accepted(answer.resume().statusCode === 200))
      .on('error', () => accepted(false))
      .end(JSON.stringify({ message, token, name: hostname(), type: 'CSR1KV', uses }))
  })
}

function shown(): string {
  const state = status === 'REGISTERED' ? 'OUT OF COMPLIANCE' : 'EVAL MODE'
  const licences = Object.entries(uses).map(
    ([name, count]) =>
      `${name} (${name.replaceAll(' ', '_')}):\n  Count: ${count}\n  Version: 1.0\n  Status: ${state}\n`,
  )
  return `Smart Licensing Status
======================

Smart Licensing is ENABLED

Registration:
  Status: ${status}

License Authorization: 
  Status: ${state}

Transport:
  Type: Callhome

License Usage
==============

${licences.join('\n')}
Product Information
===================
UDI: PID:CSR1000V,SN:9NORTHWIND1`
}
