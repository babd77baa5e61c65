// The readings of a healthy cluster, which are compared with its state at the end.
import { expect, test } from 'vitest'
import { readings } from '../../../../harness/systems/expressway/readings.ts'

const target = {
  nodes: [{ name: 'expc01', addresses: { public: '10.15.13.15' } }],
  web: {},
  workload: { prefix: 'hw' },
  alone: true,
}

async function factsOf(name, answer) {
  const access = { target, console: () => ({ run: async () => ({ stdout: answer }) }) }
  const reading = readings(target as never).find(each => each.name === name)
  const browser = {}
  return reading?.read({ target, access, browser, signal: new AbortController().signal } as never)
}

test('reports a console without settings, and a primary that matches no node', async () => {
  await expect(factsOf('settings', '\nOK\n')).rejects.toThrow('the console shows no settings')
  const other =
    '*c xConfiguration Alternates ConfigurationPrimary: 1\n*c xConfiguration Alternates Peer 1 Address: "10.1.1.1"\n*c/end\nOK\n'
  expect((await factsOf('cluster-settings', other))?.differs).toBe(
    'its primary is 10.1.1.1, which matches no node of the target',
  )
})
