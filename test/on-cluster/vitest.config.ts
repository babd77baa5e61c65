// The contract tests that need a running cluster; `npm run contracts` starts one for each file.
import { defineConfig } from 'vitest/config'
import { sharedOptions } from '../vitest-options.ts'

export default defineConfig({
  test: { ...sharedOptions, include: ['test/on-cluster/*.contract.ts'] },
})
