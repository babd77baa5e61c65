// Commands that are installed in a machine and answered by its daemon.
import { chmodSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { rewordingOf } from '../rewording/rewording.ts'
import { onLine } from './lines.ts'

export type Terminal = { out(text: string): void; err(text: string): void }
/** Prints, and returns the exit code. */
export type Program = (words: string[], terminal: Terminal) => number | Promise<number>

export function install(programs: Record<string, Program>) {
  for (const path of Object.keys(programs)) {
    rmSync(path, { force: true })
    writeFileSync(path, `#!/bin/sh\nexec perl ${import.meta.dirname}/cli.pl ${path} "$@"\n`)
    chmodSync(path, 0o755)
  }
  createServer(socket => {
    socket.on('error', () => undefined)
    const send = (part: object) => socket.writable && socket.write(`${JSON.stringify(part)}\n`)
    onLine(socket, line => {
      void (async () => {
        const [path, ...words] = JSON.parse(line) as string[]
        const terminal = { out: (out: string) => send({ out }), err: (err: string) => send({ err }) }
        const code = await Promise.resolve(programs[path!]!(words, terminal)).catch((error: Error) => {
          terminal.err(`${error.message}\n`)
          return 1
        })
        send({ code })
        socket.end()
      })()
    })
  }).listen('/run/commands.sock')
}

export function reworded(program: Program): Program {
  const rewording = rewordingOf('zstack')
  return async (words, terminal) => {
    terminal.out(rewording.before)
    const code = await program(words, { ...terminal, out: text => terminal.out(rewording.lines(text)) })
    terminal.out(rewording.after)
    return code
  }
}

/** The usual ways to switch a machine off or to start it again, two seconds later. */
export function powerCommands(before: () => Promise<unknown>): Record<string, Program> {
  const end = (code: number) => {
    setTimeout(() => void before().finally(() => process.exit(code)), 2000)
    return 0
  }
  const off: Program = words => end(words.some(word => /^(-r|--reboot|6)$/.test(word)) ? 3 : 0)
  return {
    '/usr/sbin/shutdown': (words, terminal) => {
      if (words.length === 0 || words.some(word => /^(-h|-r|-P|now|\+0)$/.test(word))) return off(words, terminal)
      terminal.err(`Failed to parse time specification: ${words.at(-1)}\n`)
      return 1
    },
    '/usr/sbin/poweroff': off,
    '/usr/sbin/halt': off,
    '/usr/sbin/init': off,
    '/usr/sbin/reboot': () => end(3),
  }
}
