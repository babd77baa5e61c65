// Tests reads and steps on real GUIs: three component libraries from npm, and HAProxy and RabbitMQ from Debian. Any
// words go to Vitest.
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { unpackDebian } from './archive/debian.ts'
import { required, script, shown } from './stages.ts'

const libraries = 'test/guis/libraries'

await script(async () => {
  await required('the component libraries')`npm ci --ignore-scripts --prefix ${libraries}`
  await required('their GUIs')`node ${libraries}/build.js`
  await using work = await mkdtempDisposable(join(tmpdir(), 'haywire-guis-'))
  // Unpacked, and not installed, so that no service starts.
  const { root } = await unpackDebian(['haproxy', 'rabbitmq-server'], work.path)
  const vitest = ['vitest', 'run', '--config', 'test/guis/vitest.config.ts', ...process.argv.slice(2)]
  // A network that has only loopback keeps the servers private.
  const isolated = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh']
  const { ok } = await shown('the tests', { group: true })`env HAYWIRE_DEBIAN_ROOT=${root} ${isolated} ${vitest}`
  return { code: ok ? 0 : 1 }
})
