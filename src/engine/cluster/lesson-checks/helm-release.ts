// Answers a check's `release` from Helm's Secrets, without loading Helm.
import type { CostMeter } from '../../api/cel/meter'
import { fail } from '../../api/cel/values'
import type { Secret } from '../../api/generated/core-v1'
import { parseNamespaced } from '../../lab/lesson-checks/queries'
import { decodeBase64 } from '../../std/base64'
import { textOf, toByteArray } from '../../std/bytes'
import { parseJson } from '../../std/json'
import { gunzipBytes } from '../../userland/shell/gzip'
import { objectsOf } from './get-objects'
import type { ListKeys } from './stored-resources'

interface ReleaseRecord {
  readonly version?: number
  readonly info?: { readonly status?: string }
  readonly chart?: { readonly metadata?: { readonly name?: string; readonly version?: string } }
  readonly config?: object
}

/** Returns a summary of a release's latest revision. Null if there is no such release. */
export function readRelease(text: string, list: ListKeys, meter: CostMeter): object | null {
  const { name, namespace } = parseNamespaced(text)
  const args = `secrets -n ${namespace} -l owner=helm,name=${name} --sort-by=.metadata.labels.version`
  const secret = objectsOf<Secret>(args, list).at(-1)
  if (!secret) return null
  const compressed = decodeBase64(decodeBase64(secret.data?.release ?? ''))
  // A gzip file ends with its unpacked size, which bounds the output.
  const lengthMax = toByteArray(compressed.slice(-4)).reduceRight(
    (sum, byte) => sum * 256 + byte,
    0,
  )
  meter.chargeSteps(lengthMax / 4)
  const parsed = parseJson(textOf(gunzipBytes(compressed) ?? ''), { lengthMax })
  if (!parsed.ok || !parsed.value) return fail(`${secret.metadata.name} is not a release record`)
  const { version: revision, info, chart, config } = parsed.value as ReleaseRecord
  const { name: chartName, version } = chart?.metadata ?? {}
  return { revision, status: info?.status, chart: chartName, version, values: config ?? {} }
}
