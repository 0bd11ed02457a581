// States what the user did, without its consequences.
import type { Node, Taint } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import { taintText } from '../../api/workloads/toleration'
import { groupBy } from '../../std/group-by'
import { nameOf } from '../diagnosis/verdict'
import { labelsOnlyIn } from '../effects/effect-reader'
import { WORKLOAD_TYPES } from '../references/pod-template'
import type { MetadataEdit } from '../statements/action-kinds'
import type { StatementSubject, Subjects } from '../statements/kind'
import type { Statement } from '../statements/statement'
import { writtenRevision } from '../stories/helm-steps'
import { changedFields } from '../stories/write-clauses'
import type { ActionGroup } from './action-group'
import { type ActionChange, replicasOf } from './changes'

export const subjectOf = ({ object }: ActionChange): StatementSubject => nameOf(object)

/** Returns the deleted objects: workloads first, and objects that have a controller last. */
export function deletedSubjects(changes: readonly ActionChange[]): Subjects {
  const rank = ({ object }: ActionChange) =>
    controllerOf(object) ? 2 : WORKLOAD_TYPES.includes(object.kind ?? '') ? 0 : 1
  return changes.toSorted((a, b) => rank(a) - rank(b)).map(subjectOf)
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

export function inputOf({ changes, command, shellChange, step }: ActionGroup): Statement {
  if (step === shellChange && step.machine) return { kind: 'ranCommand', machine: step.machine }
  const all = [...changes.values()]
  const [first, other] = all
  if (!first || step === command) {
    const release = writtenRevision(step)
    if (release) return { kind: 'helm', release }
    if (!command) return { kind: 'nothingWritten' }
    const { actor, verb, machine, object, text, detail } = command
    return { kind: 'commanded', step: { actor, verb, machine, object, text, detail } }
  }
  const single = !other && singleWrite(first)
  if (single) return single
  const writes = [...groupBy(all, ({ verb }) => verb)].map(([verb, alike]) => {
    if (verb !== 'deleted') return { verb: verb.replace('-', ' '), objects: alike.map(subjectOf) }
    const isHeld = alike.every(({ isGone, object }) => !isGone && object.metadata.finalizers?.[0])
    return { verb: isHeld ? 'marked for deletion' : verb, objects: deletedSubjects(alike) }
  })
  return { kind: 'wrote', writes }
}

/** Describes a single write in detail, such as the label that it added. Undefined if its verb is enough. */
function singleWrite(change: ActionChange): Statement | undefined {
  const { verb, written, before = written } = change
  const object = subjectOf(change)
  if (verb === 'scaled') return { kind: 'scaledTo', object, count: replicasOf(written) ?? 0 }
  if (verb === 'updated') return { kind: 'retemplated', object }
  if (verb === 'uncordoned') return { kind: 'uncordoned', object }
  if (verb !== 'changed') return undefined
  const edits: readonly MetadataEdit[] = [
    { verb: 'got', noun: 'taint', items: taintsOnlyIn(written, before).map(taintText) },
    { verb: 'lost', noun: 'taint', items: taintsOnlyIn(before, written).map(taintText) },
    { verb: 'got', noun: 'label', items: labelsOnlyIn(written, before) },
    { verb: 'lost', noun: 'label', items: labelsOnlyIn(before, written) },
  ]
  const edit = edits.find(({ items }) => items.length > 0)
  if (edit) return { kind: 'marked', object, ...edit }
  const fields = changedFields(before, written).filter((field) => field.startsWith('spec.'))
  return { kind: 'edited', object, fields }
}
