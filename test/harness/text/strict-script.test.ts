import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { failingWithPipelines, stoppingAtFailure } from '../../../harness/text/strict-script.ts'

function ran(script) {
  const { status, stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' })
  return [status === 0, stdout.endsWith('next\n')]
}

describe.each([stoppingAtFailure, failingWithPipelines])('%o', strict => {
  test.for([
    ['cd no-such-folder', false],
    ['cd no-such-folder && true', false],
    ['cd no-such-folder || true', true],
    ['[ -f no-such-file ] && false', true],
    ['prepare() {\nfalse\ntrue\n}\nprepare', false],
    ['set +e\nfalse', true],
    ['yes | head -1', true],
    ['grep -x "a && b" <<END\na && b\nEND', true],
  ])('after %j, the next line runs: %s', ([line, goesOn]) => {
    expect(ran(strict(`${line}\necho next | cat`))).toEqual([goesOn, goesOn])
  })
})

test('a failure inside a pipeline ends the script', () => {
  expect(ran(failingWithPipelines('false | tail\necho next'))).toEqual([false, false])
})
