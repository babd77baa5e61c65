// The server's log, in the form of syslog: on its disk, and on its screen.
import { appendFileSync } from 'node:fs'
import { onDisk } from './disk.ts'
import { settings } from './settings.ts'

export function log(program: string, message: string): void {
  const [, month, day, , time] = new Date()
    .toUTCString()
    .replace(/^(\w+), (\d+) (\w+)/, '$1 $3 $2')
    .split(' ')
  const line = `${month} ${day?.replace(/^0/, ' ')} ${time} ${settings.me.name} ${program}[${process.pid}]: ${message}\n`
  appendFileSync(onDisk('/var/log/messages'), line)
  process.stdout.write(line)
}
