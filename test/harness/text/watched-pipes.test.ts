// A script never says yes after a command before a pipe has failed, and otherwise answers as it is written.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { text } from 'node:stream/consumers'
import { describe, expect, test } from 'vitest'
import { inShell } from '../../../harness/faults/custom/run.ts'
import { ableToFail } from '../../../harness/text/strict-script.ts'
import { refusalOf, reportingPipes } from '../../../harness/text/watched-pipes.ts'

async function ran(shell: string, script: string): Promise<{ code: number; stdout: string }> {
  const child = spawn(shell, ['-c', script], { detached: true, stdio: ['ignore', 'pipe', 'ignore'] })
  const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, 'exit')])
  return { code, stdout }
}

const [yes, no, unknown] = [0, 1, 125]
const down = 'sh -c "exit 28"'
const up = 'sh -c "echo primary"'
const degraded = 'sh -c "echo primary; exit 3"'
/** As with `sudo -u`, no signal from inside reaches the outer shell. */
const apart = 'timeout 60'
/** As jq 1.6 does, it exits 0 on empty input. */
const jq = 'jq() { ! grep -q standby; }; '

describe.concurrent.each(['/bin/sh', '/bin/bash'].filter(existsSync))('in %s', shell => {
  test.for([
    [`${up} | grep -q primary`, yes],
    [`${up} | grep -q standby`, no],
    [`${down} | grep -q primary`, no],
    [`${degraded} | grep -q primary`, unknown],
    [`${jq}${up} | jq -e .primary`, yes],
    [`${jq}${down} | jq -e .primary`, no],
    [`${jq}${degraded} | jq -e .primary`, unknown],
    [`${down} | awk '/standby/ { exit 1 }'`, unknown],
    [`${down} | tail -1`, 28],
    [`${up} | grep standby | tail -1`, no],
    [`! ${up} | grep -q standby`, yes],
    [`! ${down} | grep -q standby`, unknown],
    [`${down} | grep -q standby || exit 0`, unknown],
    [`test "$(${up} | grep down | wc -l)" = 0`, yes],
    [`test "$(${down} 2>&1 | grep -c down)" = 0 2>/dev/null`, unknown],
    [`test \`${down} | grep -c down\` = 0`, unknown],
    [`if ${down} |\n  grep -q standby; then exit 1; fi # a | b`, unknown],
    [`role() { exit 7; }\nask() { role | grep -q standby; }\n! ask >/dev/null 2>&1`, unknown],
    [`case a in a | b) ! { true; ${down}; } | grep -q standby ;; esac`, unknown],
    [`! sh <<'END' | grep -q standby\nexit 2 # it's a | b\nEND`, unknown],
    [`{ ${degraded} || true; } | grep -q primary`, yes],
    [`n=$(${down} | wc -l) || true\n${up} | grep -q primary`, yes],
    [`sh -c '${up} | grep -q primary'`, yes],
    [`${apart} sh -c '${down} | grep -q primary'`, no],
    [`${apart} sh -ec '${degraded} | grep -q primary' 2>/dev/null`, unknown],
    [`${apart} ${shell} -c '${jq}${down} | jq -e .primary'`, no],
    [`${apart} ${shell} -c '${jq}${up} | jq -e .primary'`, yes],
    [`! ${apart} sh -c '${down} | grep -q standby'`, unknown],
    [`! ${apart} sh -c '${degraded} | grep -q primary'`, no],
    [`${apart} sh -c '${down} | wc -l' | grep -q .`, unknown],
    [`code=3; ${apart} sh -c "(echo primary; exit $code) | grep -q 'primary'"`, unknown],
    [`sh -c '${degraded} | grep -q primary' || true`, yes],
    [`via() { sh -c "$2"; }; ! via host '${down} | grep -q standby'`, unknown],
    [`via() { sh -c "$2"; }; via host "sh -c 'false|wc -l'" | tail -1`, unknown],
    [`via() { sh -c "$2"; }; via host '${up}' | grep -q primary`, yes],
    [`via() { sh -c "$2"; }; via host '{ ${degraded} || true; } | grep -q primary'`, yes],
    [`eval '${degraded} | grep primary'`, unknown],
    [`exec sh -c '${degraded} | grep -q primary'`, unknown],
    [`sh -c "$(echo false) | awk '{ exit 1 }'"`, unknown],
    [`sh -c "eval 'false | wc -l'"`, unknown],
    [`${up} | grep -qE 'primary|yes|not ready'`, yes],
    [`: '.a[] | select(.b == "c") | length > 0' 'show ha | include up' "a || ' b'" 'up | sync'`, yes],
    [`test "$(${up} | grep -c "primary")" = 1`, yes],
    ['yes | grep -q y', yes],
    ['yes | head -1 | grep -q y', yes],
    ['! yes | grep -q y', no],
    [`sh -c 'trap "" PIPE; while echo y; do :; done; exit 23' | grep -q y`, yes],
    [`sh -c 'trap "" PIPE; while echo y; do :; done; exit 23' | head -1`, yes],
  ] as const)('%j exits %i', async ([script, code]) => {
    expect((await ran(shell, ableToFail(script))).code).toBe(code)
  })

  test.for([
    `echo 'a | b' "c | $((1 | (2 + 4)))" \${x:-d|e} f\\|g | cat | cat`,
    'for n in 1 2; do echo done; done | sort -r | tr -d "\\n" >&1',
    'cat <<-END | tr a b\n\ta | $(echo a)\n\tEND\n(echo c) | cat',
    'echo "$(case a in (a) pwd | wc -l ;; esac)"',
    'head -c 3 /dev/zero | cksum',
    String.raw`x="a'b"; sh -c "expr \"$x\" | sed 's/\$/\./'"' | tr b "$1"; exit 3' sh c`,
  ])('%j prints what it would as it is written', async script => {
    expect(reportingPipes(script)).not.toBe(script)
    expect(await ran(shell, ableToFail(script))).toEqual(await ran(shell, script))
  })
})

test.for(['a | grep -q b', 'a | jq -e .b', 'a | grep b | tail -1', `sudo sh -c 'a | wc -l' | grep -q 0`])(
  'the watched form of %j is not refused, as a custom fault passes it on',
  script => {
    expect(refusalOf(inShell(ableToFail(script)))).toBeUndefined()
  },
)
