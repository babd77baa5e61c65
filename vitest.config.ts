// Unit tests need no containers; scenarios are run by the `haywire` command.
import { availableParallelism } from 'node:os'
import { defineConfig } from 'vitest/config'

export default defineConfig({
  test: {
    include: ['test/**/*.test.ts'],
    setupFiles: ['test/setup.ts'],
    // A process runs many files, one after the other: five times quicker, and no test changes what another one sees.
    isolate: false,
    // Node itself loads TypeScript, quicker than Vite transforms it.
    experimental: { viteModuleRunner: false },
    // Many tests wait for a timer or a process, so one worker for each CPU would leave CPUs idle.
    maxWorkers: availableParallelism() + 1,
    // Only what hangs takes that long, on a slow day as well.
    testTimeout: 60_000,
    hookTimeout: 60_000,
  },
})
