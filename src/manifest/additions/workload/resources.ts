import type { Container } from '#engine/api/generated/core-v1'
import { compareQuantity, parseQuantity } from '#engine/api/machinery/quantity'
import { isStandIn } from '#engine/lab/calls/stand-in-images'
import { findServer } from '#engine/lab/calls/store-products'
import { webServerOf } from '#engine/lab/calls/web-servers'
import type { FieldEdit } from '../addition'
import type { AppIndex } from '../app-index'
import { type AdditionEntry, noted, tabStop } from '../draft'
import type { FileWorkload } from '../workload'
import { editWorkload } from './edit-workload'

type Resource = 'cpu' | 'memory'
type Side = 'requests' | 'limits'

const notes = {
  requests: 'The node reserves this much for it',
  limits: 'It can use no more than this',
}
const sizes = {
  small: { requests: { cpu: '50m', memory: '64Mi' }, limits: { cpu: '500m', memory: '256Mi' } },
  medium: { requests: { cpu: '100m', memory: '128Mi' }, limits: { cpu: '1', memory: '512Mi' } },
  large: { requests: { cpu: '100m', memory: '512Mi' }, limits: { cpu: '1', memory: '1Gi' } },
}

export function usualResources(container: Container) {
  const store = findServer([container])?.product
  if (store) return store.family === 'redis' ? sizes.small : sizes.large
  return isStandIn(container) || webServerOf(container)?.needs ? sizes.medium : sizes.small
}

function isAbove(a: string | number | undefined, b: string): boolean {
  const [first, second] = [parseQuantity(a ?? 0), parseQuantity(b)]
  return first.ok && second.ok && compareQuantity(first.quantity, second.quantity) > 0
}

/** Returns the requests or limits that a container lacks. A request isn't missing if there is a limit, its default. */
function missingValues(container: Container, side: Side, names: readonly Resource[]) {
  const { requests = {}, limits = {} } = container.resources ?? {}
  const usual = usualResources(container)[side]
  return names
    .filter((name) => !limits[name] && (side === 'limits' || !requests[name]))
    .map((name) => {
      const value = isAbove(requests[name], usual[name]) ? `${requests[name]}` : usual[name]
      return [name, tabStop(value)] as const
    })
}

/** Returns the edits that give each container the values that it lacks. */
export function fillResources(
  { spec, specPath }: FileWorkload,
  side: Side,
  names: readonly Resource[],
): readonly FieldEdit[] {
  return (['initContainers', 'containers'] as const).flatMap((list) =>
    (spec[list] ?? []).flatMap((container, at): readonly FieldEdit[] => {
      const path = [...specPath, list, at, 'resources', side]
      const values = missingValues(container, side, names)
      if (values.length > 0 && Object.keys(container.resources?.[side] ?? {}).length === 0)
        return [{ path, value: noted(notes[side], Object.fromEntries(values)) }]
      return values.map(([name, value]) => ({
        path: [...path, name],
        value: noted(notes[side], value),
      }))
    }),
  )
}

/** Returns small requests if the given container has requests, and likewise limits. Undefined if it has neither. */
export function resourcesLike({ resources = {} }: Container): object | undefined {
  const sides = (['requests', 'limits'] as const).filter((side) => resources[side])
  return sides.length > 0
    ? Object.fromEntries(sides.map((side) => [side, sizes.small[side]]))
    : undefined
}

export function resources(appIndex: AppIndex, workload: FileWorkload): AdditionEntry {
  const edits = (['requests', 'limits'] as const).flatMap((side) =>
    fillResources(workload, side, ['cpu', 'memory']),
  )
  return {
    id: 'resources',
    label: 'CPU and memory',
    term: 'resources',
    disabled: edits.length === 0 && 'It has them already',
    draft: () => editWorkload(appIndex, workload, { noun: 'requests and limits', edits }),
  }
}
