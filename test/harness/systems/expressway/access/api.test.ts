// The password goes only to a peer whose certificate is trusted, and only once if it is wrong.
import { expect, test } from 'vitest'
import { clusterDigest, peersByRest, showsLogin, xmlAt } from '../../../../../harness/systems/expressway/access/api.ts'
import { untilEnd } from '../../../../until-end.ts'
import { certificate, serve } from '../../../probes/misbehaving-server.ts'

process.env.HAYWIRE_TEST_CA = certificate
process.env.HAYWIRE_TEST_PASSWORD = 'right'

async function peer(status: number, body: string, ca?: string) {
  const requests: unknown[] = []
  const server = await serve(({ url, headers: { host, authorization } }, response) => {
    requests.push({ url, host, authorization })
    response.writeHead(status).end(body)
  })
  const web = { username: 'admin', password: 'env:HAYWIRE_TEST_PASSWORD', port: server.port, ca }
  return Object.assign(server, {
    requests,
    target: { nodes: [{ name: 'expc01', addresses: { public: '127.0.0.1' } }], web },
  })
}

test('a rejected password is sent once', async () => {
  await using server = await peer(401, 'no', 'env:HAYWIRE_TEST_CA')
  for (const location of ['/Status', '/Configuration'])
    await expect(xmlAt(location, 'expc01', server.target, untilEnd())).rejects.toThrow('expc01 answered 401')
  expect(server.requests).toEqual([
    {
      url: '/getxml?location=%2FStatus',
      host: `127.0.0.1:${server.port}`,
      authorization: `Basic ${btoa('admin:right')}`,
    },
  ])
})

test('an untrusted peer is asked only for its login page', async () => {
  await using server = await peer(200, '<input name="password">')
  await expect(xmlAt('/Status', 'expc01', server.target, untilEnd())).rejects.toThrow(
    'certificate DEPTH_ZERO_SELF_SIGNED_CERT',
  )
  expect(await showsLogin('expc01', server.target, untilEnd())).toBe(true)
  expect(server.requests).toEqual([{ url: '/login', host: `127.0.0.1:${server.port}` }])
})

test.for([
  '',
  'System is busy',
  '<html><p>Log in</p></html>',
  '<Configuration><A>1</A>',
  '<Configuration/>',
  '<error>Busy</error>',
  '{"Message":"Busy"}',
])('%j is neither a configuration nor a list of peers', async body => {
  await using server = await peer(200, body, 'env:HAYWIRE_TEST_CA')
  await expect(clusterDigest('expc01', server.target, untilEnd())).rejects.toThrow(/expected|nothing at/)
  await expect(peersByRest('expc01', server.target, untilEnd())).rejects.toThrow(/expected a list|JSON/)
})
