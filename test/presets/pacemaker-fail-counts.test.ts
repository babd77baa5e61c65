// Pacemaker's precondition on fail counts. Pacemaker's own commands read a CIB file, so no cluster is needed.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { findProgram } from '../../harness/host/programs.ts'
import { temporaryFolder } from '../reports/literal.ts'
import { presetCalled } from './commands.ts'

const { checks, run } = presetCalled('pacemaker')
const nowS = Math.floor(Date.now() / 1000)

/** `id` has failed to start on the node b. RESOURCE is the group `service`, which has `db`. */
interface Failure {
  id?: string
  count?: string
  agoS?: number
  meta?: Record<string, string>
  defaults?: Record<string, string>
  /** the score with which the group `front`, which has `vip`, runs with `service` */
  colocation?: string
  asked?: string
}

const pairs = (id: string, values: Record<string, string>): string =>
  Object.entries(values)
    .map(([name, value], index) => `<nvpair id="${id}-${index}" name="${name}" value="${value}"/>`)
    .join('')

function cibWith({ id = 'db', count = 'INFINITY', agoS = 10, meta = {}, defaults = {}, colocation }: Failure): string {
  const at = nowS - agoS
  const agent = 'class="ocf" provider="pacemaker" type="Dummy"'
  const group = (name: string, part: string): string => `<group id="${name}"><primitive id="${part}" ${agent}>
    <meta_attributes id="${part}-meta">${part === id ? pairs(part, meta) : ''}</meta_attributes></primitive></group>`
  const key = '1:1:0:00000000-0000-0000-0000-000000000000'
  const operation = (name: string, task: string, call: number, code: number): string =>
    `<lrm_rsc_op id="${id}_${name}_0" operation_key="${id}_${task}_0" operation="${task}" call-id="${call}"
      transition-key="${key}" transition-magic="0:${code};${key}" rc-code="${code}" op-status="0" interval="0"
      last-rc-change="${at}"/>`
  const online = 'in_ccm="true" crmd="online" join="member" expected="member"'
  const counts = { [`fail-count-${id}#start_0`]: count, [`last-failure-${id}#start_0`]: String(at) }
  const together = `<rsc_colocation id="together" rsc="front" with-rsc="service" score="${colocation}"/>`
  return `<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"
    crm_feature_set="3.1.0" have-quorum="1" dc-uuid="1">
    <configuration><crm_config/><nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
      <resources>${group('service', 'db')}${group('front', 'vip')}</resources>
      <constraints>${colocation ? together : ''}</constraints>
      <rsc_defaults><meta_attributes id="all">${pairs('all', defaults)}</meta_attributes></rsc_defaults>
    </configuration>
    <status><node_state id="1" uname="a" ${online}/><node_state id="2" uname="b" ${online}>
      <transient_attributes id="2">
        <instance_attributes id="counts">${pairs('count', counts)}</instance_attributes>
      </transient_attributes>
      <lrm id="2"><lrm_resources><lrm_resource id="${id}" ${agent}>
        ${operation('last_failure', 'start', 5, 1)}${operation('last', 'stop', 6, 0)}
      </lrm_resource></lrm_resources></lrm>
    </node_state></status></cib>`
}

/** The refusal, or how many seconds it waits. */
function outcomeOf(mocks: string, variables: Record<string, string> = {}): string | number {
  const clock = `sleep() { echo "$1"; }; date() { if [ "$1" = +%s ]; then echo ${nowS}; else command date "$@"; fi; }`
  const script = `set -e\n${clock}\n${mocks}\n${checks['pacemaker-can-fail-over']?.command}`
  const { status, stdout, stderr } = run(script, { ...variables, RESOURCE: 'service' })
  expect(status).toBe(stderr === '' ? 0 : 1)
  return stderr.trim().replace(/\d+ s\b/, 'N s') || Number(stdout)
}

const refusal = (id: string, until = ''): string =>
  `${id} has failed on b and reached its migration-threshold, so b cannot take over${until}. ` +
  `Fix the cause, and run: crm_resource --cleanup --resource ${id} --node b`
const expiresLate = refusal('db', ' for another N s (failure-timeout)')

test.for<[string, Failure, string | number]>([
  ['a failed start', {}, refusal('db')],
  ['a failed start on another node', { asked: 'a' }, 0],
  ['a count at the threshold', { count: '3', meta: { 'migration-threshold': '3' } }, refusal('db')],
  ['a count below it', { count: '2', meta: { 'migration-threshold': '3' } }, 0],
  ['a threshold that is off', { meta: { 'migration-threshold': '0' } }, 0],
  ['a count that has expired', { agoS: 70, meta: { 'failure-timeout': '60' } }, 0],
  ['a count that expires soon', { agoS: 0, meta: { 'failure-timeout': '2min' } }, 121],
  ['the same by a default', { agoS: 8, defaults: { 'failure-timeout': 'PT1M30S' } }, 83],
  ['a count that expires just too late', { agoS: 0, meta: { 'failure-timeout': '121s' } }, expiresLate],
  ['a count that expires in a day', { meta: { 'failure-timeout': 'P1D' } }, expiresLate],
  ['a failure of what must run with it', { id: 'vip', colocation: 'INFINITY' }, refusal('vip')],
  ['the same if that is disabled', { id: 'vip', colocation: 'INFINITY', meta: { 'target-role': 'Stopped' } }, 0],
  ['a failure of what prefers to run with it', { id: 'vip', colocation: '100' }, 0],
  ['a failure of another resource', { id: 'vip' }, 0],
])('%s', { timeout: 30_000 }, ([, failure, expected], { skip }) => {
  skip(!findProgram('crm_mon'), 'needs pacemaker-cli-utils')
  const file = join(temporaryFolder(), 'cib.xml')
  writeFileSync(file, cibWith(failure))
  const variables = { ...(process.env as Record<string, string>), CIB_file: file }
  expect(outcomeOf(`crm_node() { echo ${failure.asked ?? 'b'}; }`, variables)).toBe(expected)
})

test.for([
  ['false', '', refusal('db')],
  ['true', '', 0],
  ['false', '<node name="c" online="true"/>', 0],
  ['false', '<node name="c" online="true" standby="true"/>', refusal('db')],
  ['false', '<node name="c" online="true"/>\n<ban id="x" resource="db" node="c" weight="-1000000"/>', refusal('db')],
])('a count of INFINITY with failure_ignored=%s, beside %j', ([isIgnored, more, expected]) => {
  const mocks = `crm_node() { echo b; }
    crm_resource() { :; }
    crm_mon() { echo '<node name="a" online="true"/>
      <node name="b" online="true"/>
      ${more}
      <group id="service" managed="true">
        <resource id="db" failure_ignored="${isIgnored}"/>
      </group>
      <node name="b">
        <resource_history id="db" migration-threshold="1000000" fail-count="INFINITY"/>'; }`
  expect(outcomeOf(mocks)).toBe(expected)
})
