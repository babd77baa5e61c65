// `show license all` in the layouts that public transcripts have. The names and figures are made up.
import { expect, test } from 'vitest'
import { readFacts, textOrigin } from '../../../../../harness/systems/shared/facts/read-facts.ts'
import { licencesUsedBy, whyUntestable } from '../../../../../harness/systems/ssm/access/own-product.ts'
import { productFacts } from '../../../../../harness/systems/ssm/facts/product-instance.ts'
import { parseShowLicenseAll } from '../../../../../harness/systems/ssm/parse/show-license-all.ts'
import { attemptToRead, Unreadable } from '../../../../../harness/unreadable.ts'
import { rewordingOf } from '../../../../stand-ins/rewording/rewording.ts'
import { accessWith, exampleOf } from '../facts/recorded.ts'

const registered = `Registration:
  Status: REGISTERED
  Smart Account: Northwind
  Last Renewal Attempt: FAILED on Mar 01 10:00:00 2024 UTC
    Failure reason: no route

License Authorization: 
  Status: AUTHORIZED on Mar 01 09:00:00 2024 UTC
`

const byPolicy = `Utility:
  Status: DISABLED

Smart Licensing Using Policy:
  Status: ENABLED

Account Information:
  Smart Account: <none>

Transport:
  Type: cslu
  Proxy:
    Not Configured
`

const licence = (name: string, count: number, status: string): string =>
  `${name}\n  Description: a licence\n  Count: ${count}\n  Version: 1.0\n  Status: ${status}\n \n`

const output = (state: string, usage: string): string => `Smart Licensing Status
======================

Smart Licensing is ENABLED

${state}
License Usage
=============
${usage}
Product Information
===================
UDI: PID:X,SN:1
`

// Cisco document 212915: no Transport, no colon after a name, and only a tag for a licence that is not in use.
const unifiedCm = output(
  `${registered}\nEvaluation Period:\n  Evaluation Mode: Not In Use\n`,
  `License Authorization Status: AUTHORIZED as of Mar 01 09:00:00 2024 UTC\n \n` +
    licence(' (regid.2020-01.com.example.Room,1.0_aa)', 0, 'Init') +
    licence('Enhanced License (12.x) (regid.2020-01.com.example.Enhanced,1.0_bb)', 5, 'InCompliance') +
    licence('Basic License  (12.x) (regid.2020-01.com.example.Basic,1.0_cc)', 2, 'InCompliance'),
)
// ntc-templates, tests/cisco_asa/show_license_all
const asa = output(registered, licence('Standard - 100M (STD-100M):', 1, 'AUTHORIZED'))
// genieparser, iosxe/tests/ShowLicenseAll
const iosXe = output(
  byPolicy,
  licence('network (Switch 24):', 2, 'IN USE') + licence('network (Switch 48):', 1, 'IN USE'),
)

const layouts = [
  { name: 'Unified CM', text: unifiedCm, status: 'REGISTERED', used: 7 },
  { name: 'ASA', text: asa, status: 'REGISTERED', used: 1 },
  { name: 'ASA without a licence', text: output(registered, 'No licenses in use\n'), status: 'REGISTERED', used: 0 },
  { name: 'IOS XE with a policy', text: iosXe, status: 'USING POLICY', used: 3 },
]

function summaryOf(text: string): unknown {
  return attemptToRead(() => {
    const shown = parseShowLicenseAll(text)
    return { status: shown.status, used: licencesUsedBy(shown) }
  })
}

test.for(layouts)('$name', ({ text, status, used }) => {
  expect(summaryOf(text)).toEqual({ status, used })
})

test.for(layouts)('$name in other words is the same, or unreadable', ({ text, status, used }) => {
  const all = Array.from({ length: 200 }, (_, index) => summaryOf(rewordingOf('ssm', index + 1).console(text)))
  const read = all.filter(summary => !(summary instanceof Unreadable))
  expect(read.length).toBeGreaterThan(150)
  expect(read).toEqual(read.map(() => ({ status, used })))
})

test.for([
  ['another label for the counts', unifiedCm.replaceAll('Count', 'Quantity')],
  ['another label for one count', unifiedCm.replace('Count: 5', 'Quantity: 5')],
  ['licences in a table', output(registered, 'License  Count\nBasic    2\n')],
  ['an empty section', output(registered, '')],
  ['an output that ends after the heading', 'Registration:\n  Status: REGISTERED\nLicense Usage:\n'],
  ['an output that ends between two licences', unifiedCm.slice(0, unifiedCm.indexOf('Basic'))],
  ['an unknown status', asa.replace('REGISTERED', 'ENROLLED')],
  ['a denied status', asa.replace('REGISTERED', 'NOT REGISTERED')],
  ['two statuses', `${asa}Registration:\n  Status: UNREGISTERED\n`],
])('%s is unreadable', ([, text = '']) => {
  expect(summaryOf(text)).toBeInstanceOf(Unreadable)
})

test('a product with a policy is named as untested', () => {
  const why = (text: string) => whyUntestable({ name: 'switch' } as never, parseShowLicenseAll(text))
  expect([why(asa), why(iosXe)]).toEqual([
    undefined,
    expect.stringContaining('switch has Smart Licensing Using Policy'),
  ])
})

test('the target file can replace the status and the counts', async () => {
  const access = accessWith({
    'product-instance.registration': { ...exampleOf(productFacts.status), means: { registered: 'ENROLLED' } },
    'product-instance.counts': exampleOf(productFacts.usage),
  })
  const origin = textOrigin({ access, signal: new AbortController().signal }, async () =>
    unifiedCm.replace('REGISTERED', 'ENROLLED'),
  )
  const facts = await readFacts(productFacts, origin)
  expect([facts.status, licencesUsedBy(facts as never)]).toEqual(['REGISTERED', 7])
})
