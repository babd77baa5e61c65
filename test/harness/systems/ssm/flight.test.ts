// The flight recorder reports whether a server is active, unless the only evidence is an outdated database answer.
import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { ssm } from '../../../../harness/systems/ssm/system.ts'
import { python, pythons } from '../../../python.ts'

describe.each(pythons)('on a node that has $called', ({ program = '' }) => {
  test.skipIf(program === '').each([
    ['it has the VIP', [true, 'down', null], true],
    ['its database is primary', [false, 'primary', 90], true],
    ['its database was primary, and is silent', [false, 'primary', 700], null],
    ['its database follows', [false, 'standby', 700], false],
    ['it has nothing', [false, 'down', null], false],
  ])('%s', async (_, given, said) => {
    const script = `import json, sys
${readFileSync(String(ssm.record?.script), 'utf8')}
vip, role, age = json.load(sys.stdin)
print(json.dumps(active(vip, role, age and age * 1000000)))`
    expect(await python(script, [], given, program)).toBe(said)
  })
})
