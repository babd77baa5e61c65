// Shell commands that save and restore a network card's routes, which the kernel drops when the card goes away.

/** The routes in all tables, except those that come back by themselves. */
export function showRoutes(device: string, family: 4 | 6 = 4): string {
  const automatic = '/ proto ra / || / table local / || (/ proto kernel / && !/ table /)'
  return `ip -${family} route show table all dev ${device} | awk '!(${automatic})'`
}

/** Parses the output of `showRoutes`, dropping the link state flags, which are not part of a route. */
export function readRoutes(printed: string): string[] {
  return printed
    .split('\n')
    .map(route => route.replace(/ (?:linkdown|dead)\b/g, '').trim())
    .filter(route => route !== '')
}

/** The commands are idempotent. */
export function putBackRoutes(device: string, routes: string[]): string {
  // Only IPv6 routes have a preference, and `default` does not tell the family.
  const replaced = routes.map(
    route => `ip ${route.includes(' pref ') ? '-6 ' : ''}route replace ${route} dev ${device}`,
  )
  // Run them twice, as an earlier route may depend on a later one.
  return [...replaced.map(command => `${command} 2>/dev/null || :`), ...replaced].join('\n')
}
