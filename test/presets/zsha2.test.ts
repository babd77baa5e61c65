// Runs the commands of the zsha2 preset on outputs with the vendor's fields, and leads a pair's owner to that preset.
import { expect, test } from 'vitest'
import { newTarget } from '../../app/cli/target/new.ts'
import { readTargetText } from '../../app/targets/target-file.ts'
import { presetCalled } from './commands.ts'

const { onNodes, run } = presetCalled('zsha2')

const healthy = {
  ownsVip: true,
  peerReachable: true,
  gwReachable: true,
  vipReachable: true,
  dbStatus: 'active',
  mnStatus: 'running',
  timeToSyncDB: 0,
  slaveIoRunning: true,
  slaveSqlRuning: true,
}
const mocks = `systemctl() { [ "$3" != "$STOPPED" ]; }
  zsha2() {
    case $* in
      show-config) echo '{"nodeip":"192.0.2.11","peerip":"192.0.2.12","dbvip":"192.0.2.10"}' ;;
      'status -json') [ -n "$STATUS" ] && printf '%s\\n' "$STATUS" ;;
    esac
  }`

/** The exit codes of the health check and of `replicatesFrom`, and the upstream. */
function answersTo(STATUS: string, STOPPED = ''): string {
  const [health, upstream] = [onNodes.healthCheck, onNodes.replicatesFrom].map(command =>
    run(`${mocks}\n${command}`, { STATUS, STOPPED }),
  )
  return `${health?.status} ${upstream?.status} ${upstream?.stdout}`.trim()
}

test.for<[object, string]>([
  [{}, '0 0 192.0.2.12'],
  [{ mnStatus: 'Running', version: '5.4' }, '0 0 192.0.2.12'],
  [{ slaveSqlRuning: undefined, slaveSqlRunning: true }, '0 0 192.0.2.12'],
  [{ slaveIoRunning: false }, '0 0'],
  [{ slaveSqlRuning: false }, '0 0'],
  [{ peerReachable: false }, '1 0 192.0.2.12'],
  [{ gwReachable: false }, '1 0 192.0.2.12'],
  [{ dbStatus: 'inactive' }, '1 0 192.0.2.12'],
  [{ mnStatus: 'not running' }, '1 0 192.0.2.12'],
  [{ mnStatus: undefined }, '125 0 192.0.2.12'],
  [{ slaveIoRunning: undefined }, '0 125'],
  [{ slaveIoRunning: null }, '0 125'],
])('a status with %o gives %s, in one line or in many', ([changes, answers]) => {
  const status = { ...healthy, ...changes }
  expect(answersTo(JSON.stringify(status))).toBe(answers)
  expect(answersTo(JSON.stringify(status, null, '\t').replaceAll('\n', '\r\n'))).toBe(answers)
})

test('a status that fails or is no JSON is unknown', () => {
  expect(['', 'HA environment not installed'].map(status => answersTo(status))).toEqual(['125 125', '125 125'])
})

test.for(['keepalived', 'zstack-ha'])('a node without %s is unhealthy', unit => {
  expect(answersTo(JSON.stringify(healthy), unit)).toBe('1 0 192.0.2.12')
})

const advice = 'Write `extends: zsha2` and `onNodes: { env: { VIP: ADDRESS } }`'
const node = (number: number): string =>
  `{ name: mn-${number}, addresses: { public: 192.0.2.1${number} }, ssh: { host: 192.0.2.1${number}, user: root, hostKey: ssh-rsa AAAA, agent: true } }`
const read = (text: string): unknown => readTargetText(Buffer.from(`name: lab\n${text}`), 'lab.yaml')

test.for([`[${node(1)}, ${node(2)}]`, '[{ name: a }, { name: b }]', '[a, b]'])(
  'two nodes under `system: zstack` lead to the preset, whatever else is missing: %s',
  nodes => {
    expect(() => read(`system: zstack\nnodes: ${nodes}`)).toThrow(advice)
  },
)

test('the advised lines are a valid target', () => {
  expect(read(`extends: zsha2\nonNodes: { env: { VIP: 192.0.2.10 } }\nnodes: [${node(1)}, ${node(2)}]`)).toMatchObject({
    promises: ['two-way-replication'],
  })
})

test('`target new` gives the same advice before it connects', async () => {
  const options = { system: 'zstack', node: ['a=127.0.0.1:1', 'b=127.0.0.1:2'], hostKey: [], set: [] }
  await expect(newTarget('no-such-lab.yaml', options, undefined, () => {})).rejects.toThrow(advice)
})
