// The rows of the close-up of a Service: each pod's labels, endpoint and requests.
import type { Pod, Service } from '../../../../api/generated/core-v1'
import { usesSelector } from '../../../../api/machinery/service-selector'
import { keyOf } from '../../../../api/object'
import type { RequestCount } from '../../../../lab/traffic/requests'
import { nearMatch } from '../../../kinds/graph/mistakes'
import type { ServiceEndpoint } from '../../../kinds/service/endpoints'
import { perSecondText } from '../../requests/flows'

/** The lines of a column. The last one counts the rest if there are more. */
export const LINES_MAX = 6

export const compareNames = new Intl.Collator('en', { numeric: true }).compare

export interface PodRow {
  readonly key: string
  /** Undefined for an endpoint without a known pod. */
  readonly pod?: Pod
  /** `near` if a label matches or is misspelled, but the whole selector doesn't match. */
  readonly match: 'all' | 'near' | 'none'
  /** The pod's labels that match the selector if all do, and otherwise those that don't. */
  readonly labels: readonly string[]
  readonly endpoint?: ServiceEndpoint | undefined
}

function compareLabels(
  pod: Pod,
  selector: readonly [string, string][],
): Pick<PodRow, 'match' | 'labels'> {
  const own = Object.entries(pod.metadata.labels ?? {})
  const labels = selector.map(([key, value]) => {
    const found = own.find(([name]) => name === key) ?? own.find(([name]) => nearMatch(key, [name]))
    const isMatch = found?.[0] === key && found[1] === value
    const isNear = isMatch || (found !== undefined && nearMatch(value, [found[1]]) !== undefined)
    return { text: found?.join('=') ?? `no ${key} label`, isMatch, isNear }
  })
  const wrong = labels.filter(({ isMatch }) => !isMatch).map(({ text }) => text)
  if (wrong.length === 0) return { match: 'all', labels: labels.map(({ text }) => text) }
  return { match: labels.some(({ isNear }) => isNear) ? 'near' : 'none', labels: wrong }
}

/** Returns a row for each pod that the selector is compared with, and for each other endpoint. */
export function podRows(
  service: Service,
  pods: readonly Pod[],
  endpoints: readonly ServiceEndpoint[],
): readonly PodRow[] {
  const selector = Object.entries(service.spec?.selector ?? {})
  const rows = new Map<string, PodRow>()
  for (const pod of usesSelector(service) ? pods : []) {
    if (pod.metadata.namespace !== service.metadata.namespace) continue
    rows.set(keyOf(pod), { key: keyOf(pod), pod, ...compareLabels(pod, selector) })
  }
  for (const endpoint of endpoints) {
    const key = endpoint.pod || endpoint.address
    rows.set(key, { key, match: 'all', labels: [], ...rows.get(key), endpoint })
  }
  return [...rows.values()].sort((a, b) => compareNames(a.key, b.key))
}

/**
 * Chooses the rows that fit: the selected pods, of which those that aren't ready have priority, and
 * then pods that don't match, near misses first. `moreCount` counts the selected pods left out.
 */
export function fitRows(rows: readonly PodRow[]): { shown: readonly PodRow[]; moreCount: number } {
  const having = (match: PodRow['match']) => rows.filter((row) => row.match === match)
  const [selected, near] = [having('all'), having('near')]
  const hasSpareLine = selected.length < LINES_MAX - 1
  const others = [...near, ...(hasSpareLine ? having('none') : [])].slice(
    0,
    selected.length > 0 ? 1 : LINES_MAX / 2,
  )
  const lines = LINES_MAX - others.length
  const kept = selected
    .toSorted((a, b) => Number(!!a.endpoint?.ready) - Number(!!b.endpoint?.ready))
    .slice(0, selected.length > lines ? lines - 1 : lines)
  return {
    shown: [...selected.filter((row) => kept.includes(row)), ...others],
    moreCount: selected.length - kept.length,
  }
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
