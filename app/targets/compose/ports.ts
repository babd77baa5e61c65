// Reads the TCP ports that a service publishes or exposes.
export interface Listening {
  /** Compose 1 may print `ADDRESS:PUBLISHED:OWN/PROTOCOL` */
  ports?: (string | number | { target: number; published?: string | number; protocol?: string })[]
  expose?: (string | number)[]
}

export interface Port {
  /** in the container */
  own: number
  /** on the host */
  published?: number
}

/** Of a range, only its ends. */
export function portsOf({ ports = [], expose = [] }: Listening): Port[] {
  return [...ports, ...expose].flatMap(port => {
    const text =
      typeof port === 'object' ? `${port.published ?? ''}:${port.target}/${port.protocol ?? 'tcp'}` : `${port}`
    const [, published, own] = /(?:(\d+):)?([\d-]+)(?:\/tcp)?$/.exec(text) ?? []
    return (own?.split('-') ?? []).map(end => ({
      own: Number(end),
      ...(published && { published: Number(published) }),
    }))
  })
}
