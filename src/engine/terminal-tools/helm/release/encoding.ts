// The content of a release's Secret: JSON, compressed and in base64. Helm's `encodeRelease`.

import { decodeBase64, encodeBase64 } from '../../../std/base64'
import { bytesOf, textOf } from '../../../std/bytes'
import { parseJson } from '../../../std/json'
import { isPlainObject } from '../../../std/plain-object'
import { gzipBytes, isGzipped } from '../../../userland/shell/gzip'
import { compactJson } from '../../kubectl/printers/json'
import { inflate, SizeBudget } from '../chart/archive'
import { messageOf } from '../errors'
import type { Release } from './release'

/** A Secret holds 1 MiB, and the records of large charts unpack to about ten times their size. */
const recordBytesMax = 32 * 2 ** 20

export function encodeRelease(release: Release): string {
  return encodeBase64(gzipBytes(bytesOf(compactJson({ ...release, labels: undefined }))))
}

/** Returns the record, or the reason why `text` is not one. */
export function decodeRelease(text: string): Omit<Release, 'labels'> | string {
  let json = decodeBase64(text)
  try {
    if (isGzipped(json)) json = inflate(json, new SizeBudget(recordBytesMax))
  } catch (error) {
    return messageOf(error)
  }
  const parsed = parseJson(textOf(json), { lengthMax: recordBytesMax })
  if (!parsed.ok) return parsed.error
  const release = parsed.value as Partial<Release> | null
  const isComplete =
    release?.name && release.version && release.info?.status && release.chart?.metadata
  return isComplete && hasShape(release, shape) ? (release as Release) : 'not a release record'
}

/** An example of the fields whose types the commands rely on. */
const shape = {
  name: '',
  info: { last_deployed: '', description: '', status: '', notes: '' },
  chart: {
    metadata: {
      name: '',
      version: '',
      appVersion: '',
      annotations: {},
      dependencies: [{ name: '' }],
    },
  },
  config: {},
  manifest: '',
  hooks: [
    {
      name: '',
      manifest: '',
      events: [''],
      delete_policies: [''],
      output_log_policies: [''],
      last_run: { started_at: '', completed_at: '' },
    },
  ],
  version: 0,
  namespace: '',
}

/** Whether each field of `value` is absent, or has the same type as in `example`. */
function hasShape(value: unknown, example: unknown): boolean {
  if (value === undefined) return true
  if (Array.isArray(example))
    return Array.isArray(value) && value.every((item) => hasShape(item, example[0]))
  if (!isPlainObject(example)) return typeof value === typeof example
  return (
    isPlainObject(value) && Object.keys(example).every((key) => hasShape(value[key], example[key]))
  )
}
