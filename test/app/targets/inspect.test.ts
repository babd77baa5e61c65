// `target check` runs few commands at once, because costly ones would make each other time out on a healthy cluster.
import { once } from 'node:events'
import { createServer } from 'node:http'
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { inspectTarget } from '../../../app/targets/inspect.ts'
import { consoleOf, startAppliance, targetWith } from '../../harness/systems/generic/appliances/appliance.ts'
import { untilEnd } from '../../until-end.ts'

test('two tests run at once, and each has a result', async () => {
  const open = { now: 0, most: 0 }
  await using server = createServer((_, response) => {
    open.now += 1
    open.most = Math.max(open.most, open.now)
    void setTimeout(200).then(() => {
      open.now -= 1
      response.end('in sync')
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const check = { url: `http://127.0.0.1:${server.address().port}/`, expect: 'in sync' }
  const names = ['a', 'b', 'c', 'd', 'e']
  using node = await startAppliance(() => '')
  const target = targetWith([consoleOf(node)], { checks: Object.fromEntries(names.map(name => [name, check])) })

  const findings = await inspectTarget(target, { found: () => undefined, signal: untilEnd() })
  expect(findings.filter(({ what, works }) => works && what.startsWith('checks.')).map(({ what }) => what)).toEqual(
    names.map(name => `checks.${name}`),
  )
  expect(open.most).toBe(2)
})
