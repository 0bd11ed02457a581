// Finds the writes with which a controller undoes a write of the user. It has no knowledge of specific controllers: if
// the cause record shows that one write led to the other, it compares the two.
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import { controllerOf, type KubeObject } from '../../api/object'
import { writeOf } from '../../client/causes'
import { objectId } from '../../lab/diagnosis/diagnosis'
import type { CauseStep } from '../../sim/causes'
import type { IndexedObjects } from '../diagnosis/object-store'
import { nameOf } from '../diagnosis/verdict'
import { ownerDeletionOf, type Steps, searchCauses } from '../effects/cause-search'
import type { Reversed, Undoing } from '../statements/action-kinds'
import type { MaybeStatement } from '../statements/statement'
import { changedPaths } from '../stories/field-changes'
import type { ActionGroup, Reversal } from './action-group'
import { entryId, replicasOf } from './changes'

/** Controllers keep their own records in these fields, and restore them after every `kubectl replace`. */
const bookkeeping = /^(status|metadata(?!\.labels))/

/** Undefined unless the step is a controller's write that undoes one of the action group's writes. */
export function reversalOf(
  step: CauseStep,
  group: ActionGroup,
  steps: Steps,
): Reversal | undefined {
  const { before, after, subresource } = writeOf(step) ?? {}
  if (step.actor === 'user' || subresource === 'status') return undefined
  if (step.actor === 'garbage-collector-controller') return collectionOf(step, group, steps)
  const kind = step.object?.kind
  // Created and deleted pods are already reported as effects, and a Job is deleted because it has ended.
  if ((kind === 'Pod' || kind === 'Job') && !(before && after)) return undefined
  const input = searchCauses(steps, step, (cause) =>
    cause.actor === 'user' && writeOf(cause) ? cause : undefined,
  )
  if (!input || input.object?.kind !== kind || !group.has(input.action)) return undefined
  const undoing = undoingOf(input, step)
  const own = writeOf(input)
  return undoing && { input, object: (own?.before ?? own?.after)!, actor: step.actor, undoing }
}

/** Detects that the garbage collector deleted an object that the user wrote with an owner that didn't exist. */
function collectionOf(step: CauseStep, group: ActionGroup, steps: Steps): Reversal | undefined {
  const object = writeOf(step)?.before
  const change = object && group.changes.get(entryId(object))
  const owners = change?.written.metadata.ownerReferences
  if (step.verb !== 'delete' || !change || change.verb === 'deleted' || !owners?.[0])
    return undefined
  const deletion = ownerDeletionOf(step, steps)
  if (deletion && (deletion.id > change.step.id || writeOf(deletion)?.after)) return undefined
  const { step: input, written } = change
  return { input, object: written, actor: step.actor, undoing: { type: 'collected' } }
}

const overlaps = (path: string, others: readonly string[]): boolean =>
  others.some((other) => other.startsWith(path) || path.startsWith(other))

/** Compares the user's write with a write of the same kind that it has caused. */
function undoingOf(input: CauseStep, step: CauseStep): Undoing | undefined {
  const [own, { before, after }] = [writeOf(input)!, writeOf(step)!]
  if (!before) return own.before && successionOf(input, after!)
  if (before.metadata.uid !== own.after?.metadata.uid || input.verb === 'delete') return undefined
  if (!own.before) return step.verb === 'delete' ? { type: 'deleted' } : undefined
  if (!after || !own.after) return undefined
  const [old, asked, count] = [own.before, own.after, after].map(replicasOf)
  if (asked !== old && asked === replicasOf(before) && count !== undefined && count !== asked)
    return { type: 'scaled', count, isBack: count === old }
  const [written, differing] = [changedPaths(before, after), changedPaths(own.before, after)]
  const isRestored = (path: string) =>
    !bookkeeping.test(path) && overlaps(path, written) && !overlaps(path, differing)
  const restored = changedPaths(own.before, own.after).filter(isRestored)
  return restored[0] ? { type: 'restored', fields: restored } : undefined
}

/** Undefined unless a new object takes the place of the one that the user has deleted or changed. */
function successionOf(input: CauseStep, created: KubeObject): Undoing | undefined {
  const old = writeOf(input)!.before!
  if (entryId(old) === entryId(created)) return { type: 'recreated' }
  const owner = controllerOf(old)?.uid
  return owner && owner === controllerOf(created)?.uid ? { type: 'replaced' } : undefined
}

/** Returns the object that the user should change instead, such as the owner. Empty if there is none. */
function sourceOf(
  { input, object, actor, undoing }: Reversal,
  objects: IndexedObjects,
): Pick<Reversed, 'source' | 'field'> {
  const own = nameOf(object)
  if (actor === 'horizontal-pod-autoscaler' && undoing.type === 'scaled') {
    const autoscaler = objects
      .listIn<HorizontalPodAutoscaler>('HorizontalPodAutoscaler', own.namespace)
      .find(({ spec }) => objectId({ ...own, ...spec.scaleTargetRef }) === objectId(own))
    const isRaised = undoing.count > (replicasOf(writeOf(input)?.after) ?? 0)
    const field = isRaised ? 'minReplicas' : 'maxReplicas'
    return autoscaler?.spec[field] === undoing.count ? { source: nameOf(autoscaler), field } : {}
  }
  if (own.kind === 'Endpoints') return { source: { ...own, kind: 'Service' } }
  const owner = undoing.type !== 'collected' && controllerOf(object)
  return owner ? { source: { ...own, kind: owner.kind, name: owner.name } } : {}
}

/** Reports the first undone write. Undefined if there is none, or if the user also deleted the controlling object. */
export function reversalStatement(group: ActionGroup, objects: IndexedObjects): MaybeStatement {
  const [reversal] = group.reversals.values()
  if (!reversal) return undefined
  const { object, actor, undoing } = reversal
  const advice = sourceOf(reversal, objects)
  const removed = group
    .changesBy('deleted')
    .map((one) => entryId(one.object))
    .filter((id) => !group.reversals.has(id))
  if (advice.source && removed.includes(objectId(advice.source))) return undefined
  const kind = removed[0] && undoing.type !== 'collected' ? 'alsoReversed' : 'reversed'
  return { kind, object: nameOf(object), actor, undoing, ...advice }
}
