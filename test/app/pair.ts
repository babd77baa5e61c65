// A pair of servers of this process: their consoles answer as those of a real pair, and nothing else is there.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { startSshServer, type TestServer } from '../harness/access/ssh/ssh-server.ts'

export interface Pair extends AsyncDisposable {
  active: TestServer
  standby: TestServer
}

const transcripts = join(import.meta.dirname, '../harness/systems/ssm/parse/transcripts')

export async function startPair(): Promise<Pair> {
  const console = (transcript: string): Record<string, string> => ({
    ha_status: readFileSync(join(transcripts, transcript), 'utf8')
      .replaceAll('10.10.10.5', '127.0.0.2')
      .replaceAll('10.10.10.10', '127.0.0.3')
      .replaceAll('192.168.1.5', '127.0.1.3'),
  })
  const active = await startSshServer({ host: '127.0.0.2', answers: console('active.txt') })
  const standby = await startSshServer({ host: '127.0.0.3', answers: console('standby.txt') })
  return {
    active,
    standby,
    async [Symbol.asyncDispose]() {
      await active[Symbol.asyncDispose]()
      await standby[Symbol.asyncDispose]()
    },
  }
}
