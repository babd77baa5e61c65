// The shell programs in the presets pass shellcheck.
import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { stringify } from 'yaml'
import { shippedPaths } from '../../app/targets/presets/shipped.ts'
import { missingPrograms } from '../../scripts/test-programs.ts'
import { findingsInPreset } from './preset-programs.ts'

const missing = missingPrograms(['shellcheck'])

test.for([...shippedPaths()])('shellcheck finds nothing in %s', ([, path], { skip }) => {
  skip(missing !== undefined, missing)
  expect(findingsInPreset(path)).toEqual([])
})

test('finds a mistake in each kind of command and in a library, but not in other text', ({ skip }) => {
  skip(missing !== undefined, missing)
  using folder = mkdtempDisposableSync(join(tmpdir(), 'haywire-test-'))
  const path = join(folder.path, 'own.yaml')
  const bad = 'echo $1'
  const preset = {
    endpoints: { query: { command: bad, expect: bad } },
    onNodes: {
      env: { LIBRARY: `port=1\n${bad}`, TEXT: bad },
      isPrimary: 'eval "$LIBRARY"; echo "$port"',
      healthCheck: bad,
    },
    onWitnesses: { healthCheck: bad },
    clientCommands: { write: bad, refused: bad },
    checks: { ready: { command: bad } },
    faults: { switchover: { do: bad } },
  }
  writeFileSync(path, stringify(preset))
  expect(findingsInPreset(path).sort()).toEqual(
    [
      'checks.ready.command, line 1',
      'clientCommands.write, line 1',
      'endpoints.query.command, line 1',
      'faults.switchover.do, line 1',
      'onNodes.env.LIBRARY, line 2',
      'onNodes.healthCheck, line 1',
      'onWitnesses.healthCheck, line 1',
    ].map(place => `own.yaml ${place}: SC2086 Double quote to prevent globbing and word splitting.`),
  )
})
