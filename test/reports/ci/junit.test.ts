// In junit.xml a failed check is a failure and an inconclusive one is an error. Neither ever looks like a pass.
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { writeConcludedReports } from '../../../reports/index.ts'
import { junitXml } from '../../../reports/ci/junit.ts'
import type { Ending } from '../../../reports/run-file.ts'
import { begin, ended, glossary, report, run, steps, temporaryFolder, verdict } from '../literal.ts'

test('a failed check and an inconclusive one, with a hostile text', () => {
  const events = [
    ...begin,
    ...steps('fail', 'not within 30s:\n  \u001B[31m<b>]]>&"\u0000\uFFFE'),
    ended,
    verdict('one-active-at-a-time', 'pass', 'never two'),
    verdict('gui-as-documented', 'fail', 'b never served\nnot for 30 s'),
    verdict('load-high-enough', 'unknown', 'nobody wrote'),
  ]
  expect(junitXml(report(events, 'fail'))).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites name="haywire lab" tests="4" failures="2" errors="1" time="9.001">
      <testsuite name="power loss hands over" id="0" package="ssm/power-loss" tests="4" failures="2" errors="1" skipped="0" time="8.999" timestamp="2026-11-20T14:25:08" hostname="lab">
        <properties>
          <property name="scenario" value="ssm/power-loss"/>
          <property name="verdict" value="fail"/>
          <property name="scope" value="1 check failed, 1 inconclusive, 1 passed"/>
          <property name="run" value="r1"/>
          <property name="target" value="lab"/>
          <property name="seed" value="7"/>
          <property name="again" value="npx haywire run ssm/power-loss --target lab"/>
          <property name="rows" value=""/>
        </properties>
        <testcase name="one-active-at-a-time" classname="ssm.power-loss.checks" time="0.000"/>
        <testcase name="gui-as-documented" classname="ssm.power-loss.checks" time="0.000">
          <failure type="broken" message="Gui as documented: b never served">b never served
    not for 30 s</failure>
        </testcase>
        <testcase name="load-high-enough" classname="ssm.power-loss.checks" time="0.000">
          <error type="inconclusive" message="Load high enough: nobody wrote">nobody wrote</error>
        </testcase>
        <testcase name="NODE serves" classname="ssm.power-loss.steps" time="1.500">
          <failure type="broken" message="not within 30s:">step 2: b serves
    check: gui-as-documented
    expected: b serves
    observed: not within 30s:
      &lt;b&gt;]]&gt;&amp;"</failure>
        </testcase>
      </testsuite>
    </testsuites>
    "
  `)
})

test('a scenario that was skipped, and one that ended without a word', () => {
  const skipped = report(begin.slice(0, 1), 'inconclusive', {
    outages: [],
    scenarios: [
      { id: 'ssm/cut', title: 'a cut', verdict: 'skipped', covers: [], why: 'the target has no nft' },
      { id: 'ssm/lost', title: 'lost', verdict: 'inconclusive', covers: [], why: 'the runner died' },
    ],
  })
  expect(junitXml(skipped)).toMatchInlineSnapshot(`
    "<?xml version="1.0" encoding="UTF-8"?>
    <testsuites name="haywire lab" tests="2" failures="0" errors="1" time="0.000">
      <testsuite name="a cut" id="0" package="ssm/cut" tests="1" failures="0" errors="0" skipped="1" time="0.000" timestamp="2026-11-20T14:25:08" hostname="lab">
        <properties>
          <property name="scenario" value="ssm/cut"/>
          <property name="verdict" value="skipped"/>
          <property name="run" value="r1"/>
          <property name="target" value="lab"/>
          <property name="seed" value="7"/>
          <property name="again" value="npx haywire run ssm/power-loss --target lab"/>
          <property name="rows" value=""/>
        </properties>
        <testcase name="a cut" classname="ssm.cut" time="0.000">
          <skipped message="the target has no nft"/>
        </testcase>
      </testsuite>
      <testsuite name="lost" id="1" package="ssm/lost" tests="1" failures="0" errors="1" skipped="0" time="0.000" timestamp="2026-11-20T14:25:08" hostname="lab">
        <properties>
          <property name="scenario" value="ssm/lost"/>
          <property name="verdict" value="inconclusive"/>
          <property name="run" value="r1"/>
          <property name="target" value="lab"/>
          <property name="seed" value="7"/>
          <property name="again" value="npx haywire run ssm/power-loss --target lab"/>
          <property name="rows" value=""/>
        </properties>
        <testcase name="lost" classname="ssm.lost" time="0.000">
          <error type="inconclusive" message="the runner died">the runner died</error>
        </testcase>
      </testsuite>
    </testsuites>
    "
  `)
})

test('after a rerun, CI servers see one file, with the attempt that counts', async () => {
  const folder = temporaryFolder()
  const end = (id: string, verdict: Ending) => ({ id, title: id, verdict, covers: [], why: verdict })
  const write = (take: string, ending: 'pass' | 'inconclusive', outcome: 'pass' | 'unknown') => {
    const events = [...begin, ...steps(outcome), ended, verdict('views-agree', outcome, 'so it was')]
    mkdirSync(join(folder, take), { recursive: true })
    writeFileSync(join(folder, take, 'history.jsonl'), events.map(event => `${JSON.stringify(event)}\n`).join(''))
    writeFileSync(
      join(folder, take, 'run.json'),
      JSON.stringify(run(ending, { scenarios: [{ ...end('ssm/power-loss', ending), spoiled: 'late' }] })),
    )
    writeFileSync(join(folder, take, 'junit.xml'), 'of this take')
  }
  write('.', 'inconclusive', 'unknown')
  write('retakes/1', 'inconclusive', 'unknown')
  write('retakes/2', 'pass', 'pass')
  const concluded = run('unfit', {
    scenarios: [end('ssm/power-loss', 'pass'), end('ssm/not-begun', 'unfit')],
    takes: { 'ssm/power-loss': 'retakes/2', 'ssm/not-begun': 'retakes/3' },
  })
  writeFileSync(join(folder, 'conclusion.json'), JSON.stringify(concluded))

  await writeConcludedReports(folder, glossary)
  const junit = readFileSync(join(folder, 'junit.xml'), 'utf8')
  expect(junit).toMatch(/^<testsuites .* tests="3" failures="0" errors="1"/m)
  const cases = [...junit.matchAll(/<testcase name="([^"]+)"[^>]*?(\/?)>/g)]
  expect(cases.map(([, name, passed]) => [name, passed === '/'])).toEqual([
    ['views-agree', true],
    ['NODE serves', true],
    ['ssm/not-begun', false],
  ])
  expect(globSync('**/junit.xml', { cwd: folder })).toEqual(['junit.xml'])
})
