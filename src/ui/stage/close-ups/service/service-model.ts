// The rows of the close-up of a Service: each pod's endpoint and requests.
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { keyOf } from '#engine/api/object'
import type { RequestCount } from '#engine/lab/traffic/requests'
import type { ServiceEndpoint } from '../../../kinds/service/endpoints'
import { perSecondText } from '../../requests/flows'

/** The most lines in a column. If there are more items, the last line says how many are left out. */
export const LINES_MAX = 6

export const compareNames = new Intl.Collator('en', { numeric: true }).compare

export interface PodRow {
  readonly key: string
  /** Undefined for an endpoint without a known pod. */
  readonly pod?: Pod
  readonly endpoint?: ServiceEndpoint | undefined
}

/** Returns a row for each pod that the Service selects, and for each other endpoint. */
export function podRows(
  service: Service,
  pods: readonly Pod[],
  endpoints: readonly ServiceEndpoint[],
): readonly PodRow[] {
  const selected = pods.filter(({ metadata }) => serviceSelects(service, metadata))
  const rows = new Map<string, PodRow>(
    selected.map((pod) => [keyOf(pod), { key: keyOf(pod), pod }]),
  )
  for (const endpoint of endpoints) {
    const key = endpoint.pod || endpoint.address
    rows.set(key, { key, ...rows.get(key), endpoint })
  }
  return [...rows.values()].sort((a, b) => compareNames(a.key, b.key))
}

/** Chooses the rows that fit. Pods that aren't ready have priority. */
export function fitRows(rows: readonly PodRow[]): readonly PodRow[] {
  const kept = rows
    .toSorted((a, b) => Number(!!a.endpoint?.ready) - Number(!!b.endpoint?.ready))
    .slice(0, rows.length > LINES_MAX ? LINES_MAX - 1 : LINES_MAX)
  return rows.filter((row) => kept.includes(row))
}

/**
 * Sums the requests to a Service, or to one of its pods. While a stream runs they are rates, and
 * otherwise totals, so that a short burst stays visible. A sum of zero is undefined.
 */
export function requestSums(counts: readonly RequestCount[], service: string, pod?: string) {
  const isRate = counts.some(({ route, perSecond }) => route.stream && perSecond > 0)
  const own = counts.filter(({ route }) => route.service === service && (!pod || route.pod === pod))
  const sum = (isOk: boolean) => {
    const value = own
      .filter(({ outcome }) => (outcome === 'ok') === isOk)
      .reduce((total, count) => total + (isRate ? count.perSecond : count.total), 0)
    if (value === 0) return undefined
    return isRate ? perSecondText(value) : `${value}${isOk ? ' served' : ''}`
  }
  return { served: sum(true), failed: sum(false) }
}

/** Splits an IP address before its last two groups, which tell the pods of a cluster apart. */
export function splitAddress(ip: string): readonly [prefix: string, suffix: string] {
  const start = Math.max(0, ip.search(/\w+[.:]+\w+$/))
  return [ip.slice(0, start), ip.slice(start)]
}
