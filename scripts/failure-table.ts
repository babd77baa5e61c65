// Reads the runnable rows of docs/known-failures.md.

export interface KnownFailure {
  scenario: string
  cluster: string
  /** the bad setting, as a planted defect; absent if no setting avoids the failure */
  defect?: string
  check: string
}

export function failuresIn(page: string): KnownFailure[] {
  const rows = page.matchAll(
    /`npx haywire run (?<scenario>\S+) --target (?<cluster>\S+)(?: --defect (?<defect>\S+))?` \| `(?<check>\S+)`/g,
  )
  return [...rows].map(({ groups }) => groups as unknown as KnownFailure)
}
