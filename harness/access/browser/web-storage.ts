// Carries a page's local and session storage over to a new tab, because many GUIs keep their login there.

export interface WebStorage {
  origin: string
  local: [string, string][]
  session: [string, string][]
}

/** Runs in the browser. Throws on an error page. */
export function readStorage(): WebStorage {
  return {
    origin: location.origin,
    local: Object.entries<string>(localStorage),
    session: Object.entries<string>(sessionStorage).filter(([key]) => key !== 'haywire-restored'),
  }
}

/** Runs in the browser before each page, and restores the storage only for the first. */
export function restoreStorage({ origin, local, session }: WebStorage): void {
  if (location.origin !== origin || sessionStorage.getItem('haywire-restored')) return
  for (const [key, value] of local) localStorage.setItem(key, value)
  for (const [key, value] of session) sessionStorage.setItem(key, value)
  sessionStorage.setItem('haywire-restored', 'yes')
}
