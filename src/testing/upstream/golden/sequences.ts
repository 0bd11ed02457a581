import { isDeepStrictEqual } from 'node:util'
import type { WatchEvent } from '#engine/client/request'
import { millis, seconds } from '#engine/sim/time'
import type { Scenario } from '../../scenario/scenario'
import {
  apiRequest,
  bootGoldenCluster,
  type RecordedRequest,
  type RecordedResponse,
  sendRequest,
} from './http'
import { differences, mask, maskText } from './mask'
import { readRecording } from './recording'
import type { GoldenScore } from './score'

interface Exchange {
  readonly request: RecordedRequest
  readonly response: RecordedResponse
  /**
   * Whether the real server's own response varies between runs. Such a response is not compared.
   */
  readonly unstable?: boolean
}

interface RecordedWatch {
  readonly watch: string
  /** The requests that are sent while the watch is open. */
  readonly during?: readonly Exchange[]
  readonly status: number
  readonly events: readonly WatchEvent<{ metadata?: { annotations?: unknown } }>[]
}

interface Sequence {
  readonly name: string
  readonly namespace: string
  readonly steps: readonly (Exchange | RecordedWatch | { readonly waitMs: number })[]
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
function normalizeBody(body: unknown): unknown {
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
export function replaySequences(directory: string, score: GoldenScore): void {
  for (const sequence of readRecording<readonly Sequence[]>(directory, 'sequences.json') ?? []) {
    const scenario = bootGoldenCluster(0, [sequence.namespace])
    for (const [index, step] of sequence.steps.entries()) {
      const location = `${sequence.name}#${index}`
      if ('waitMs' in step) scenario.advance(millis(step.waitMs))
      else if ('watch' in step) replayWatch(scenario, step, location, score)
      else replayExchange(scenario, step, location, score)
    }
  }
}

function replayExchange(
  scenario: Scenario,
  step: Exchange,
  location: string,
  score: GoldenScore,
): void {
  const { request, response } = step
  const got = sendRequest(scenario, request)
  if (step.unstable) return
  const isSameStatus = got.status === response.status
  const [wantText, gotText] = [response.body, got.body].map((body) => JSON.stringify(body))
  const label = `${location} ${request.method} ${request.path}`
  const describeMismatch = () =>
    `${label}: want ${response.status} ${wantText?.slice(0, 300)}, got ${got.status} ${gotText?.slice(0, 300)}`
  score.count('sequences status', isSameStatus, describeMismatch)
  if (!isSameStatus) return
  const [want, actual] = [normalizeBody(response.body), normalizeBody(got.body)]
  const diffs = differences(want, actual)
  score.count(
    'sequences body',
    diffs.length === 0,
    () => `${label}: ${diffs.slice(0, 6).join('; ')}`,
  )
}

const watchTimeout = seconds(60)

function replayWatch(
  scenario: Scenario,
  step: RecordedWatch,
  location: string,
  score: GoldenScore,
): void {
  const events: WatchEvent[] = []
  let status = 0
  let isClosed = false
  scenario.runReadOnly(() =>
    scenario.cluster.outside.watch(apiRequest({ method: 'GET', path: step.watch }), {
      onOpen: () => {
        status = 200
      },
      onEvent: (event) => events.push(event),
      onClose: (end) => {
        if (status === 0) events.push(end.body as WatchEvent)
        status ||= end.status
        isClosed = true
      },
    }),
  )
  scenario.advance(millis(400))
  for (const [index, inner] of (step.during ?? []).entries()) {
    replayExchange(scenario, inner, `${location}.${index}`, score)
  }
  const end = scenario.now + watchTimeout
  while (!isClosed && scenario.now < end) scenario.advance(millis(100))
  const normalizeEvents = (list: RecordedWatch['events']) =>
    list.map((event) =>
      event.type === 'BOOKMARK' ? event.object.metadata?.annotations : mask(event),
    )
  const [want, actual] = [
    normalizeEvents(step.events),
    normalizeEvents(JSON.parse(JSON.stringify(events))),
  ]
  const isSame = status === step.status && isDeepStrictEqual(want, actual)
  score.count('sequences watch', isSame, () => {
    const difference = differences(want, actual).slice(0, 4).join('; ')
    return `${location} ${step.watch}: want ${step.status}, got ${status}; ${difference}`
  })
}
