import { type IncomingMessage, request } from 'node:http'
import { readProtobuf, writeProtobuf } from '#engine/api/protobuf/envelope'
import { WireReader } from '#engine/api/protobuf/reader'
import type { JsonObject } from './samples'

export const PROTOBUF = 'application/vnd.kubernetes.protobuf'

export interface ClientCall {
  readonly method: string
  readonly path: string
  readonly body?: Uint8Array | string
  /** The Content-Type of the body. Defaults to protobuf, as does `accept`. */
  readonly type?: string
  readonly accept?: string
}

export interface DecodedResponse {
  readonly status: number
  readonly object: JsonObject
}

export const encodeProtobuf = (object: JsonObject): Uint8Array =>
  writeProtobuf(object) as Uint8Array

/**
 * An API client that sends and receives protobuf, as Kubernetes' own components do with client-go.
 */
export class ProtobufClient {
  readonly #port: number

  constructor(port: number) {
    this.#port = port
  }

  #open(call: ClientCall, onResponse: (response: IncomingMessage) => void): void {
    const { method, path, body = '', type = PROTOBUF, accept = PROTOBUF } = call
    const length = Buffer.byteLength(body)
    const headers = { accept, 'content-type': type, 'content-length': length }
    request({ host: '127.0.0.1', port: this.#port, method, path, headers }, onResponse).end(body)
  }

  send(call: ClientCall): Promise<DecodedResponse> {
    return new Promise((resolve, reject) => {
      this.#open(call, (response) => {
        const parts: Buffer[] = []
        response.on('data', (part: Buffer) => parts.push(part))
        response.on('end', () => {
          const bytes = Buffer.concat(parts)
          const status = response.statusCode ?? 0
          if (response.headers['content-type'] !== PROTOBUF) {
            resolve({ status, object: withoutNulls(JSON.parse(bytes.toString())) as JsonObject })
            return
          }
          const decoded = readProtobuf(bytes)
          if (decoded.ok) resolve({ status, object: decoded.object })
          else reject(new Error(decoded.error))
        })
      })
    })
  }

  /**
   * Reads, changes and writes an object. Retries on a conflict, like client-go's `RetryOnConflict`.
   */
  async update(path: string, change: (object: JsonObject) => JsonObject): Promise<DecodedResponse> {
    for (let attempt = 1; ; attempt++) {
      const { object } = await this.send({ method: 'GET', path })
      const response = await this.send({
        method: 'PUT',
        path,
        body: encodeProtobuf(change(object)),
      })
      if (response.status !== 409 || attempt === 10) return response
    }
  }

  /**
   * Returns the first event of a watch. Each frame is a four-byte length, followed by the event's
   * type and object.
   */
  firstEvent(path: string): Promise<{ readonly type: string; readonly object: JsonObject }> {
    return new Promise((resolve, reject) => {
      this.#open({ method: 'GET', path, accept: `${PROTOBUF};stream=watch` }, (response) => {
        let bytes = Buffer.alloc(0)
        response.on('data', (part: Buffer) => {
          bytes = Buffer.concat([bytes, part])
          if (bytes.length < 4 || bytes.length < 4 + bytes.readUInt32BE()) return
          response.destroy()
          const reader = new WireReader(bytes.subarray(4, 4 + bytes.readUInt32BE()))
          reader.varint()
          const type = reader.text()
          reader.varint()
          reader.enter()
          reader.varint()
          const decoded = readProtobuf(reader.bytes())
          if (decoded.ok) resolve({ type, object: decoded.object })
          else reject(new Error(decoded.error))
        })
      })
    })
  }
}

/** Removes null fields, because JSON has `null` where protobuf omits the field. */
function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(([, item]) => item !== null)
  return Object.fromEntries(entries.map(([key, item]) => [key, withoutNulls(item)]))
}
