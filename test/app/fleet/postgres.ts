// A private PostgreSQL server for a test, from this machine's programs or, under `npm test`, from a container image. It
// listens only on a socket in its own folder.
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import Docker from 'dockerode'
import { latestTag } from '../../../harness/engine/images.ts'

/** Where the programs are, also in the image. */
const installed = '/usr/lib/postgresql/*/bin'
const programs = globSync(installed).toSorted().at(-1)
/** Socket of a container engine that has the image of SSM's servers: they have PostgreSQL. */
const engine = process.env.HAYWIRE_TEST_ENGINE

/** For `describe.skipIf`. */
export const noPostgres = programs === undefined && engine === undefined

/** It refuses to run as root. */
const nobody = 65_534

export interface Postgres extends AsyncDisposable {
  url: string
  /** Drops all connections, as a server does during an update. */
  restart(): Promise<void>
}

export async function startPostgres(): Promise<Postgres> {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-postgres-'))
  if (process.getuid?.() === 0) chownSync(folder, nobody, nobody)
  const machine = engine === undefined ? here(folder) : await inContainer(engine, folder)
  const data = join(folder, 'data')
  const log = join(folder, 'log')
  const run = async (script: string): Promise<void> => {
    const ended = await machine.run(`PATH="$(echo ${installed}):$PATH"; ${script} >> ${log} 2>&1 < /dev/null`)
    if (!ended) throw new Error(`${script} failed: ${readFileSync(log, 'utf8')}`)
  }
  const settings = `-k ${folder} -c listen_addresses= -c fsync=off`
  const control = (words: string): Promise<void> => run(`pg_ctl -D ${data} -w -o '${settings}' ${words}`)
  await run(`initdb -D ${data} -U haywire -A trust --no-sync -E UTF8`)
  await control('start')
  return {
    url: `postgresql://haywire@localhost/postgres?host=${encodeURIComponent(folder)}`,
    restart: () => control('restart -m fast'),
    async [Symbol.asyncDispose]() {
      await control('stop -m immediate')
      await machine.end()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

interface Machine {
  /** whether the script succeeded */
  run(script: string): Promise<boolean>
  end(): Promise<void>
}

function here(cwd: string): Machine {
  const as = process.getuid?.() === 0 ? { uid: nobody, gid: nobody } : {}
  return {
    run: script =>
      promisify(execFile)('sh', ['-c', script], { cwd, ...as }).then(
        () => true,
        () => false,
      ),
    end: async () => undefined,
  }
}

async function inContainer(socketPath: string, folder: string): Promise<Machine> {
  const container = await new Docker({ socketPath }).createContainer({
    Image: latestTag('ssm'),
    Entrypoint: ['sleep', 'infinity'],
    User: `${nobody}:${nobody}`,
    WorkingDir: folder,
    HostConfig: { Binds: [`${folder}:${folder}`], NetworkMode: 'none', Init: true },
  })
  await container.start()
  return {
    async run(script) {
      const exec = await container.exec({ Cmd: ['sh', '-c', script], AttachStdout: true })
      const stream = await exec.start({})
      await once(stream.resume(), 'end')
      return (await exec.inspect()).ExitCode === 0
    },
    end: () => container.remove({ force: true }),
  }
}
