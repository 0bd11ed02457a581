// Checks that a controller has undone a write of the user, from the order of the writes alone.
import type { Deployment } from '#engine/api/generated/apps-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { Reversed } from '#engine/explain/statements/action-kinds'
import { jsonEqual } from '#engine/std/json-equal'
import { type Evidence, objectIn } from './evidence'
import type { ObjectVersion } from './witness'

const replicasOf = (object: KubeObject | undefined) => (object as Deployment)?.spec?.replicas

/** Whether a controller's write does to the user's write what the statement says. */
function undoes(
  { undoing, object }: Reversed,
  own: ObjectVersion,
  write: ObjectVersion,
  e: Evidence,
): boolean {
  const { uid, name, namespace, ownerReferences = [] } = objectIn(write).metadata
  const isSame = uid === objectIn(own).metadata.uid
  const isDeletion = isSame && write.step?.verb === 'delete'
  switch (undoing.type) {
    case 'collected':
      return (
        isDeletion &&
        ownerReferences.every((owner) =>
          [namespace, ''].every(
            (scope) =>
              e.asOf(own.time).get({ ...owner, namespace: scope })?.metadata.uid !== owner.uid,
          ),
        )
      )
    case 'deleted':
      return isDeletion && !own.before
    case 'recreated':
      return !write.before && name === object.name
    case 'replaced':
      return !write.before && controllerOf(write.after!)?.uid === controllerOf(own.before!)?.uid
    case 'scaled':
      return (
        isSame &&
        replicasOf(write.after) === undoing.count &&
        replicasOf(own.after) !== undoing.count &&
        undoing.isBack === (replicasOf(own.before) === undoing.count)
      )
    case 'restored':
      return (
        isSame &&
        undoing.fields.every((field) => {
          const [old, asked, present] = [own.before, own.after, write.after].map((one) =>
            valueAt(one, field),
          )
          return !jsonEqual(asked, present) && (field.includes('[') || jsonEqual(old, present))
        })
      )
  }
}

/** Follows a path as far as its first list. A key can contain dots, as a label's does. */
function valueAt(value: unknown, path: string): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value
  const [key = '', child] =
    Object.entries(value).find(([one]) => `${path.replace('[', '.')}.`.startsWith(`${one}.`)) ?? []
  return key === path ? child : valueAt(child, path.slice(key.length + 1))
}

/** Whether the user would get the change by making it in the statement's source. */
function isSource(
  { object, source, field, undoing }: Reversed,
  own: ObjectVersion,
  e: Evidence,
): boolean {
  if (!source) return true
  if (!field) return source.name === (controllerOf(own.before ?? own.after!) ?? object).name
  const { spec } = e.latest<KubeObject & { spec: Record<string, unknown> }>(source) ?? {}
  return undoing.type === 'scaled' && spec?.[field] === undoing.count
}

/** An autoscaler's result can begin after the write that it undoes, so this reads all writes. */
export function isReversed(statement: Reversed, { ever: e }: Evidence): boolean {
  const { object, actor } = statement
  const writes = e.writesOf(object.kind).filter(({ step }) => step?.actor === actor)
  return e
    .userWritesTo(object)
    .some(
      (own) =>
        isSource(statement, own, e) &&
        writes.some((one) => one.step!.id > own.step!.id && undoes(statement, own, one, e)),
    )
}
