import { bootGoldenCluster, createObject } from './http'
import { differences, mask } from './mask'
import { readJsonLines, readRecording } from './recording'
import type { GoldenScore } from './score'

interface RecordedCreate {
  readonly id: string
  readonly path: string
  readonly request: unknown
  readonly status: number
  readonly response: { readonly message?: string }
}

/**
 * Replays independent create requests as dry runs. Compares the defaulted object if a request is
 * accepted, and the error if it is rejected.
 */
export function replayRequests(directory: string, suite: string, score: GoldenScore): void {
  const recordings = readJsonLines<RecordedCreate>(directory, `${suite}.jsonl`)
  if (recordings.length === 0) return
  const scenario = bootGoldenCluster(1, readRecording<string[]>(directory, 'namespaces.json') ?? [])
  for (const { id, path, request, status, response } of recordings) {
    const query = 'dryRun=All&fieldValidation=Strict&fieldManager=golden'
    const got = createObject(scenario, `${path}?${query}`, request)
    const isSameStatus = got.status === status
    const { message } = got.body as { message?: string }
    const mismatch = `want ${status} ${response.message ?? ''}, got ${got.status} ${message ?? ''}`
    score.count(`${suite} status`, isSameStatus, () => `${path} ${id}: ${mismatch}`)
    if (!isSameStatus) continue
    const [want, actual] = [mask(response), mask(got.body)]
    const metric = `${suite} ${status < 300 ? 'object' : 'error'}`
    const diffs = differences(want, actual)
    score.count(metric, diffs.length === 0, () => `${path} ${id}: ${diffs.slice(0, 6).join('; ')}`)
  }
}
