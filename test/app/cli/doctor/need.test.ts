import { describe, expect, test } from 'vitest'
import { installedBy } from '../../../../app/cli/doctor/fix.ts'
import { kernelOption } from '../../../../app/cli/doctor/kernel.ts'
import {
  describeExamined,
  hostFitnessOf,
  type Examined,
  type PrerequisiteStatus,
} from '../../../../app/cli/doctor/need.ts'

const found: PrerequisiteStatus = { state: 'found', what: 'there' }
const absent: PrerequisiteStatus = { state: 'missing', what: 'not installed', fix: { packages: ['some-package'] } }
const need = (name: string, finding: PrerequisiteStatus, without?: string): Examined => ({
  name,
  finding,
  ...(without === undefined ? {} : { without }),
})

describe('a machine', () => {
  test('is ready if everything is there', () => {
    expect(hostFitnessOf([need('engine', found), need('Java', found, 'no Allure report')])).toEqual({
      fit: true,
      missing: [],
      lacking: [],
    })
  })

  test('is ready without the optional prerequisites', () => {
    expect(hostFitnessOf([need('engine', found), need('Java', absent, 'no Allure report')])).toEqual({
      fit: true,
      missing: [],
      lacking: ['Java'],
    })
  })

  test('is not ready without a required one', () => {
    expect(hostFitnessOf([need('engine', absent), need('Java', absent, 'no Allure report')])).toEqual({
      fit: false,
      missing: ['engine'],
      lacking: ['Java'],
    })
  })

  test('is still ready if a prerequisite could not be checked', () => {
    expect(hostFitnessOf([need('nftables', { state: 'unknown', what: 'no nft here' })]).fit).toBe(true)
  })
})

describe('a missing prerequisite is printed with its fix', () => {
  test.each([
    ['by root', { root: true, apt: true }, 'apt-get install --no-install-recommends some-package'],
    ['by another user', { root: false, apt: true }, 'sudo apt-get install --no-install-recommends some-package'],
    ['on another distribution', { root: true, apt: false }, "install your distribution's equivalent of: some-package"],
  ])('%s', (_, host, command) => {
    expect(describeExamined(need('engine', absent), host)).toBe(
      `missing  engine: not installed\n         fix: ${command}`,
    )
  })

  test('and with what does not work without it', () => {
    expect(describeExamined(need('Java', absent, 'no Allure report'), { root: true, apt: true })).toBe(
      'absent   Java: not installed\n         without it: no Allure report\n         fix: apt-get install --no-install-recommends some-package',
    )
  })

  test('which can be a haywire command', () => {
    expect(
      describeExamined(need('leftovers', { state: 'missing', what: 'a twin', fix: { verb: ['heal'] } }), {
        root: true,
        apt: true,
      }),
    ).toBe('missing  leftovers: a twin\n         fix: npx haywire heal')
  })
})

test('the packages that an installation brings are read from its simulation', () => {
  expect(
    installedBy(
      'Reading package lists...\nInst runc (1.1.5 Debian:12.1/stable [amd64])\nInst docker.io (20.10.24 Debian:12.1/stable [amd64])\nConf runc (1.1.5 Debian)\n',
    ),
  ).toEqual(['runc', 'docker.io'])
})

test.each([
  ['CONFIG_BONDING=m\n', 'm'],
  ['CONFIG_BONDING=y\n', 'y'],
  ['# CONFIG_BONDING is not set\n', 'n'],
  ['CONFIG_BONDING_EXTRA=y\n', 'n'],
  ['', undefined],
])('a kernel option in %j', (configuration, value) => {
  expect(kernelOption(configuration, 'BONDING')).toBe(value)
})
