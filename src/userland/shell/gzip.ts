import { gunzipSync, gzipSync } from 'fflate'
import { type Bytes, fromByteArray, toByteArray } from '../files/bytes'

export function isZipped(bytes: Bytes): boolean {
  return bytes.startsWith('\x1f\x8b')
}

/** Without a name or a time: the same bytes give the same archive. */
export function zipped(bytes: Bytes): Bytes {
  return fromByteArray(gzipSync(toByteArray(bytes), { mtime: 0 }))
}

/** Undefined for what is damaged. */
export function unzipped(bytes: Bytes): Bytes | undefined {
  try {
    return fromByteArray(gunzipSync(toByteArray(bytes)))
  } catch {
    return undefined
  }
}
