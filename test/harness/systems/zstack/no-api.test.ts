// Without quorum nothing may respond at the management VM's address, not even with an error.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Story } from '../../../../harness/scenario/steps/story.ts'
import { ZstackApi } from '../../../../harness/systems/zstack/access/api.ts'
import { Zstack } from '../../../../harness/systems/zstack/expectations/expectations.ts'
import { runFiles } from '../../../run-files.ts'

test('an API that refuses every request counts as a response, but a closed port does not', async () => {
  const server = createServer((_request, response) => response.writeHead(503).end('{}')).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const zstack = clientOf(server.address().port)
  await expect(zstack.expectNoApi({})).rejects.toThrow('it answers')
  server.close()
  await once(server, 'close')
  await zstack.expectNoApi({})
})

function clientOf(port) {
  process.env.HAYWIRE_TEST_PASSWORD = 'password'
  const { history, folder } = runFiles()
  const { signal } = new AbortController()
  const api = `http://127.0.0.1:${port}`
  return new Zstack({
    cluster: { target: { bounds: {} } },
    story: new Story({ scenario: 'zstack/x', history, evidenceDir: join(folder, 'evidence'), signal, without: [] }),
    api: new ZstackApi({ managementVm: { api, username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD' } }),
  })
}
