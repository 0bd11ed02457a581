// The slips in an app's manifest: one field is left out, is off by one, or has a typo.
import type { KubeObject } from '#engine/api/object'
import type { FieldPath, Source } from '#engine/lab/diagnosis/diagnosis'
import { withValue } from '../diagnosis/plant'

export interface Slip {
  readonly name: string
  /** The object's position in the manifest. */
  readonly index: number
  readonly field: FieldPath
  /** Returns the wrong value, or undefined to leave the field out. */
  change(value: unknown): unknown
}

/** The kinds that nothing else in an app refers to, so that nothing could miss them. */
export const rootKinds = /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|Job|CronJob|Pod|Ingress)$/

export const withTypo = (word: string): string => word + word.at(-1)

const valueAt = (root: unknown, field: FieldPath): unknown =>
  field.reduce((value, key) => Object(value)[key], root)

function fieldsOf(value: unknown): readonly FieldPath[] {
  if (typeof value !== 'object' || value === null) return []
  return Object.entries(value).flatMap(([name, child]) => {
    const key = Array.isArray(value) ? Number(name) : name
    return [[key], ...fieldsOf(child).map((rest) => [key, ...rest])]
  })
}

/** Whether a field says what the app is meant to do, so that another value is no mistake. */
function isIntent({ kind = '' }: KubeObject, field: FieldPath): boolean {
  if (field.length < 2 || field.some((key) => /^(command|args|replicas)$/.test(String(key))))
    return true
  if (field[0] === 'metadata') return rootKinds.test(kind)
  return kind === 'Ingress' && field[1] !== 'ingressClassName' && !field.includes('backend')
}

export function slipsOf(objects: readonly KubeObject[]): readonly Slip[] {
  return objects.flatMap((object, index) =>
    fieldsOf(object)
      .filter((field) => !isIntent(object, field))
      .flatMap((field) => {
        const value = valueAt(object, field)
        const slip = (how: string, change: Slip['change']): Slip => ({
          name: `${object.kind}/${object.metadata.name} ${field.join('.')} ${how}`,
          index,
          field,
          change,
        })
        const slips = [slip('is left out', () => undefined)]
        if (typeof value === 'number') slips.push(slip('is off by one', (one) => Number(one) + 1))
        if (typeof value === 'string' && /^\S+$/.test(value))
          slips.push(slip('has a typo', (one) => withTypo(String(one))))
        return slips
      }),
  )
}

export function withSlip(objects: readonly KubeObject[], slip: Slip): readonly KubeObject[] {
  const field = [slip.index, ...slip.field]
  const value = slip.change(valueAt(objects, field))
  const parent = valueAt(objects, field.slice(0, -1))
  const changed =
    value === undefined && Array.isArray(parent)
      ? withValue(objects, field.slice(0, -1), parent.toSpliced(Number(field.at(-1)), 1))
      : withValue(objects, field, value)
  return changed as readonly KubeObject[]
}

/** A source with more values than this is too wide to count as the slip's counterpart. */
const counterpartValuesMax = 4

const valuesIn = (root: unknown): readonly string[] =>
  [[], ...fieldsOf(root)]
    .map((field) => valueAt(root, field))
    .filter((value) => value !== undefined && typeof value !== 'object')
    .map(String)

/** Whether one field contains the other, and the named one is no wider than a container or a rule. */
function overlaps(named: FieldPath, slipped: FieldPath): boolean {
  const podSpecLength = slipped.lastIndexOf('template') + 2
  const lengthMin = slipped.includes('template') ? podSpecLength + 2 : 2
  return (
    named.length >= Math.min(lengthMin, slipped.length - 1) &&
    named.slice(0, slipped.length).every((key, at) => key === slipped[at])
  )
}

/**
 * Whether a source leads the user to a slip. It is the slipped field, or its counterpart: a field
 * that still has the value or the key which the slip has changed.
 */
export function leadsTo(slip: Slip, healthy: readonly KubeObject[], source?: Source): boolean {
  if (source?.type !== 'object') return false
  const objects = withSlip(healthy, slip)
  const index = objects.findIndex(
    ({ kind, metadata }) => kind === source.object.kind && metadata?.name === source.object.name,
  )
  // The editor marks the parent of a field that only has its default.
  const isWritten = valueAt(objects[index], source.field) !== undefined
  const marked = isWritten ? source.field : source.field.slice(0, -1)
  // The API server drops a list or a map that the slip has emptied.
  const parent = slip.field.slice(0, -1)
  const isEmptied = fieldsOf(valueAt(objects[slip.index], parent)).length === 0
  if (index === slip.index && overlaps(marked, isEmptied ? parent : slip.field)) return true
  const named = valuesIn(valueAt(objects[index], source.field))
  const original = valueAt(healthy[slip.index], slip.field)
  const lost = [...valuesIn(original), String(slip.field.at(-1))]
  return (
    source.field.length > 1 &&
    named.length <= counterpartValuesMax &&
    lost.some((value) => named.includes(value))
  )
}
