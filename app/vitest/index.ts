// The entry point `haywire/vitest`: a fixture and matchers with which a test of the user's own is a scenario.
export { haywireFixture, type FixtureOptions, type StartedContainer } from './fixture.ts'
export { haywireMatchers } from './matchers.ts'
