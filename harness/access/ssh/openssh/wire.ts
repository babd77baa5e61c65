// The messages and data types of the SSH connection protocol (RFC 4254 and RFC 4251, section 5).

export const messages = {
  open: 90,
  confirmation: 91,
  refusal: 92,
  windowAdjust: 93,
  data: 94,
  extendedData: 95,
  eof: 96,
  close: 97,
  request: 98,
  success: 99,
  failure: 100,
}

/** A number is a uint32. */
export type Field = number | boolean | string | Buffer

export function encoded(fields: Field[]): Buffer {
  return Buffer.concat(
    fields.flatMap(field => {
      if (typeof field === 'boolean') return Buffer.from([Number(field)])
      if (typeof field === 'number') return uint32(field)
      const bytes = typeof field === 'string' ? Buffer.from(field) : field
      return [uint32(bytes.length), bytes]
    }),
  )
}

/** Reads a message's fields in order. A field beyond its end is empty or 0. */
export class Fields {
  #rest: Buffer

  constructor(bytes: Buffer) {
    this.#rest = bytes
  }

  number(): number {
    const bytes = this.#take(4)
    return bytes.length === 4 ? bytes.readUInt32BE() : 0
  }

  boolean(): boolean {
    return (this.#take(1)[0] ?? 0) !== 0
  }

  bytes(): Buffer {
    return this.#take(this.number())
  }

  #take(count: number): Buffer {
    const taken = this.#rest.subarray(0, count)
    this.#rest = this.#rest.subarray(count)
    return taken
  }
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}
