// `target new` asks only about the topics that the user chose, and keeps only answers that make a valid file.
import { expect, test } from 'vitest'
import { Answers } from '../../../app/cli/target/answers.ts'
import { chooseTopics } from '../../../app/cli/target/topics.ts'
import { readAnswers } from '../../../app/cli/target/try-out.ts'
import { generic } from '../../../harness/systems/generic/system.ts'
import { pair } from '../../harness/systems/generic/pair.ts'

const basics = { name: 'lab', system: 'described', nodes: pair.nodes, endpoints: { web: 'http://127.0.0.1/' } }
const onNodes = { isPrimary: 'lead', healthCheck: 'well', stop: 'stop', start: 'start' }

/** Returns what the answers added. A trial works unless the target has the command `wrong`. */
async function answered(typed: (string | boolean)[], more: object = { onNodes }, flags: string[] = []) {
  const left = [...typed]
  const said: string[] = []
  const next = async (question: string, usual?: string) => {
    if (left.length === 0) throw new Error(`no answer for: ${question}`)
    const answer = left.shift()
    return answer === '' ? usual : answer
  }
  const answers = new Answers(flags, { ask: next, confirm: next } as never)
  Object.assign(answers.content, structuredClone({ ...basics, ...more }))
  const looks = target =>
    generic.setup.looks(target).map(({ key }) => ({
      key,
      see: async () => (JSON.stringify(target).includes('"wrong"') ? Promise.reject(new Error('exit 1')) : key),
    }))
  const ask = await chooseTopics({ ...generic.setup, looks } as never, answers, line => said.push(line))
  for (const { key } of generic.setup.asks) await ask(key)
  await ask()
  expect(left).toEqual([])
  expect(readAnswers(answers)).toHaveProperty('value')
  return { content: answers.content, said: said.filter(line => line.startsWith('  ')).map(line => line.trim()) }
}

test('one Enter skips all topics', async () => {
  expect(await answered([''])).toEqual({ content: { ...basics, onNodes }, said: [] })
})

test.each([
  [
    ['witnesses, Sites', false, true, 'votes', 'east', 'west'],
    { nodes: [{ site: 'east' }, { role: 'witness', site: 'west' }], onWitnesses: { healthCheck: 'votes' } },
    ['onWitnesses.healthCheck', 'nodes.site'],
  ],
  [['active-active'], { activeActive: true }, ['onNodes.holds']],
  [
    ['guarantees', 'fencing minority-holds-nothing'],
    { guarantees: ['no-primary-without-quorum', 'fencing'] },
    ['guarantees.fencing'],
  ],
  [
    ['reads module', import.meta.filename, '200', '8', 'linearizable'],
    { workload: { prefix: 'hw', module: import.meta.filename, connections: '8' }, guarantees: ['linearizable'] },
    ['workload.module'],
  ],
  [
    ['replication', 'upstream', '2s'],
    { onNodes: { replicatesFrom: 'upstream' }, limits: { dataLoss: '2s' } },
    ['onNodes.replicatesFrom'],
  ],
  [['all-members'], { quorumReturnsWith: 'all-members', guarantees: ['no-primary-without-quorum'] }, []],
  [['empty-disk', 'empty', 'wipe'], { onNodes: { isEmpty: 'empty', wipe: 'wipe' } }, ['onNodes.isEmpty']],
  [
    ['in-sync', '', 'licctl', true, '', '', '^Checked', true, ''],
    { inSync: { licence: { command: 'licctl', ignore: '^Checked', confidential: true } } },
    ['inSync.licence'],
  ],
  [
    ['checks', 'gui', 'http://NODE/', true, '', 'Cluster > Nodes', '', 'Online', '', '', 'primary', 'before after', ''],
    {
      checks: {
        gui: { page: 'http://NODE/', steps: [{ click: 'Cluster' }, { click: 'Nodes' }], when: ['before', 'after'] },
      },
    },
    ['checks.gui'],
  ],
  [
    ['switchover faults', 'move', '', 'on', 'is-on', 'off', '', 'none', ''],
    { faults: { switchover: { do: 'move' }, 'maintenance-mode': { do: 'on', prove: 'is-on', undo: 'off' } } },
    ['faults.switchover', 'faults.maintenance-mode'],
  ],
])('%j', async (typed, content, said) => {
  expect(await answered(typed)).toMatchObject({ content, said })
})

test('each service gets an earlier endpoint or a new one', async () => {
  expect(await answered(['services', 'app db', 'has-app', '', 'has-db', 'tcp://127.0.0.1:5432'], {})).toMatchObject({
    content: { services: { app: { endpoints: ['web'] }, db: { isPrimary: 'has-db', endpoints: ['db'] } } },
    said: ['endpoints.db', 'commands.calibration', 'services.app', 'services.db'],
  })
})

test('a misspelt topic is asked again, and answers that contradict each other are left out', async () => {
  expect(await answered(['guarantee', 'guarantees', 'last-node-serves minority-holds-nothing', false])).toEqual({
    content: { ...basics, onNodes },
    said: ['not in the list: guarantee', expect.stringContaining('`last-node-serves` contradicts')],
  })
})

test('an answer that does not work can be replaced, or kept', async () => {
  const said = 'that did not work: exit 1'
  expect(await answered(['switchover', 'wrong', true, 'right'])).toMatchObject({
    content: { faults: { switchover: { do: 'right' } } },
    said: [said, 'faults.switchover'],
  })
  expect((await answered(['switchover', 'wrong', false])).content.faults).toEqual({ switchover: { do: 'wrong' } })
})

test('a flag lists guarantees with commas', async () => {
  const { content } = await answered([''], { onNodes }, ['guarantees=fencing,no-automatic-failback'])
  expect(content.guarantees).toEqual(['fencing', 'no-automatic-failback'])
})
