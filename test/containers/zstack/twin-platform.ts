// The platform of the twin's management VM, on this host and without hosts that answer.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'

const program = `import asyncio, hashlib, socket, sys
sys.path.insert(0, sys.argv[1])
import api, store, web
platform = {'address': '127.0.0.1', 'password': hashlib.sha512(b'password').hexdigest(), 'hosts': ['10.10.10.5', '10.10.10.10'], 'storage': '10.10.10.1'}
async def main():
    with socket.create_server(('127.0.0.1', 0)) as free:
        port = free.getsockname()[1]
    await web.serve(port, api.Api(store.Store(sys.argv[2]), platform).answer)
    print(port, flush=True)
    await asyncio.sleep(3600)
asyncio.run(main())`
const software = join(import.meta.dirname, '../../../containers/zstack/node/usr/lib/mnvm/root/srv')

/** Starts the platform until the test file ends, and returns its `managementVm` settings. */
export async function startPlatform() {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
  const platform = spawn('python3', ['-B', '-c', program, software, join(folder, 'platform.jsonl')], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  afterAll(() => {
    platform.kill()
    rmSync(folder, { recursive: true })
  })
  const [port] = await once(platform.stdout, 'data')
  process.env.HAYWIRE_TEST_PASSWORD = 'password'
  return {
    api: `http://127.0.0.1:${Number(port)}`,
    username: 'admin',
    password: 'env:HAYWIRE_TEST_PASSWORD',
  } as const
}
