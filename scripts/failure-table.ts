// Reads the runnable rows of docs/internals/defects.md.

export interface KnownFailure {
  scenario: string
  cluster: string
  /** the bad setting, as a planted defect; absent if no setting avoids the failure */
  defect?: string
  check: string
}

export function failuresIn(page: string): KnownFailure[] {
  const rows = page.matchAll(/\| `(\S+)` \| `(\S+)` \|(?: `(\S+)`)? \| `(\S+)` \|/g)
  return [...rows].map(([, cluster = '', scenario = '', defect, check = '']) => ({
    scenario,
    cluster,
    check,
    ...(defect ? { defect: `clusters/${cluster}/defects/${defect}` } : {}),
  }))
}
