// Keeps one action's consequences out of another's result: decides which inputs share a result, and which diagnosis
// entries still belong to earlier actions.
import type { Pod } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { writeOf } from '../../client/causes'
import { commandRoles } from '../../lab/commands/command-roles'
import type { LabCommand } from '../../lab/commands/commands'
import { type Diagnosis, objectId } from '../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import { workloadOf } from '../effects/cause-search'
import { type ActionGroup, isScheduled } from './action-group'
import { entryId, isAddOn } from './changes'

/** Whether an input can be a fault or a repair: a command, a pod's removal, or a write to a Node or system object. */
function isFaultOrRepair(step: CauseStep): boolean {
  const { verb, object } = step
  if (!writeOf(step)) return true
  const endsPod = object?.kind === 'Pod' && (verb === 'delete' || verb === 'evict')
  return endsPod || object?.kind === 'Node' || isSystemNamespace(object?.namespace)
}

const isFault = ({ verb }: CauseStep) =>
  commandRoles[verb as LabCommand['type']] === 'fault' ||
  verb === 'processExit' ||
  verb === 'shutDown'

/** Whether every fault has been repaired, although the cluster may still be recovering. */
const isRepaired = (diagnosis: Diagnosis | undefined, { step }: ActionGroup) =>
  !isFault(step) &&
  !writeOf(step) &&
  !diagnosis?.entries.some(
    ({ state, source, type }) =>
      state === 'stuck' &&
      (type === 'machine' || type === 'control-plane' || source?.type !== 'object'),
  )

/** Returns the diagnosis id of the object that a step wrote, or of a pod's workload. Empty if it is no write. */
function writtenId(step: CauseStep): string {
  const write = writeOf(step)
  const object = (write?.after ?? write?.before) as KubeObject | undefined
  if (!object) return ''
  return object.kind === 'Pod' ? objectId(workloadOf(object as Pod)) : entryId(object)
}

/**
 * Whether an input belongs to a group's unfinished incident: a further fault, a repair, or a write to a damaged object.
 * A fault after the last repair starts a new group.
 */
export function continuesHealing(
  group: ActionGroup,
  step: CauseStep,
  diagnosis: Diagnosis | undefined,
): boolean {
  if (!group.isHealing) return false
  // Whether the step writes an object that the fault has damaged. An object that only waits for the control plane
  // doesn't count, because no write can fix that. Neither does one whose problem is a mistake in a manifest.
  const isHarmed = !!group.incident?.harm.some(
    ({ id, via, source }) =>
      id === writtenId(step) && via !== 'control-plane' && source?.type !== 'object',
  )
  if (step.actor !== 'user' && writeOf(step)) return isHarmed
  if (isFault(step) && isRepaired(diagnosis, group)) return false
  return isFaultOrRepair(step) || isHarmed
}

/** Whether an input joins an existing action group, and so shares its result. */
export function sharesResult(
  group: ActionGroup,
  step: CauseStep,
  diagnosis: Diagnosis | undefined,
): boolean {
  const { actor, action, object } = step
  if (!group.isOpen) {
    // An add-on's installer waits for its pods before it writes the rest, such as a webhook.
    const isSystem = object?.namespace === '' || isSystemNamespace(object?.namespace)
    return isSystem && group.has(action) && group.changesBy('created', 'deleted').some(isAddOn)
  }
  if (group.hasHealedPods) return false
  if (actor !== 'horizontal-pod-autoscaler' && group.has(action)) return true
  if (group.incident) return continuesHealing(group, step, diagnosis)
  // A group that only waits for an autoscaler or a CronJob takes no more inputs: its app runs, and that can take
  // minutes.
  const waiting = group.problems.filter(({ wait }) => wait)
  if (waiting.length > 0 && waiting.every(isScheduled)) return false
  const areMachinery = isFaultOrRepair(step) && isFaultOrRepair(group.step)
  return areMachinery
    ? !(isFault(step) && isRepaired(diagnosis, group))
    : group.isAbout(writtenId(step))
}

/**
 * Returns the ids of the diagnosis entries that earlier actions are still changing when a new group begins. Their waits
 * and effects aren't part of the new group's result, unless it acts on them too.
 */
export function unfinishedIds(
  diagnosis: Diagnosis | undefined,
  groups: readonly (ActionGroup | undefined)[],
): Set<string> {
  const isHealing = groups.some((group) => group?.isHealing)
  const stuck = new Set<string>()
  const open = (diagnosis?.entries ?? []).filter(({ id, state, type, source }) => {
    const isHarmed = type === 'machine' || type === 'control-plane' || source?.type !== 'object'
    if (state === 'stuck' && !(isHealing && isHarmed)) stuck.add(id)
    return state !== 'ok'
  })
  const written = groups.flatMap((group) => (group?.isOpen ? [...group.changes.keys()] : []))
  return new Set([...open.map(({ id }) => id), ...written].filter((id) => !stuck.has(id)))
}
