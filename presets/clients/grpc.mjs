// Makes gRPC calls whose messages hold only texts, whole numbers and other messages:
// https://protobuf.dev/programming-guides/encoding/
import { buffer } from 'node:stream/consumers'

/** @typedef {Record<number, string | number>} Request The values by field number. */
/** @typedef {Partial<Record<number, (Buffer | number)[]>>} Fields All values of each field number. */

const headerBytes = 5
const wireTypes = { number: 0, bytes: 2 }

/** @type {(session: import('node:http2').ClientHttp2Session, headers: object, request: Request) => Promise<Fields>} */
export async function call(session, headers, request) {
  const stream = session.request({ ':method': 'POST', 'content-type': 'application/grpc', te: 'trailers', ...headers })
  const /** @type {Record<string, string>} */ said = {}
  for (const event of ['response', 'trailers']) stream.on(event, more => Object.assign(said, more))
  const message = encoded(request)
  const header = Buffer.alloc(headerBytes)
  header.writeUInt32BE(message.length, 1)
  const answer = await buffer(stream.end(Buffer.concat([header, message])))
  if (said['grpc-status'] !== '0') throw new Error(said['grpc-message'] ?? 'the server gave no gRPC answer')
  return decoded(answer.subarray(headerBytes))
}

/** @type {(message: Buffer) => Fields} */
export function decoded(message) {
  const /** @type {Fields} */ fields = {}
  let at = 0
  const /** @type {() => number} */ number = () => {
      const byte = message.readUInt8(at++)
      return byte < 128 ? byte : byte - 128 + 128 * number()
    }
  while (at < message.length) {
    const [tag, value] = [number(), number()]
    const values = (fields[tag >> 3] ??= [])
    values.push(tag % 8 === wireTypes.bytes ? message.subarray(at, (at += value)) : value)
  }
  return fields
}

/** @type {(request: Request) => Buffer} */
function encoded(request) {
  return Buffer.from(
    Object.entries(request).flatMap(([field, value]) =>
      typeof value === 'number'
        ? [...varint(Number(field) * 8 + wireTypes.number), ...varint(value)]
        : [...varint(Number(field) * 8 + wireTypes.bytes), ...varint(Buffer.byteLength(value)), ...Buffer.from(value)],
    ),
  )
}

/** @type {(value: number) => number[]} */
function varint(value) {
  return value < 128 ? [value] : [128 + (value % 128), ...varint(Math.floor(value / 128))]
}
