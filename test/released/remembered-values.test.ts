// An action sends a remembered value as 1.0.0 did, if the product's own output shows what the value means.
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { lab } from '../harness/systems/shared/step-lab.ts'

const written = (source: string): string => source.replaceAll('$V', '$HAYWIRE_VALUE_V')

async function labWith(output: string, extract: string) {
  const steps = lab()
  writeFileSync(`${steps.path}.out`, output)
  await steps.t.read({ command: `cat ${steps.path}.out`, extract }, { name: 'v' })
  return steps
}

async function api(): Promise<{ url: string; received: string[] }> {
  const received: string[] = []
  const server = createServer((request, response) => {
    if (request.method === 'GET') return void response.end(received.length === 1 ? 'made' : 'none')
    void text(request).then(body => response.end(String(received.push(`${request.url} ${body}`.trim()))))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, received }
}

test.for([
  ['{"self":"/api/jobs/7"}', '/api/([^"]+)', '/api/$V', '', '/api/jobs/7'],
  ['see /jobs/a%20b', String.raw`/jobs/(\S+)`, '/v2/jobs/$V/stop', '', '/v2/jobs/a%20b/stop'],
  ['see /jobs?id=YQ%3D%3D', String.raw`id=(\S+)`, '/stop?id=$V', '', '/stop?id=YQ%3D%3D'],
  [String.raw`{"motd":"a\nb"}`, '"motd":"([^"]+)', '/motd', '{"motd":"$V"}', String.raw`/motd {"motd":"a\nb"}`],
  // Only a name, or a part of another path
  ['Name: nightly/2', 'Name: (.+)', '/snapshots/$V', '', undefined],
  ['File: /backup/nightly/2', '/backup/(.+)', '/snapshots/$V', '', undefined],
  ['Name: a%20b', 'Name: (.+)', '/snapshots?name=$V', '', undefined],
  ['see /api/jobs/../users', '/api/(.+)', '/api/$V', '', undefined],
  ['see /api/jobs/nightly#2', '/api/(.+)', '/api/$V', '', undefined],
  [String.raw`Path: "C:\new"`, '"(.+)"', '/path', '{"path":"$V"}', undefined],
] as const)('%j, read by %j, goes to %s %s as %s', async ([output, extract, path, body, sent]) => {
  const [{ t, heal }, { url, received }] = await Promise.all([labWith(output, extract), api()])
  const request = { url: url + written(path), method: 'PUT', ...(body && { body: written(body) }) }
  const prove = { url, expect: 'made', absent: 'none' }
  await Promise.allSettled([t.run(request, { undo: request, prove })])
  expect((await heal()).left).toEqual([])
  expect(received).toEqual(sent === undefined ? [] : [sent, sent])
})

test.for([
  ['n1 n2', String.raw`printf '%s\n' $V`, ['n1', 'n2']],
  ['--mode sync', String.raw`printf '%s\n' $V`, ['--mode', 'sync']],
  ['in sync', 'case $V in "in sync") echo yes;; esac', ['yes']],
  ['nightly 2', String.raw`printf '%s\n' $V`, []],
  ['n1 backup', String.raw`printf '%s\n' $V`, []],
] as const)('%j in %j prints %j', async ([value, script, printed]) => {
  const { t, path, log } = await labWith(`Value: ${value}`, 'Value: (.+)')
  await Promise.allSettled([t.run(`${written(script)} >> ${path}`)])
  expect(log()).toEqual(printed)
})
