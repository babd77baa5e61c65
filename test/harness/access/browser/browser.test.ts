// The browser keeps its files in a folder of its own, without affecting what else this process does.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findBrowser, KeptBrowser } from '../../../../harness/access/browser/browser.ts'

test.skipIf(!findBrowser())('a launch leaves the temporary folder of other work alone', async () => {
  const temporary = mkdtempSync(join(tmpdir(), 'hw-'))
  vi.stubEnv('TMPDIR', temporary)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(temporary, { recursive: true })
  })
  const browser = new KeptBrowser()

  const launching = browser.launched()
  const meanwhile = tmpdir()
  await launching
  const inUse = readdirSync(temporary)
  await browser.close()

  expect(meanwhile).toBe(temporary)
  expect(inUse).toEqual([expect.stringMatching(/^haywire-browser-/)])
  expect(readdirSync(temporary)).toEqual([])
})
