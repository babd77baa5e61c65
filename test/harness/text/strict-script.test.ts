import { spawnSync } from 'node:child_process'
import { describe, expect, test } from 'vitest'
import { failedLineIn } from '../../../harness/text/failed-line.ts'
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
    ['n=$(grep -c down /dev/null)', true],
    ['n="$(echo up | grep -c \'down|off\')" # none', true],
    ['n=$(echo up | grep down | wc -l)', true],
    ['n=$(grep -c down no-such-file)', false],
    ['n=$(grep -c down < no-such-file)', false],
    ['n=$(true | grep -c down)', false],
    ['n=$(sh -c "echo cannot connect; exit 1" | grep -c down)', false],
    ['n=$(echo a up | grep b | grep -c down)', false],
    ['folder=$(grep datadir /dev/null)', false],
  ])('after %j, the next line runs: %s', ([line, goesOn]) => {
    expect(ran(strict(`${line}\necho next | cat`))).toEqual([goesOn, goesOn])
  })

  const named = script => spawnSync('sh', ['-c', strict(script, { namesLine: true })], { encoding: 'utf8' })

  test.for([
    ['ls no-such-file\necho | cat', '1'],
    ["# It's a comment.\n\ntrue |\n  cat\nls no-such-file\ntrue", '5'],
    ['for n in 1 2\ndo\n  test $n = 1\ndone\necho | cat', '3'],
    ['cd no-such-folder && true\necho | cat', '1'],
    ['echo | cat\ntest a = b', undefined],
    ['test a = b || exit 1\necho | cat', undefined],
    ['true\ncat <<END\na\nEND\nls no-such-file\necho | cat', undefined],
  ])('%j stops at line %s', ([script, line]) => {
    const { status, stderr } = named(script)
    const { rest, where } = failedLineIn(stderr)
    expect([status === 0, /at line (\d+) /.exec(where)?.[1]]).toEqual([false, line])
    expect(rest).not.toContain('haywire')
  })

  test.for([
    "true\necho 'a\nn=$(grep -c b c)\nd' | cat",
    'true\necho "a \\"b\nc" | cat',
    'true\ncat <<"END" | cat\nn=$(grep -c b c)\nEND',
    'true\necho a \\\n  b | cat',
    'true\ncase a in\n  a) echo b | cat ;;\nesac',
    '! true\necho $? | cat',
    "n=$(printf 'a\\n\\n\\n' | grep -vc a)\necho $n",
    'input=a\nn=$(echo b | grep -c c)\necho $n $input',
  ])('%j prints what it would as it is written', script => {
    const { stdout } = spawnSync('sh', ['-c', script], { encoding: 'utf8' })
    expect(named(script)).toMatchObject({ status: 0, stdout, stderr: '' })
  })
})

test('a failure inside a pipeline ends the script', () => {
  expect(ran(failingWithPipelines('false | tail\necho next'))).toEqual([false, false])
})
