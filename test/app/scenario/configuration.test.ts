// The product's configuration is on disk before the first fault; what is another in the end is told, once, with the way
// back.
import { writeFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { compareConfiguration, configurationLeft, noteConfiguration } from '../../../app/scenario/configuration.ts'
import { systemOf } from '../../../harness/systems/index.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime } from '../../until-end.ts'

beforeEach(simulateTime)

const signal = new AbortController().signal
const cib = ({ constraints = '', policy = 'stop', maintenance = 'false' } = {}) => `<cib>
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="policy" name="no-quorum-policy" value="${policy}"/>
        <nvpair id="fence" name="password" value="sesame"/>
        <nvpair id="m" name="maintenance-mode" value="${maintenance}"/>
      </cluster_property_set>
    </crm_config>
    <constraints>
      <rsc_location id="first" rsc="db" node="a" score="1"/>
${constraints}    </constraints>
  </configuration>
  <status/>
</cib>
`
const banned = '      <rsc_location id="cli-ban-vip-on-a" rsc="vip" node="a" score="-INFINITY"/>\n'

/** A cluster whose first node is away. */
function cluster(more = {}) {
  const files = runFiles()
  const now = { text: cib() }
  const target = { ...memoryTarget, twin: false, ...more }
  const root = node => ({
    run: async () => {
      if (node === 'primary-node') throw new Error('unreachable')
      return { code: 0, stdout: now.text, stderr: '', tookMs: 1 }
    },
  })
  return { ...files, now, parts: { target, access: { target, root }, journal: files.journal, by: 'harness' } }
}

test('what changed is told with the commands that undo it, and what is as before is not', async () => {
  const { folder, now, parts, journal } = cluster()
  await noteConfiguration(parts, folder, signal)
  const path = join(folder, 'configuration.txt')
  expect(readFileSync(path, 'utf8').replace(/…#\w{4}/, '…'))
    .toBe(`<rsc_location id="first" rsc="db" node="a" score="1"/>
</cluster_property_set>
<cluster_property_set id="options">
<nvpair id="fence" name="password" value="…"/>
<nvpair id="policy" name="no-quorum-policy" value="stop"/>
`)
  expect(journal.read().configuration).toMatchObject({ phase: 'noted', path })
  expect(await compareConfiguration(parts, signal)).toEqual({ healed: [], left: [] })
  expect(journal.read().configuration).toMatchObject({ phase: 'as-before' })

  now.text = cib({ constraints: banned, maintenance: 'true', policy: 'ignore' })
  const { left } = await compareConfiguration(parts, signal)
  expect(left).toEqual([
    [
      'the configuration of the cluster may have changed: <rsc_location id="cli-ban-vip-on-a" rsc="vip" node="a" score="-INFINITY"/> came; <nvpair id="policy" name="no-quorum-policy" value="ignore"/> came; maintenance came; <nvpair id="policy" name="no-quorum-policy" value="stop"/> went',
      '  by hand: pcs constraint remove cli-ban-vip-on-a',
      '  by hand: pcs property set maintenance-mode=false; pcs node unmaintenance --all',
      '  by hand: pcs cluster edit',
      "  saved copy: configuration.txt in the run's folder",
    ].join('\n'),
  ])
  expect(journal.read().configuration).toMatchObject({ phase: 'changed', by: 'harness' })
})

test('of a run that died the guardian says it, and then `haywire heal` to a person, once', async () => {
  const { folder, now, parts } = cluster()
  await noteConfiguration(parts, folder, signal)
  now.text = cib({ constraints: banned })
  const told = [expect.stringContaining('by hand: pcs constraint remove cli-ban-vip-on-a')]
  expect((await configurationLeft({ ...parts, by: 'guardian' })).left).toEqual(told)
  expect((await configurationLeft({ ...parts, by: 'heal' })).left).toEqual(told)
  expect((await configurationLeft({ ...parts, by: 'heal' })).left).toEqual([])
})

test('the configuration is not saved for a twin, or without a root shell', async () => {
  const nodes = memoryTarget.nodes.map(({ root: _, ...node }) => node)
  for (const more of [{ twin: true }, { nodes }]) {
    const { folder, parts, journal } = cluster(more)
    await noteConfiguration(parts, folder, signal)
    expect(journal.read()).not.toHaveProperty('configuration')
    expect(await compareConfiguration(parts, signal)).toEqual({ healed: [], left: [] })
  }
})

test('the consoles of others show it without one', async () => {
  const read = (system, answers) => {
    const target = { ...memoryTarget, system }
    const console = () => ({ run: async command => ({ code: 0, stdout: answers[command], stderr: '', tookMs: 1 }) })
    return systemOf(target).configuration.read({ target, console }, signal)
  }
  const settings = 'xConfiguration Alternates ConfigurationPrimary: "1"'
  expect(await read('expressway', { 'xConfiguration Alternates': `*c ${settings}\n*c/end\nOK\n` })).toEqual([settings])
  expect(systemOf({ system: 'expressway' }).configuration.undo({ came: [], went: [settings] })).toEqual([settings])
  const status = readFileSync(
    join(import.meta.dirname, '../../harness/systems/zstack/parse/transcripts/status-conf.txt'),
    'utf8',
  )
  expect(await read('zstack', { 'zsha status-conf': status })).toContain('  "MemorySizeInGB": 8,')
})

test('a changed secret is a change, but a copy without fingerprints still matches', async () => {
  const { folder, now, parts } = cluster()
  const read = () => systemOf(parts.target).configuration.read(parts.access, signal)
  const before = await read()
  await noteConfiguration(parts, folder, signal)
  writeFileSync(join(folder, 'configuration.txt'), `${before.join('\n').replace(/…#\w+/, '…')}\n`)
  expect(await compareConfiguration(parts, signal)).toEqual({ healed: [], left: [] })
  now.text = now.text.replace('sesame', 'barley')
  expect(await read()).not.toEqual(before)
})
