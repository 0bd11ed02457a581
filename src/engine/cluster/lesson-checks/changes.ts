// Answers a check's `changes`: how objects differ from the step's start.
import { type KubeObject, keyOf } from '../../api/object'
import type { GetArguments } from '../../lab/lesson-checks/get-arguments'
import { listObjects, nameOf, type ObjectName } from './get-objects'
import type { ListKeys } from './stored-resources'

interface Change {
  readonly type: 'created' | 'deleted' | 'added' | 'removed' | 'changed'
  /** A path such as `spec.ports.0.port`. Empty for a whole object. */
  readonly field: string
}

/** The fields that controllers and kubectl write while an object's settings stay the same. */
const ignoredFields: ReadonlySet<string> = new Set([
  'status',
  'metadata.generation',
  'metadata.resourceVersion',
  'metadata.annotations.deployment.kubernetes.io/revision',
  'metadata.annotations.deprecated.daemonset.template.generation',
  'metadata.annotations.kubectl.kubernetes.io/last-applied-configuration',
  'metadata.annotations.kubernetes.io/change-cause',
  'spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt',
])

/** A named object must have existed at the start, so that a misspelled name is an error. */
export function listChanges(
  args: GetArguments,
  old: ListKeys,
  list: ListKeys,
): (ObjectName & Change)[] {
  const index = (objects: readonly KubeObject[]) =>
    new Map(objects.map((object) => [`${keyOf(object)} ${object.metadata.uid}`, object]))
  const before = index(listObjects(args, old))
  const after = index(listObjects({ ...args, ignoresNotFound: true }, list))
  return [...new Map([...before, ...after])].flatMap(([key, object]) => {
    const changes: readonly Change[] =
      before.has(key) && after.has(key)
        ? compare(before.get(key), object, '')
        : [{ type: before.has(key) ? 'deleted' : 'created', field: '' }]
    return changes.map((change) => ({ ...nameOf(object), ...change }))
  })
}

const isComposite = (value: unknown): value is object => typeof value === 'object' && value !== null

export function compare(before: unknown, after: unknown, field: string): Change[] {
  if (before === after || ignoredFields.has(field)) return []
  const type = before === undefined ? 'added' : after === undefined ? 'removed' : 'changed'
  const [a, b] = [before ?? {}, after ?? {}]
  if (!isComposite(a) || !isComposite(b)) return [{ type, field }]
  const keys = Object.keys({ ...a, ...b })
  // An empty object can have a meaning: `podSelector: {}` selects every pod.
  if (keys.length === 0 && type !== 'changed') return [{ type, field }]
  const [from, to] = [new Map(Object.entries(a)), new Map(Object.entries(b))]
  return keys.flatMap((key) => compare(from.get(key), to.get(key), field ? `${field}.${key}` : key))
}
