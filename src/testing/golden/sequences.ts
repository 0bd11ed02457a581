import { isDeepStrictEqual } from 'node:util'
import type { WatchEvent } from '../../client/request'
import { millis, seconds } from '../../sim/time'
import type { Scenario } from '../scenario/scenario'
import { apiRequest, ask, clusterWith, type HttpRequest, type HttpResponse } from './http'
import { differences, mask, maskText } from './mask'
import { readRecording } from './recording'
import type { Score } from './score'

interface Exchange {
  readonly request: HttpRequest
  readonly response: HttpResponse
  /**
   * Whether the real server's own response varies between runs. Such a response is not compared.
   */
  readonly unstable?: boolean
}

interface Watched {
  readonly watch: string
  /** The requests that are sent while the watch is open. */
  readonly during?: readonly Exchange[]
  readonly status: number
  readonly events: readonly WatchEvent<{ metadata?: { annotations?: unknown } }>[]
}

interface Sequence {
  readonly name: string
  readonly namespace: string
  readonly steps: readonly (Exchange | Watched | { readonly waitMs: number })[]
}

interface Table {
  readonly kind: 'Table'
  readonly columnDefinitions?: readonly { name: string; type: string; format: string }[]
  readonly rows?: readonly { readonly cells: readonly unknown[] }[]
}

const age = /\b(\d+[smhdy])+\b|<unknown>/g

/**
 * Normalizes a response body for comparison. A Table is reduced to its columns and cells, with ages
 * masked. Any other body is masked as usual.
 */
function comparable(body: unknown): unknown {
  if ((body as Table | null)?.kind !== 'Table') return mask(body)
  const { columnDefinitions, rows } = body as Table
  const withoutAges = (cell: unknown) =>
    typeof cell === 'string' ? maskText(cell).replace(age, '<age>') : cell
  return {
    columns: columnDefinitions?.map(({ name, type, format }) => [name, type, format]),
    rows: (rows ?? []).map(({ cells }) => cells.map(withoutAges)),
  }
}

/**
 * Replays sequences of requests, in which each request depends on the state that the earlier
 * requests left.
 */
export function replaySequences(directory: string, score: Score): void {
  for (const sequence of readRecording<readonly Sequence[]>(directory, 'sequences.json') ?? []) {
    const c = clusterWith(0, [sequence.namespace])
    for (const [index, step] of sequence.steps.entries()) {
      const where = `${sequence.name}#${index}`
      if ('waitMs' in step) c.advance(millis(step.waitMs))
      else if ('watch' in step) replayWatch(c, step, where, score)
      else exchange(c, step, where, score)
    }
  }
}

function exchange(c: Scenario, step: Exchange, where: string, score: Score): void {
  const { request, response } = step
  const got = ask(c, request)
  if (step.unstable) return
  const isAlike = got.status === response.status
  const [wantText, gotText] = [response.body, got.body].map((body) => JSON.stringify(body))
  const what = `${where} ${request.method} ${request.path}`
  const refusal = () =>
    `${what}: want ${response.status} ${wantText?.slice(0, 300)}, got ${got.status} ${gotText?.slice(0, 300)}`
  score.count('sequences status', isAlike, refusal)
  if (!isAlike) return
  const [want, have] = [comparable(response.body), comparable(got.body)]
  const wrong = differences(want, have)
  score.count(
    'sequences body',
    wrong.length === 0,
    () => `${what}: ${wrong.slice(0, 6).join('; ')}`,
  )
}

const watchMax = seconds(60)

function replayWatch(c: Scenario, step: Watched, where: string, score: Score): void {
  const events: WatchEvent[] = []
  let status = 0
  let isOver = false
  c.runReadOnly(() =>
    c.cluster.outside.watch(apiRequest({ method: 'GET', path: step.watch }), {
      onOpen: () => {
        status = 200
      },
      onEvent: (event) => events.push(event),
      onClose: (end) => {
        if (status === 0) events.push(end.body as WatchEvent)
        status ||= end.status
        isOver = true
      },
    }),
  )
  c.advance(millis(400))
  for (const [index, inner] of (step.during ?? []).entries()) {
    exchange(c, inner, `${where}.${index}`, score)
  }
  const end = c.now + watchMax
  while (!isOver && c.now < end) c.advance(millis(100))
  const shape = (list: Watched['events']) =>
    list.map((event) =>
      event.type === 'BOOKMARK' ? event.object.metadata?.annotations : mask(event),
    )
  const [want, have] = [shape(step.events), shape(JSON.parse(JSON.stringify(events)))]
  const isSame = status === step.status && isDeepStrictEqual(want, have)
  score.count('sequences watch', isSame, () => {
    const difference = differences(want, have).slice(0, 4).join('; ')
    return `${where} ${step.watch}: want ${step.status}, got ${status}; ${difference}`
  })
}
