// No kind of fault is left out of the contract tests.
import { globSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { expect, test } from 'vitest'
import { faultKinds } from '../../../harness/systems/index.ts'
import { contractLabs, machineLabs } from '../../../scripts/contract-labs.ts'
import { displayId } from '../../../harness/history/stored-ids.ts'

const onCluster = globSync('test/on-cluster/*.contract.ts')

test('every kind of fault is given to the contract', () => {
  const given = [...globSync('test/**/*.test.ts'), ...globSync('test/on-cluster/*.ts')]
    .map(file => readFileSync(file, 'utf8'))
    .filter(text => /\b(?:faultContract|contractOnCluster)\(|\bOnCluster\[\]/.test(text))
    .flatMap(text => Array.from(text.matchAll(/\bkind: (\w+)Kind\b/g), ([, name = '']) => name.toLowerCase()))
  expect(Object.keys(faultKinds).filter(name => !given.includes(displayId('fault', name).replaceAll('-', '')))).toEqual(
    [],
  )
})

test('every file of contract tests has a lab', () => {
  expect(onCluster.map(file => basename(file, '.contract.ts')).toSorted()).toEqual(
    // `npm run kubernetes` starts its own.
    ['kubernetes', ...Object.keys({ ...contractLabs, ...machineLabs })].toSorted(),
  )
})
