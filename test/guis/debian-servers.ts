// Runs HAProxy and RabbitMQ from Debian's unpacked packages, on loopback, until the end of a test file.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { globSync, mkdirSync, mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { eventually } from '../../harness/time/eventually.ts'

export interface Server extends AsyncDisposable {
  url: string
}

/** scripts/test-guis.ts sets it, and gives the tests a network of their own, in which these ports are free. */
const root = process.env.HAYWIRE_DEBIAN_ROOT ?? ''

/** Its backend `web` has the servers `web-1`, which is up, and `web-2`, which is down. */
export function startHaproxy(): Promise<Server> {
  return started('http://127.0.0.1:8404/stats', (folder, run) => {
    const config = `
      defaults
        mode http
        timeout connect 5s
        timeout client 1m
        timeout server 1m
      frontend stats
        bind 127.0.0.1:8404
        stats enable
        stats uri /stats
        stats admin if TRUE
      backend web
        server web-1 127.0.0.1:8404 check inter 5s
        server web-2 127.0.0.1:8405 check inter 5s
      backend api
        server web-2 127.0.0.1:8404 check inter 5s\n`
    writeFileSync(join(folder, 'haproxy.cfg'), config)
    run(join(root, 'usr/sbin/haproxy'), ['-db', '-q', '-f', 'haproxy.cfg'])
  })
}

export function startRabbitmq(): Promise<Server> {
  return started('http://127.0.0.1:15672/', (folder, run) => {
    const erlang = join(root, 'usr/lib/erlang')
    const [programs = ''] = globSync(join(erlang, 'erts-*/bin'))
    // Debian's `erl` knows only the installed folder.
    mkdirSync(join(folder, 'bin'))
    writeFileSync(join(folder, 'bin/erl'), '#!/bin/sh\nexec "$BINDIR/erlexec" "$@"\n', { mode: 0o755 })
    writeFileSync(join(folder, 'plugins'), '[rabbitmq_management].\n')
    const config = [
      'listeners.tcp = none',
      'management.tcp.ip = 127.0.0.1',
      'distribution.listener.interface = 127.0.0.1',
    ]
    writeFileSync(join(folder, 'rabbitmq.conf'), `${config.join('\n')}\n`)
    run(join(programs, 'epmd'), ['-address', '127.0.0.1'])
    run(join(root, 'usr/lib/rabbitmq/bin/rabbitmq-server'), [], {
      PATH: `${join(folder, 'bin')}:${process.env.PATH}`,
      HOME: folder,
      ROOTDIR: erlang,
      BINDIR: programs,
      EMU: 'beam',
      PROGNAME: 'erl',
      // Waiting by spinning starves a small host.
      RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none',
      ERL_EPMD_ADDRESS: '127.0.0.1',
      RABBITMQ_NODENAME: 'rabbit@localhost',
      RABBITMQ_CONF_ENV_FILE: '/dev/null',
      RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq.conf'),
      RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
      RABBITMQ_MNESIA_BASE: join(folder, 'data'),
      RABBITMQ_LOG_BASE: join(folder, 'log'),
    })
  })
}

type Run = (program: string, words: string[], env?: Record<string, string>) => void

async function started(url: string, start: (folder: string, run: Run) => void): Promise<Server> {
  if (root === '') throw new Error('Run these tests with `node scripts/test-guis.ts`.')
  await using undo = new AsyncDisposableStack()
  const { path } = undo.use(mkdtempDisposableSync(join(tmpdir(), 'haywire-gui-')))
  const life = new AbortController()
  start(path, (program, words, env) => {
    const child = spawn(program, words, {
      cwd: path,
      env: { LD_LIBRARY_PATH: join(root, 'usr/lib/x86_64-linux-gnu'), LANG: 'C.UTF-8', ...env },
      stdio: ['ignore', 'inherit', 'inherit'],
    })
    const ended = once(child, 'exit').finally(() => life.abort(new Error(`${program} has ended`)))
    undo.defer(async () => {
      child.kill()
      await ended
    })
  })
  await eventually(
    `${url} answers`,
    async signal => {
      const { ok, status } = await fetch(url, { signal })
      return { value: undefined, satisfied: ok, observed: String(status) }
    },
    { within: '10min', every: '500ms', signal: life.signal },
  )
  const kept = undo.move()
  return { url, [Symbol.asyncDispose]: () => kept.disposeAsync() }
}
