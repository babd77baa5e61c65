// A scenario for one product is written like any other, in Haywire's folder or in a user's.
import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checksOn, unseenOn } from '../../../app/catalogue/capabilities.ts'
import { dryRun } from '../../../app/catalogue/dry-run.ts'
import { ownScenario } from '../../../app/catalogue/own-scenario.ts'
import { perSystem } from '../../../app/catalogue/per-system.ts'
import { projectRoot } from '../../../app/project.ts'
import { othersThan, scenario } from '../../../harness/api/index.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { temporaryFolder } from '../../reports/literal.ts'
import { targetFor } from './target-for.ts'

const products = ['ssm', 'zstack', 'expressway']

async function failover(t): Promise<void> {
  const primary = await t.primary()
  await using fault = await t.cluster.inject(powerOff(primary))
  await t.expectServed(othersThan(primary, t.cluster))
  await fault.heal()
  await t.expectHealthy()
}

function defined(options, body = failover) {
  return perSystem(scenario({ title: 'Mine', needs: ['power'], ...options }, body), 'mine')[0]
}

async function stepsOf(planned) {
  const steps = []
  await dryRun(targetFor(planned), planned, step => steps.push(step))
  return steps
}

test('every shipped scenario is a scenario() that states its disruption and takes its id from its path', () => {
  const files = globSync('scenarios/*/*.ts', { cwd: projectRoot })
  const form = /^export default scenario\(\n {2}\{(?!.*^ {4}id:).*\bdisruption: .*^ {2}async t => \{$/ms
  expect(files).not.toEqual([])
  expect(files.filter(file => !form.test(readFileSync(join(projectRoot, file), 'utf8')))).toEqual([])
})

test.each(products)('a failover for %s has the checks, limits and steps of one for any cluster', async system => {
  const [own, general] = [defined({ system }), defined({ systems: [system] })]
  expect(own.id).toBe(`${system}/mine`)
  expect(own.promises.toSorted()).toEqual(general.promises.toSorted())
  expect([own.bounds, own.expectedLines]).toEqual([general.bounds, general.expectedLines])
  expect(await stepsOf(own)).toEqual(await stepsOf(general))
})

test('split brain and data loss come first, also if the scenario adds such a check', () => {
  expect(defined({ system: 'ssm', checks: ['no-acknowledged-registration-lost'] }).promises.slice(0, 3)).toEqual([
    'one-active-at-a-time',
    'no-acknowledged-account-lost',
    'no-acknowledged-registration-lost',
  ])
})

test('a waived check is reported with its reason, and one in `without` as an exemption without one', () => {
  const own = defined({ system: 'ssm', waived: { 'consistent-status': 'it lags' }, without: ['no-log-errors'] })
  const target = targetFor(own)
  const judged = checksOn(target, own)
  const missing = checksOn(target, defined({ system: 'ssm' })).filter(check => !judged.includes(check))
  expect(missing.toSorted()).toEqual(['logs-tell-no-bad-news', 'views-agree'])
  expect([...unseenOn(target, own)]).toEqual([['views-agree', 'it lags']])
  expect(own.exemptions).toEqual([
    {
      check: 'logs-tell-no-bad-news',
      during: 'scenario',
      why: 'the scenario leaves the check out and gives no reason',
    },
  ])
})

test.each([
  ['steady', ['steady', 'fault', 'observe', 'heal', 'settle']],
  ['fault', ['fault']],
])('after t.stage(%j) the stages are %j', async (stated, stages) => {
  const own = defined({ system: 'zstack' }, async t => {
    t.stage(stated)
    await failover(t)
  })
  expect((await stepsOf(own)).flatMap(({ stage }) => stage ?? [])).toEqual(stages)
})

test.each([
  ["system: 'generic'", '`system` must be one of: ssm, zstack, expressway. For any other cluster, leave it out.'],
  ["timeout: '5min'", '`timeout` is only for a scenario with a `system` (ssm, zstack, expressway).'],
  ["system: 'ssm', limit: '5min'", 'the option `limit` is called `timeout` in scenario().'],
  ["system: 'ssm', timeot: '5min'", 'unknown option "timeot". Did you mean "timeout"?'],
  ["system: 'ssm', timeout: 'soon'", "`timeout` must be a duration, such as '10min'."],
  ["system: 'ssm', destroys: true", "`destroys` must be 'for a while' or 'for good'."],
  [
    "system: 'ssm', limits: { outageMs: 5 }",
    "`limits` must be an object such as { outageMs: { limit: 30_000, source: 'our SLA' } }.",
  ],
  [
    "system: 'ssm', limits: { outage: { limit: 5, source: 'SLA' } }",
    'unknown limit "outage". Did you mean "outageMs"?',
  ],
  [
    "system: 'ssm', waived: ['no-log-errors']",
    "`waived` must be an object with a reason for each check, such as { 'no-log-errors': 'the reason' }.",
  ],
  [
    "system: 'ssm', without: ['no-log-error']",
    'unknown check in `without` "no-log-error". Did you mean "no-log-errors"?',
  ],
  ...["during: 'fault'", "during: 'failover', why: 'slow'"].map(rest => [
    `system: 'ssm', exemptions: [{ checks: ['consistent-status'], ${rest} }]`,
    "`exemptions` must be a list such as [{ checks: ['consistent-status'], during: 'fault', why: 'the reason' }], " +
      'where `during` is one of: preparation, fault, scenario.',
  ]),
  [
    "system: 'ssm', exemptions: [{ checks: ['no-split-brain'], during: 'fault', why: 'brief' }]",
    '`exemptions` cannot hide no-split-brain. Put it in `waived` with a reason, so that reports show it.',
  ],
  ...[
    ['ssm', 'no-split-brain'],
    ['ssm', 'one-active-at-a-time', 'no-split-brain'],
    ['zstack', 'business-vms-run-once'],
    ['expressway', 'no-data-loss'],
  ].map(([system, id, shown = id]) => [
    `system: '${system}', without: ['${id}']`,
    `\`without\` cannot hide ${shown}. Put it in \`waived\` with a reason, so that reports show it.`,
  ]),
  [
    "system: 'ssm', checks: [{ name: 'mine', judge() {} }], " +
      "limits: { outage: { limit: 5, source: 'SLA' }, pageSize: { limit: 5, source: 'SLA' } }",
    'unknown limit "outage". Did you mean "outageMs"?',
  ],
  [
    "system: 'ssm', checks: [{ name: 'mine', judge() {} }], without: ['mine']",
    '"mine" is in both `checks` and `without`. Remove one.',
  ],
  [
    "system: 'ssm', exemptions: ['fault', 'preparation'].map(during => ({ checks: ['consistent-status'], during, why: 'slow' }))",
    '"consistent-status" has two exemptions. Keep one.',
  ],
  ...["without: ['every-fault-proven-and-healed']", "waived: { 'every-fault-proven-and-healed': 'slow' }"].map(
    option => [
      `system: 'ssm', ${option}`,
      'every-fault-proven-and-healed always applies, because an unproven fault tests nothing.',
    ],
  ),
  ["system: 'ssm', workload: false", "`workload: false` is not supported on ssm. Use `disruption: 'procedure'`."],
  ["system: 'zstack', disruption: { failure: 'disk-full' }", 'its `disruption` cannot happen on zstack.'],
  [
    "system: 'zstack', disruption: 'procedure'",
    'a procedure must list the checks that its assertions count toward in `checks`.',
  ],
])('%s is refused', async (options, message) => {
  const file = join(temporaryFolder(), 'mine.ts')
  writeFileSync(
    file,
    `import { scenario } from 'haywire'\nexport default scenario({ title: 'Mine', ${options} }, async () => {})`,
  )
  await expect(ownScenario(file)).rejects.toMatchObject({ message: `${file}: ${message}` })
})
