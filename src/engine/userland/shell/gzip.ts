import { gunzipSync, gzipSync } from 'fflate'
import { type Bytes, fromByteArray, toByteArray } from '../../std/bytes'

export function isGzipped(bytes: Bytes): boolean {
  return bytes.startsWith('\x1f\x8b')
}

/**
 * Compresses bytes with gzip. The header has no file name or time, so equal input gives equal
 * output.
 */
export function gzipBytes(bytes: Bytes): Bytes {
  return fromByteArray(gzipSync(toByteArray(bytes), { mtime: 0 }))
}

/** Decompresses gzip data. Undefined if the data is corrupt. */
export function gunzipBytes(bytes: Bytes): Bytes | undefined {
  try {
    return fromByteArray(gunzipSync(toByteArray(bytes)))
  } catch {
    return undefined
  }
}
