// Helm gzips each revision's record, which hides from a link's compression that the revisions are
// nearly equal. A link therefore holds the records as JSON between NULs, which a run file never has.
import { gunzipSync, gzipSync, strFromU8, strToU8 } from 'fflate'
import { fromByteArray, toByteArray } from '#engine/std/bytes'

const SEPARATOR = '\0'
/** A Secret's `release`. Its value begins with gzip's magic number, encoded twice as base64. */
const RELEASE_VALUE = /(?<="release":")SDRzSU[\w+/=]+/g
/** Bounds the work of opening a link. */
const RECORDS_MAX = 1_000
const RECORD_BYTES_MAX = 2 ** 20

/** Gives the same bytes as `encodeRelease` of our Helm, in a Secret's base64. */
const compress = (record: string): string =>
  btoa(btoa(fromByteArray(gzipSync(strToU8(record), { mtime: 0 }))))

/** Undefined unless `compress` restores the value exactly. It doesn't for a real Helm's gzip. */
function expand(value: string): string | undefined {
  try {
    const out = new Uint8Array(RECORD_BYTES_MAX)
    const record = strFromU8(gunzipSync(toByteArray(atob(atob(value))), { out }))
    return !record.includes(SEPARATOR) && compress(record) === value ? record : undefined
  } catch {
    // The user wrote something else into the Secret.
    return undefined
  }
}

/** Replaces the gzipped records in a run file with their JSON. */
export function expandReleases(runFile: string): string {
  let count = 0
  return runFile.replace(RELEASE_VALUE, (value) => {
    const record = ++count <= RECORDS_MAX ? expand(value) : undefined
    return record === undefined ? value : SEPARATOR + record + SEPARATOR
  })
}

/** Reverses `expandReleases`. Undefined if the text has too many records. */
export function compressReleases(text: string): string | undefined {
  const partsMax = 2 * RECORDS_MAX + 1
  const parts = text.split(SEPARATOR, partsMax + 1)
  if (parts.length > partsMax) return undefined
  return parts.map((part, index) => (index % 2 === 1 ? compress(part) : part)).join('')
}
