// The names of evidence files, which no redaction changes later.
import { expect, test } from 'vitest'
import { EvidenceFolder } from '../../../../harness/scenario/steps/evidence-folder.ts'
import { temporaryFolder } from '../../../reports/literal.ts'

test("a password in a step's command stays out of the file name", () => {
  const file = { title: 'output', content: '', contentType: 'text/plain', ending: 'txt' }
  const { path } = new EvidenceFolder(temporaryFolder(), 'case/1').keep(1, 'Run PGPASSWORD=hunter22 psql', file)
  expect(path).toMatch(/^evidence\/case-1\/01-run-pgpassword-psql-/)
})
