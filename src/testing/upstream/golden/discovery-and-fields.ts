// The golden suites that need no workload: discovery documents, and the fields of every kind.

import { readProtobuf, writeProtobuf } from '#engine/api/protobuf/envelope'
import { decodeBody } from '#engine/api/schema/decode'
import { bootGoldenCluster, sendRequest } from './http'
import { differences, mask } from './mask'
import { readJsonLines, readRecording } from './recording'
import type { GoldenScore } from './score'

const aggregatedMediaType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/**
 * Compares the discovery documents with the recording, which is keyed by path. The prefix
 * `aggregated:` requests aggregated discovery.
 */
export function replayDiscovery(directory: string, score: GoldenScore): void {
  const documents = readRecording<{ [path: string]: unknown }>(directory, 'discovery.json')
  if (!documents) return
  const scenario = bootGoldenCluster(0, [])
  for (const [name, want] of Object.entries(documents)) {
    const [path, headers] = name.startsWith('aggregated:')
      ? [name.slice('aggregated:'.length), { accept: aggregatedMediaType }]
      : [name, undefined]
    const diffs = differences(
      mask(want),
      mask(sendRequest(scenario, { method: 'GET', path, headers }).body),
    )
    score.count('discovery', diffs.length === 0, () => `${name}: ${diffs.slice(0, 4)}`)
  }
}

interface Body {
  readonly [field: string]: unknown
  readonly apiVersion?: string
  readonly kind: string
}

/**
 * Checks recorded objects that have every field of their kind set. Strict decoding must accept
 * every field, and a protobuf round trip must lose none.
 */
export function replayFields(directory: string, score: GoldenScore): void {
  for (const body of readJsonLines<Body>(directory, 'every-field.jsonl')) {
    const { apiVersion, kind } = body
    if (apiVersion === undefined) continue
    const roundTrip = readProtobuf(writeProtobuf(body) ?? new Uint8Array())
    const lost = roundTrip.ok ? differences(body, roundTrip.object) : [roundTrip.error]
    score.count('fields kept', lost.length === 0, () => `${apiVersion} ${kind}: ${lost}`)
    const [version = '', group = ''] = apiVersion.split('/').reverse()
    const decoded = decodeBody({ body, group, version, kind, fieldValidation: 'Strict' })
    const problem = decoded.ok ? '' : (decoded.status.message ?? '')
    // Skip the options and list types that are not resources of their own.
    if (/no kind/.test(problem)) continue
    score.count('fields known', problem === '', () => `${apiVersion} ${kind}: ${problem}`)
  }
}
