// Maps network errors to the single words that all probes and the workload record.

const words: Record<string, string> = {
  ECONNREFUSED: 'refused',
  ECONNRESET: 'reset',
  EPIPE: 'reset',
  EHOSTUNREACH: 'unreachable',
  EHOSTDOWN: 'unreachable',
  ENETUNREACH: 'unreachable',
  ENETDOWN: 'unreachable',
  ETIMEDOUT: 'timeout',
}

/**
 * Returns `refused`, `reset`, `unreachable` or `timeout`, `certificate …` for a TLS verification error, and otherwise
 * the error's own code.
 */
export function wireWord(error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException
  // Haywire's own timeout, from `limited()`. Like every DOMException, it has a numeric code.
  if (error instanceof DOMException && error.name === 'TimeoutError') return 'timeout'
  if (typeof code !== 'string') return message === 'socket hang up' ? 'reset' : String(message ?? error)
  // Node reports these if the peer closes the connection during the TLS handshake or the response.
  if (code === 'ERR_STREAM_PREMATURE_CLOSE' || code === 'ERR_SSL_UNEXPECTED_EOF_WHILE_READING') return 'reset'
  if (/CERT|SELF_SIGNED|UNABLE_TO_|ALTNAME/.test(code)) return `certificate ${code}`
  return words[code] ?? code
}
