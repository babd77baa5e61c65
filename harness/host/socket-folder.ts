// Chooses a temporary folder whose path is short enough for a Unix socket, however long `TMPDIR` is.

/** The size of `sun_path` in unix(7), without the final zero. */
const longestPathBytes = 107

/** Returns `preferred` if a path like `socket` fits below it, and otherwise /tmp. */
export function socketFolder(preferred: string, { socket }: { socket: string }): string {
  return Buffer.byteLength(`${preferred}/${socket}`) <= longestPathBytes ? preferred : '/tmp'
}
