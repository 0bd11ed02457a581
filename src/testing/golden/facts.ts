// The golden suites that need no workload: discovery documents, and the fields of every kind.
import { decodeBody } from '../../api/machinery/decode'
import { readProtobuf, writeProtobuf } from '../../api/protobuf/envelope'
import { ask, clusterWith } from './http'
import { differences, mask } from './mask'
import { readLines, readRecording } from './recording'
import type { Score } from './score'

const aggregated = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'

/**
 * Compares the discovery documents with the recording, which is keyed by path. The prefix
 * `aggregated:` requests aggregated discovery.
 */
export function replayDiscovery(directory: string, score: Score): void {
  const documents = readRecording<{ [path: string]: unknown }>(directory, 'discovery.json')
  if (!documents) return
  const c = clusterWith(0, [])
  for (const [name, want] of Object.entries(documents)) {
    const [path, headers] = name.startsWith('aggregated:')
      ? [name.slice('aggregated:'.length), { accept: aggregated }]
      : [name, undefined]
    const wrong = differences(mask(want), mask(ask(c, { method: 'GET', path, headers }).body))
    score.count('discovery', wrong.length === 0, () => `${name}: ${wrong.slice(0, 4)}`)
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
export function replayFields(directory: string, score: Score): void {
  for (const body of readLines<Body>(directory, 'every-field.jsonl')) {
    const { apiVersion, kind } = body
    if (apiVersion === undefined) continue
    const read = readProtobuf(writeProtobuf(body) ?? new Uint8Array())
    const lost = read.ok ? differences(body, read.object) : [read.error]
    score.count('fields kept', lost.length === 0, () => `${apiVersion} ${kind}: ${lost}`)
    const [version = '', group = ''] = apiVersion.split('/').reverse()
    const decoded = decodeBody({ body, group, version, kind, fieldValidation: 'Strict' })
    const problem = decoded.ok ? '' : (decoded.status.message ?? '')
    // Skip the options and list types that are not resources of their own.
    if (/no kind/.test(problem)) continue
    score.count('fields known', problem === '', () => `${apiVersion} ${kind}: ${problem}`)
  }
}
