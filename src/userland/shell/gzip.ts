import { gunzipSync, gzipSync } from 'fflate'
import type { Bytes } from '../files/bytes'

export function isZipped(bytes: Bytes): boolean {
  return bytes.startsWith('\x1f\x8b')
}

/** Without a name or a time: the same bytes give the same archive. */
export function zipped(bytes: Bytes): Bytes {
  return fromArray(gzipSync(toArray(bytes), { mtime: 0 }))
}

/** Undefined for what is damaged. */
export function unzipped(bytes: Bytes): Bytes | undefined {
  try {
    return fromArray(gunzipSync(toArray(bytes)))
  } catch {
    return undefined
  }
}

function toArray(bytes: Bytes): Uint8Array<ArrayBuffer> {
  const array = new Uint8Array(bytes.length)
  for (let i = 0; i < bytes.length; i++) array[i] = bytes.charCodeAt(i)
  return array
}

const chunk = 8_192

function fromArray(array: Uint8Array): Bytes {
  let bytes = ''
  for (let at = 0; at < array.length; at += chunk) {
    bytes += String.fromCharCode(...array.subarray(at, at + chunk))
  }
  return bytes
}
