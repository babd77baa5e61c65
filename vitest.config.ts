// The tests that need no containers, in the projects that test/projects.ts sorts them into.
import { defineConfig } from 'vitest/config'
import { filesByProject } from './test/projects.ts'
import { sharedOptions } from './test/vitest-options.ts'

export default defineConfig({
  test: {
    ...sharedOptions,
    projects: Object.entries(filesByProject()).map(([name, include]) => ({ extends: true, test: { name, include } })),
  },
})
