// A healthy cluster that calls things otherwise, or does not show all, is asked first: what differs is told, and its file
// can say so.
import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { proposalsFor, writeAccepted } from '../../../app/cli/target/accept.ts'
import { lackingFor } from '../../../app/catalogue/capabilities.ts'
import { readAll, uncheckedBy } from '../../../app/scenario/readings.ts'
import { systems } from '../../../harness/systems/index.ts'
import { wordingOf } from '../../../harness/systems/contract/labels.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { temporaryFolder } from '../../reports/literal.ts'

const words = {
  message: { is: 'Message', source: 'the guide' },
  alarms: { is: ['Alarms', 'Alerts'], source: 'it, too' },
}

/** A system whose pages have these heads. */
function showing(...heads) {
  const { readings } = systems.ssm
  onTestFinished(() => void (systems.ssm.readings = readings))
  const page = (name, key) => ({
    name,
    called: `the ${name}`,
    source: 'the guide',
    async read({ target }) {
      const wanted = wordingOf(words, target)[key]
      if (wanted.some(head => heads.includes(head))) return { told: 'as expected', facts: { [name]: 'x' } }
      const [other] = heads
      return { told: '', differs: `no ${wanted[0]}`, ...(other ? { instead: { [key]: other } } : {}) }
    },
  })
  systems.ssm.readings = () => [
    page('event-log', 'message'),
    page('alarm-list', 'alarms'),
    {
      name: 'backups',
      called: 'the backups',
      source: 'the guide',
      node: 'primary-node',
      read: async () => {
        throw new Error('404')
      },
    },
  ]
  return target => readAll(target, { signal: new AbortController().signal, only: ({ name }) => name !== 'machine' })
}

test('what has another name is read by it; what cannot be read is not watched', async () => {
  const read = showing('Description', 'Alerts')
  const findings = await read(memoryTarget)
  expect(findings.map(({ reading, differs }) => [reading, differs])).toEqual([
    ['event-log', 'no Message'],
    ['alarm-list', undefined],
    ['backups', '404'],
  ])
  const anew = []
  const accepted = await proposalsFor(memoryTarget, findings, async (target, names) => {
    anew.push(...names)
    return (await read(target)).filter(({ reading }) => names.has(reading))
  })
  expect(anew).toEqual(['event-log'])
  expect(accepted).toEqual({ words: { message: 'Description' }, unwatched: { backups: 'primary-node: 404' } })
})

test('a name that does not help is not proposed', async () => {
  const findings = [{ reading: 'event-log', told: '', differs: 'no Message', instead: { message: 'Time' } }]
  expect(await proposalsFor(memoryTarget, findings, async () => findings)).toEqual({
    words: {},
    unwatched: { 'event-log': 'no Message' },
  })
})

test('its file keeps what else it says', () => {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-accept-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'lab-7.yaml')
  writeFileSync(file, '# mine\nname: lab-7 # the old one\nwords: { alarms: Warnings }\n')
  writeAccepted(file, { words: { message: 'Description' }, unwatched: { backups: 'primary-node: 404' } })
  expect(readFileSync(file, 'utf8')).toBe(`# mine
name: lab-7 # the old one
words: { alarms: Warnings, message: Description }
notChecked:
  backups: "primary-node: 404"
`)
})

test('whoever needs what cannot be read is told why', async () => {
  const read = showing('Alerts')
  const target = { ...memoryTarget, unwatched: uncheckedBy(await read(memoryTarget)) }
  expect(lackingFor(target, { needs: ['event-log', 'power'] })).toBe(
    'the event-log cannot be read on this target: no Message',
  )
  expect(lackingFor(target, { needs: ['alarm-list'] })).toBeUndefined()
})

test('if the additions find no room on the disk, the file stays as it was', () => {
  const file = join(temporaryFolder(), 'lab.yaml')
  writeFileSync(file, 'name: lab\n')
  const module = join(import.meta.dirname, '../../../app/cli/target/accept.ts')
  const code = `(await import('${module}')).writeAccepted('${file}', { words: { a: 'x'.repeat(9999) } })`
  const limited = ['-c', 'ulimit -f 1; exec "$@"', 'sh', process.execPath, '-e', code]
  expect(spawnSync('sh', limited, { encoding: 'utf8' }).stderr).toContain('EFBIG')
  expect(readFileSync(file, 'utf8')).toBe('name: lab\n')
})
