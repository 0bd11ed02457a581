// Proposes other requests, limits, disk sizes and replica counts for a plan, to fit a namespace's LimitRanges and
// quotas. It validates nothing: `try-plan.ts` takes the first proposal that the API server's code accepts.
import type { Container, LimitRange, Pod } from '#engine/api/generated/core-v1'
import { withLimitDefaults } from '#engine/api/kinds/admission/plugins/limit-ranger'
import {
  formatQuantity,
  mustQuantity,
  parseQuantity,
  quantityMilliValue,
  quantityOf,
} from '#engine/api/machinery/quantity'
import type { KubeObject } from '#engine/api/object'
import { containersAt } from '#engine/explain/references/pod-template'
import { jsonEqual } from '#engine/std/json-equal'
import { childAt } from '#engine/std/plain-object'
import type { PlanPath } from '../additions/addition'
import { usualResources } from '../additions/workload/resources'
import type { Adjustment } from './edit-plan'

/** An object that a plan adds or edits. `index` is its place in the file after the plan. */
export interface WrittenObject {
  readonly index: number
  readonly object: KubeObject
  /** Undefined if the object is new. */
  readonly old: KubeObject | undefined
}

/** The alternatives for one size, the best first. An empty alternative leaves the plan as it is. */
type Alternatives = readonly (readonly Adjustment[])[]

type Resource = 'cpu' | 'memory' | 'storage'

interface WrittenContainer {
  readonly index: number
  readonly path: PlanPath
  readonly container: Container
  /** The container as the user wrote it, whose values are never changed. Undefined if the container is new. */
  readonly old: Container | undefined
}

const noteAt = (path: PlanPath) => ({ path, text: "Fits this namespace's limits" })
/** The usual sizes are multiplied by each of these in turn. */
const factors = [1, 1 / 2, 1 / 4, 1 / 8, 2, 4]
/** Ways to adjust a request and its limit. The later ones bring the two closer, to meet a `maxLimitRequestRatio`. */
const pairs: readonly ((request: number, limit: number) => readonly [number, number])[] = [
  (request, limit) => [request, limit],
  (request, limit) => [request, Math.min(2 * request, limit)],
  (request, limit) => [Math.max(request, limit / 2), limit],
  (request) => [request, request],
  (_, limit) => [limit, limit],
]

/** Returns thousandths of a CPU, or of a byte. Undefined for a missing or invalid quantity. */
function millisOf(value: unknown): number | undefined {
  const parsed = parseQuantity(`${value}`)
  return parsed.ok ? quantityMilliValue(parsed.quantity) : undefined
}

function format(name: Resource, millis: number): string {
  if (name === 'cpu') return formatQuantity(mustQuantity(`${Math.ceil(millis)}m`))
  const bytes = Math.ceil(millis / 1000)
  return formatQuantity(quantityOf(bytes, bytes % 1000 === 0 ? 'DecimalSI' : 'BinarySI'))
}

/** Returns the value that is nearest to `millis` between the LimitRanges' minimum and maximum. */
function clamp(ranges: readonly LimitRange[], name: Resource, millis: number): number {
  const items = ranges.flatMap(({ spec }) => spec?.limits ?? [])
  const bounds = (side: 'min' | 'max') => items.flatMap((one) => millisOf(one[side]?.[name]) ?? [])
  return Math.min(Math.max(millis, ...bounds('min')), ...bounds('max'))
}

const valueAt = (object: unknown, path: PlanPath) => path.reduce(childAt, object)

/** Returns the containers that a plan adds, or whose requests and limits it changes. */
function writtenContainers({ index, object, old }: WrittenObject): readonly WrittenContainer[] {
  return containersAt(object)
    .map(([container, path]) => ({ index, path, container, old: valueAt(old, path) as Container }))
    .filter(({ container, old }) => !old || !jsonEqual(container.resources, old.resources))
}

function resourceAlternatives(
  containers: readonly WrittenContainer[],
  name: 'cpu' | 'memory',
  ranges: readonly LimitRange[],
): Alternatives {
  const propose = (written: WrittenContainer, factor: number, pair: (typeof pairs)[number]) => {
    const { index, path, container, old } = written
    // The user's limit must stay, and a missing request defaults to it, so there is nothing to propose.
    if (old?.resources?.limits?.[name]) return []
    const usual = usualResources(container)
    const ownRequest = millisOf(old?.resources?.requests?.[name])
    const [request, limit] = pair(
      ownRequest ?? factor * millisOf(usual.requests[name])!,
      factor * millisOf(usual.limits[name])!,
    )
    const set = (side: string, millis: number): Adjustment => {
      const value = format(name, clamp(ranges, name, millis))
      const note = noteAt([...path, 'resources'])
      return { object: index, path: [...note.path, side, name], value, note }
    }
    const limits = set('limits', Math.max(limit, ownRequest ?? request))
    return ownRequest === undefined ? [set('requests', request), limits] : [limits]
  }
  const proposals = factors.flatMap((factor) =>
    pairs.map((pair) => containers.flatMap((one) => propose(one, factor, pair))),
  )
  // A LimitRange's default would pass, but it may be too small for a new container's program.
  const pod = { metadata: {}, spec: { containers: [{ name: '' }] } } as unknown as Pod
  const isDefaulted = withLimitDefaults(pod, ranges) !== pod
  const needsOwn = containers.some(({ container, old }) => !old && !container.resources)
  return isDefaulted && needsOwn ? proposals : [[], ...proposals]
}

function diskAlternatives({ index, object, old }: WrittenObject, ranges: readonly LimitRange[]) {
  const templates = ['spec', 'volumeClaimTemplates']
  const templateCount = (valueAt(old, templates) as unknown[] | undefined)?.length ?? 0
  const claim = object.kind === 'StatefulSet' ? [...templates, templateCount] : []
  const path = [...claim, 'spec', 'resources', 'requests', 'storage']
  const size = millisOf(valueAt(object, path))
  if (!size || valueAt(old, path)) return []
  const values = factors.map((factor) => format('storage', clamp(ranges, 'storage', factor * size)))
  return values.map((value) => [{ object: index, path, value, note: noteAt(path) }])
}

function replicaAlternatives({ index, object, old }: WrittenObject): Alternatives {
  const path = ['spec', 'replicas']
  const hasSeveral = !old && Number(valueAt(object, path)) > 1
  return hasSeveral ? [[{ object: index, path, value: 1, note: noteAt(path) }]] : []
}

function distinct(alternatives: Alternatives): Alternatives {
  return [...new Map(alternatives.map((one) => [JSON.stringify(one), one])).values()]
}

/**
 * Yields the sets of adjustments to try, the best first. Memory shrinks only if nothing else helps,
 * because a container that exceeds its memory limit is killed.
 */
export function* sizesToTry(
  written: readonly WrittenObject[],
  ranges: readonly LimitRange[],
): Generator<readonly Adjustment[]> {
  const containers = written.flatMap(writtenContainers)
  const cpus = distinct(resourceAlternatives(containers, 'cpu', ranges))
  const disks = [[], ...written.flatMap((one) => diskAlternatives(one, ranges))]
  for (const memory of distinct(resourceAlternatives(containers, 'memory', ranges)))
    for (const replicas of [[], ...written.flatMap(replicaAlternatives)])
      for (const cpu of cpus)
        for (const disk of disks) yield [...cpu, ...memory, ...replicas, ...disk]
}

/** Returns a warning for each container whose adjusted memory limit is below its usual request. */
export function memoryWarnings(written: readonly WrittenObject[]): readonly string[] {
  return written.flatMap(writtenContainers).flatMap(({ container, old }) => {
    const limit = container.resources?.limits?.memory
    const needed = millisOf(usualResources(container).requests.memory)!
    if (old?.resources?.limits?.memory || (millisOf(limit) ?? needed) >= needed) return []
    return `The namespace leaves ${container.name} only ${limit} of memory, which may be too little.`
  })
}
