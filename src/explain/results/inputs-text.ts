// Words what the user did, without its consequences.
import type { Node, Taint } from '../../api/generated/core-v1'
import { taintText } from '../../api/machinery/toleration'
import { controllerOf, type KubeObject } from '../../api/object'
import { formatCount, formatList, pluralize } from '../../lab/explanations/words'
import { groupBy } from '../../std/group-by'
import { namesOrCount } from '../captions/narrator'
import { labelsOnlyIn } from '../effects/effect-reader'
import { WORKLOAD_TYPES } from '../references/pod-template'
import { describeCommand } from '../stories/command-clauses'
import { helmAction, writtenRevision } from '../stories/helm-steps'
import { changedFields, formatFields } from '../stories/write-clauses'
import type { ActionGroup } from './action-group'
import { type Change, replicasOf } from './changes'

export const titleOf = ({ object: { kind, metadata }, verb }: Change): string =>
  kind === 'Node' && verb === 'uncordoned' ? metadata.name : `${kind} ${metadata.name}`

export const titles = (changes: readonly Change[]): string =>
  namesOrCount(changes.map(titleOf), 'object')

/** The most objects that a deletion names. */
const deletedMax = 3

/**
 * Names deleted objects, the user's own workloads first. It gives no total, because kubectl also lists
 * objects that were already Terminating, whose deletion writes nothing.
 */
export function deletedTitles(changes: readonly Change[]): string {
  if (changes.length <= deletedMax) return titles(changes)
  const rank = ({ object }: Change) =>
    controllerOf(object) ? 2 : WORKLOAD_TYPES.includes(object.kind ?? '') ? 0 : 1
  const named = changes.toSorted((a, b) => rank(a) - rank(b)).slice(0, deletedMax - 1)
  return formatList([...named.map(titleOf), 'other objects'])
}

/** Returns the taints of `a` that `b` lacks. Empty unless they are Nodes. */
export function taintsOnlyIn(
  a: KubeObject | undefined,
  b: KubeObject | undefined,
): readonly Taint[] {
  const taintsOf = (one?: KubeObject) => (one?.kind === 'Node' && (one as Node).spec.taints) || []
  const known = taintsOf(b).map(taintText)
  return taintsOf(a).filter((taint) => !known.includes(taintText(taint)))
}

export function inputsText({ changes, command, step }: ActionGroup): string {
  const all = [...changes.values()]
  const [first] = all
  if (!first || step === command) {
    const release = writtenRevision(step)
    if (release) return `Helm ${helmAction(release)}.`
    return command ? `You ${describeCommand(command)}.` : 'No workload has changed.'
  }
  if (all.length === 1 && first.verb === 'changed') return `${titleOf(first)} ${editOf(first)}.`
  if (all.length === 1 && first.verb === 'scaled')
    return `${titleOf(first)} was scaled to ${formatCount(replicasOf(first.object) ?? 0, 'pod')}.`
  if (all.length === 1 && first.verb === 'updated')
    return `${titleOf(first)} got a new pod template.`
  const clauses = [...groupBy(all, ({ verb }) => verb)].map(([verb, alike]) => {
    const subject = verb === 'deleted' ? deletedTitles(alike) : titles(alike)
    const isHeld =
      verb === 'deleted' &&
      alike.every(({ isGone, object }) => !isGone && object.metadata.finalizers?.[0])
    return `${subject} ${pluralize(alike.length, 'was')} ${isHeld ? 'marked for deletion' : verb.replace('-', ' ')}`
  })
  return `${clauses.length === 2 ? clauses.join(', and ') : formatList(clauses)}.`
}

/** Returns the predicate of a sentence about a changed object. */
function editOf({ written, before = written }: Change): string {
  const edits = [
    ['got', 'taint', taintsOnlyIn(written, before).map(taintText)],
    ['lost', 'taint', taintsOnlyIn(before, written).map(taintText)],
    ['got', 'label', labelsOnlyIn(written, before)],
    ['lost', 'label', labelsOnlyIn(before, written)],
  ] as const
  for (const [verb, noun, items] of edits) {
    if (items.length > 2) return `${verb} ${items.length} ${noun}s`
    if (items.length > 0) return `${verb} the ${pluralize(items.length, noun)} ${formatList(items)}`
  }
  const fields = changedFields(before, written).filter((field) => field.startsWith('spec.'))
  return fields.length > 0 ? `was changed in ${formatFields(fields)}` : 'was changed'
}
