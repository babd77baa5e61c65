// The product's version comes from `versionCommand` and from readings. A node that does not tell it fails nothing.
import { expect, test } from 'vitest'
import { noteProductVersions } from '../../../app/scenario/product-version.ts'
import type { Session } from '../../../app/scenario/session.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { pair } from '../../harness/systems/generic/pair.ts'
import { untilEnd } from '../../until-end.ts'

const onFirst = `[ $HAYWIRE_NODE = ${pair.nodes[0]?.name} ]`

test.each<[string | undefined, string | undefined, string[]]>([
  ['printf "Example\\n 8.2\\n"', undefined, ['Example 8.2']],
  [`${onFirst} && echo 8.2 || echo 8.1`, undefined, ['8.2', '8.1']],
  [`${onFirst} && echo 8.2 || { echo not found; exit 127; }`, undefined, ['8.2']],
  [undefined, 'X14.2', ['X14.2']],
  [undefined, undefined, []],
])('the command %j and a reading of %j', async (versionCommand, version, expected) => {
  const target = { ...pair, versionCommand }
  const session = {
    context: { target },
    access: new MemoryCluster({ root: localShell, target }),
    readInPeace: [{ version }],
    productVersions: new Set(),
  } as never as Session
  await noteProductVersions(session, untilEnd())
  expect([...session.productVersions]).toEqual(expected)
})
