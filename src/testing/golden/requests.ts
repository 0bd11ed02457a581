import { clusterWith, create } from './http'
import { differences, mask } from './mask'
import { readLines, readRecording } from './recording'
import type { Score } from './score'

interface Recorded {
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
export function replayRequests(directory: string, suite: string, score: Score): void {
  const all = readLines<Recorded>(directory, `${suite}.jsonl`)
  if (all.length === 0) return
  const c = clusterWith(1, readRecording<string[]>(directory, 'namespaces.json') ?? [])
  for (const { id, path, request, status, response } of all) {
    const query = 'dryRun=All&fieldValidation=Strict&fieldManager=golden'
    const got = create(c, `${path}?${query}`, request)
    const isAlike = got.status === status
    const { message } = got.body as { message?: string }
    const refusal = `want ${status} ${response.message ?? ''}, got ${got.status} ${message ?? ''}`
    score.count(`${suite} status`, isAlike, () => `${path} ${id}: ${refusal}`)
    if (!isAlike) continue
    const [want, have] = [mask(response), mask(got.body)]
    const figure = `${suite} ${status < 300 ? 'object' : 'error'}`
    const wrong = differences(want, have)
    score.count(figure, wrong.length === 0, () => `${path} ${id}: ${wrong.slice(0, 6).join('; ')}`)
  }
}
