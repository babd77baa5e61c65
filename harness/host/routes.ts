// Shell commands that save and restore a network card's routes, which the kernel drops when the card goes away.

export function showRoutes(device: string): string {
  return `ip route show dev ${device} | grep -v ' proto kernel '; exit 0`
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
  // Run them twice, as an earlier route may depend on a later one.
  const replaced = routes.map(route => `ip route replace ${route} dev ${device}`)
  return [...replaced.map(command => `${command} 2>/dev/null || :`), ...replaced].join('\n')
}
