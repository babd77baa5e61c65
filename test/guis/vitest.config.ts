// The tests on real GUIs. `node scripts/test-guis.ts` installs what they need, and runs them.
import { defineConfig } from 'vitest/config'
import { sharedOptions } from '../vitest-options.ts'

export default defineConfig({
  test: {
    ...sharedOptions,
    include: ['test/guis/*.gui.ts'],

    hookTimeout: 660_000,
    testTimeout: 600_000,
  },
})
