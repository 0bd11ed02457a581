// Sums the engine's request counts for each wire of the stage.
import type { RequestCount, RequestOutcome, RequestResult } from '#engine/lab/traffic/requests'
import type { StageEdge, SurfaceGeometry } from '../surface/surface-geometry'

/** A failure that began on this leg (client to server) of a request, and where to draw it on the leg's last wire. */
export interface RequestFailure {
  readonly word: string
  /** Replaces `word` where there is room. Undefined if there is no more to say. */
  readonly phrase?: string
  /** `fence` is the point where a NetworkPolicy drops the request: the wire's `deniedAt`, or else its end. */
  readonly at: 'start' | 'fence' | 'end'
  /** Undefined if the stage must not reveal the cause. */
  readonly outcome?: RequestOutcome
}

export interface LocatedLeg extends RequestResult {
  /** True if the request timed out because the network of the caller's own machine is slow or cut off. */
  readonly failsAtCaller?: boolean
}

/** A leg of a request as the stage draws it. */
export interface LegPath {
  readonly edges: readonly string[]
  /** Undefined if the leg succeeded, or only returned the failure of a later leg. */
  readonly failure?: RequestFailure
}

/** The recent requests on one edge. */
export interface EdgeFlow {
  readonly perSecond: number
  /** The rate of those that failed, on this edge or later. */
  readonly failedPerSecond: number
  /** The rate of those that failed on this edge. */
  readonly failedHerePerSecond: number
  /** The most frequent failure on this edge. Undefined if there was none. */
  readonly failure?: RequestFailure
  /** True on the first edge of a stream that has slow requests waiting. */
  readonly isSlow?: boolean
}

/** The flows by edge id. An idle edge has no entry. */
export type Flows = { readonly [edge: string]: EdgeFlow }

const FAILURE_WORDS: { readonly [outcome in RequestOutcome]: string | undefined } = {
  ok: undefined,
  'upstream error': undefined,
  error: 'server error',
  timeout: 'timed out',
  refused: 'refused',
  denied: 'blocked',
  'no endpoints': 'no endpoints',
  'no port': 'wrong port',
  'no route': 'no route',
  'no name': 'DNS failed',
  'no forwarding': 'forwarding off',
  'no bridge netfilter': 'br_netfilter off',
  'no cloud route': 'no cloud route',
}

/** The outcomes of a leg to a Service whose pods don't respond. */
export const UNANSWERED: readonly unknown[] = ['timeout', 'refused', 'no endpoints']

/** Maps a leg to its edges. With `hidesCause`, all kinds of failure are drawn the same. */
export function legPath(
  { route, outcome, direction, failsAtCaller }: LocatedLeg,
  { edgesOf }: Pick<SurfaceGeometry, 'edgesOf'>,
  hidesCause: boolean,
): LegPath {
  const edges = edgesOf?.(route, hidesCause ? undefined : outcome) ?? []
  const word = FAILURE_WORDS[outcome]
  if (word === undefined) return { edges }
  if (hidesCause) return { edges, failure: { word: 'failed', at: 'end' } }
  const phrase = direction && `${word} by NetworkPolicy`
  // An egress policy drops the packet as it leaves the caller.
  if (direction === 'egress' || failsAtCaller)
    return { edges: edges.slice(0, 1), failure: { word, phrase, outcome, at: 'start' } }
  return { edges, failure: { word, phrase, outcome, at: outcome === 'denied' ? 'fence' : 'end' } }
}

/** Among many wires, a failed DNS lookup is drawn at the caller, because the target may be healthy. */
export const failurePlace = (
  { at, outcome }: RequestFailure,
  { crowded }: StageEdge,
): RequestFailure['at'] => (crowded && outcome === 'no name' ? 'start' : at)

const NO_FLOW: EdgeFlow = { perSecond: 0, failedPerSecond: 0, failedHerePerSecond: 0 }

export function sumFlows(
  counts: readonly RequestCount[],
  pathOf: (leg: RequestResult) => LegPath,
  slowStreams: readonly (string | undefined)[] = [],
): Flows {
  const flows: { [edge: string]: EdgeFlow } = {}
  const active = counts.filter(({ perSecond }) => perSecond > 0)
  for (const count of active.sort((a, b) => b.perSecond - a.perSecond)) {
    const { edges, failure } = pathOf(count)
    for (const id of edges) {
      const sum = flows[id] ?? NO_FLOW
      const failureHere = id === edges.at(-1) ? failure : undefined
      flows[id] = {
        perSecond: sum.perSecond + count.perSecond,
        failedPerSecond: sum.failedPerSecond + (count.outcome === 'ok' ? 0 : count.perSecond),
        failedHerePerSecond: sum.failedHerePerSecond + (failureHere ? count.perSecond : 0),
        failure: sum.failure ?? failureHere,
      }
    }
  }
  for (const count of counts.filter(({ route }) => slowStreams.includes(route.stream))) {
    const [first] = pathOf(count).edges
    if (first) flows[first] = { ...NO_FLOW, ...flows[first], isSlow: true }
  }
  return flows
}

const BROKEN_SHARE = 0.8

/** Whether nearly all of an edge's requests fail on it. Otherwise its wire keeps its hue. */
export const isBroken = (flow: EdgeFlow): boolean =>
  flow.perSecond > 0 && flow.failedHerePerSecond >= BROKEN_SHARE * flow.perSecond

/** Whether nearly all of an edge's requests fail, but mostly on a later edge. */
export const failsLater = (flow: EdgeFlow): boolean =>
  flow.perSecond > 0 && !isBroken(flow) && flow.failedPerSecond >= BROKEN_SHARE * flow.perSecond

/** The outcomes of the legs that a pod's server received. */
const SERVED: readonly RequestOutcome[] = ['ok', 'error', 'upstream error']

/** Returns the requests per second that each pod serves, keyed by `namespace/name`. */
export function sumPodRates(counts: readonly RequestCount[]): { readonly [pod: string]: number } {
  const rates: { [pod: string]: number } = {}
  for (const { route, outcome, perSecond } of counts) {
    if (route.pod === undefined || perSecond === 0 || !SERVED.includes(outcome)) continue
    rates[route.pod] = (rates[route.pod] ?? 0) + perSecond
  }
  return rates
}

/** Formats a positive rate: `0.3/s`, `12/s`. */
export function perSecondText(perSecond: number): string {
  return `${perSecond < 0.95 ? Math.max(0.1, perSecond).toFixed(1) : Math.round(perSecond)}/s`
}
