// How a URL or a command names a machine.

/** What stands for a node's own address in a URL. */
export const eachNode = /^(\w+:\/\/)NODE(?=[:/]|$)/

/** Whether a command or URL refers to a node, and so is used once for each. */
export function namesItsNode(text: string): boolean {
  return /\bHAYWIRE_(?:NODE|ADDRESS)\b/.test(text)
}

export function hostAndPortOf(url: URL): { host: string; port: number } {
  return {
    host: url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: Number(url.port || (url.protocol === 'https:' ? 443 : 80)),
  }
}
