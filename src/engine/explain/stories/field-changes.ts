// Lists the fields that a write changed.
import type { KubeObject } from '../../api/object'
import type { Write } from '../../client/causes'
import type { FieldChange } from '../../lab/explanations/story'
import { shorten } from './names'

/** The most changes in a list. A last entry counts the others. */
export const changesMax = 60
const valueLengthMax = 120

/** The fields that change with every write, or that repeat the object, including a Secret's values. */
const omittedPaths: ReadonlySet<string> = new Set([
  'apiVersion',
  'kind',
  'metadata.creationTimestamp',
  'metadata.managedFields',
  'metadata.resourceVersion',
  'metadata.uid',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
])

/** Returns the leaves that differ between the stored object before and after a write. */
export function fieldChanges(
  kind: string,
  { before, after }: Pick<Write, 'before' | 'after'>,
): readonly FieldChange[] {
  if (!after) return [{ path: 'metadata.name', before: before?.metadata.name ?? '' }]
  const changes: FieldChange[] = []
  let omitted = 0
  const visit = (path: string, old: unknown, present: unknown): void => {
    if (old === present || omittedPaths.has(path)) return
    const [oldChildren, children] = [childrenOf(old), childrenOf(present)]
    if (oldChildren.size + children.size > 0) {
      for (const key of new Set([...children.keys(), ...oldChildren.keys()])) {
        visit(path === '' ? key.slice(1) : path + key, oldChildren.get(key), children.get(key))
      }
      return
    }
    const [from, to] = [textOf(old), textOf(present)]
    if (from === to) return
    if (changes.length === changesMax) return void omitted++
    const isSecret = kind === 'Secret' && /^(data|stringData)\./.test(path)
    const display = (text: string) => (isSecret ? '(hidden)' : shorten(text, valueLengthMax))
    changes.push({
      path,
      ...(from !== undefined && { before: display(from) }),
      ...(to !== undefined && { after: display(to) }),
    })
  }
  visit('', before, after)
  return omitted > 0 ? [...changes, { path: '…', after: `${omitted} more fields` }] : changes
}

/**
 * Returns the paths at which two versions of an object differ. A path ends at the first field that
 * only one of them has: `spec.containers[sidecar]`.
 */
export function changedPaths(before: KubeObject, after: KubeObject): readonly string[] {
  const visit = (path: string, old: unknown, present: unknown): readonly string[] => {
    if (old === present || omittedPaths.has(path)) return []
    const [oldChildren, children] = [childrenOf(old), childrenOf(present)]
    const isMap = /^metadata\.(labels|annotations)$/.test(path)
    if (oldChildren.size + children.size === 0) return textOf(old) === textOf(present) ? [] : [path]
    if (!isMap && (oldChildren.size === 0 || children.size === 0)) return [path]
    return [...new Set([...children.keys(), ...oldChildren.keys()])].flatMap((key) =>
      visit(path === '' ? key.slice(1) : path + key, oldChildren.get(key), children.get(key)),
    )
  }
  return visit('', before, after)
}

/** Returns a leaf's value. Undefined for an absent field, and for an empty map or list. */
function textOf(value: unknown): string | undefined {
  return value === undefined || typeof value === 'object' ? undefined : `${value}`
}

/**
 * Returns the children of a map or list by their path segments. A list's items are identified by name
 * or type if that is unique, so that an insertion doesn't change the paths of the others.
 */
function childrenOf(value: unknown): ReadonlyMap<string, unknown> {
  if (typeof value !== 'object' || value === null) return new Map()
  if (!Array.isArray(value)) {
    return new Map(Object.entries(value).map(([key, child]) => [`.${key}`, child]))
  }
  const keys = value.map((item) => item?.name ?? item?.type ?? item?.targetRef?.name)
  const isKeyed = keys.every((key) => typeof key === 'string') && new Set(keys).size === keys.length
  return new Map(value.map((item, index) => [`[${isKeyed ? keys[index] : index}]`, item]))
}
