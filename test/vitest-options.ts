// The Vitest options of all tests, with or without a cluster.
import { availableParallelism } from 'node:os'
import type { TestUserConfig } from 'vitest/config'

/** Only what hangs takes that long, on a busy host as well. */
const hangsAfterMs = 180_000

export const sharedOptions: TestUserConfig = {
  globalSetup: ['test/global-setup.ts'],
  setupFiles: ['test/setup.ts'],
  // A process runs many files, one after the other: five times quicker, and no test changes what another one sees.
  isolate: false,
  // Node itself loads TypeScript, quicker than Vite transforms it.
  experimental: { viteModuleRunner: false },
  // Many tests wait for a timer or a process, so one worker for each CPU would leave CPUs idle.
  maxWorkers: availableParallelism() + 1,
  testTimeout: hangsAfterMs,
  hookTimeout: hangsAfterMs,
  expect: { poll: { timeout: hangsAfterMs / 3 } },
}
