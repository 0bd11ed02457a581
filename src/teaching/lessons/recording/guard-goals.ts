// Proposes the goals that refuse an answer which has the right fields, but breaks something else.

import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { Node } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { objectId } from '#engine/lab/diagnosis/diagnosis'
import { changedSettings } from '#engine/lab/lesson-checks/settings'
import { groupBy } from '#engine/std/group-by'
import type { Fields } from '#engine/std/plain-object'
import { celLiteral, celString } from './cel-text'
import { argsOf, namespaceFlag } from './generated-names'
import { type Difference, find, type Goal, idOf, manifestIn, type RecordedState } from './recording'

/** The kinds of which all objects in a namespace apply together. */
const additiveKind = /^(ResourceQuota|LimitRange|PodDisruptionBudget|HorizontalPodAutoscaler)$/
/** The kinds without settings, and those whose effect has a goal. */
const unguardedKind = /^(Namespace|NetworkPolicy|(Cluster)?Role(Binding)?)$/

const nameOf = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`
const isOwn = (snapshot: RecordedState, object: KubeObject) =>
  manifestIn(snapshot, object) || ('data' in object && !/^kube-/.test(object.metadata.namespace!))
const isAutoscaled = ({ objects }: RecordedState, { metadata }: KubeObject) =>
  objects.some(
    (other) => (other as HorizontalPodAutoscaler).spec?.scaleTargetRef?.name === metadata.name,
  )

/** Empty unless the step creates, changes or deletes one of the user's objects. */
export function guardGoals(difference: Difference): readonly Goal[] {
  const { before, after } = difference
  const isSameIn = (snapshot: RecordedState, object: KubeObject) => {
    const other = find(snapshot, idOf(object))
    return other && changedSettings(other, object).length === 0
  }
  const old = before.objects.filter((object) => isOwn(before, object))
  const kept = old.filter((object) => isSameIn(after, object))
  const edited = after.objects.filter((object) => isOwn(after, object) && !isSameIn(before, object))
  if (edited.length === 0 && kept.length === old.length) return []
  return [
    ...after.objects.flatMap((object) => healthGoal(object, difference, edited.includes(object))),
    ...damageGoal(kept, after),
    ...cordonGoal(after),
    ...edited.flatMap((object) =>
      [settingsGoal(object, difference), countGoal(object, after)].flat(),
    ),
  ].map((goal) => ({ ...goal, isGuard: true }))
}

/** For what the step has edited or repaired. */
function healthGoal(object: KubeObject, { before, after }: Difference, isEdited: boolean): Goal[] {
  const { kind = '', metadata } = object
  const id = objectId({ kind, namespace: metadata.namespace ?? '', name: metadata.name })
  if (!after.healthy?.includes(id) || (!isEdited && before.healthy?.includes(id))) return []
  // A CronJob is `waiting` in the minutes before its first run.
  const check = `diagnosis('${id}').state ${kind === 'CronJob' ? "!= 'stuck'" : "== 'ok'"}`
  return [{ sentence: `${nameOf(object)} is healthy`, check, unchecked: "the app's output" }]
}

function damageGoal(kept: readonly KubeObject[], after: RecordedState): Goal[] {
  // These may change or disappear by themselves, so the result would depend on the learner's pace.
  const steady = kept.filter((one) => !/^(Job|Pod)$/.test(one.kind!) && !isAutoscaled(after, one))
  const check = [...groupBy(steady, ({ metadata }) => namespaceFlag(metadata.namespace))]
    .map(([flag, objects]) => {
      const names = objects.map((object) => argsOf(object).split(' ')[0]).join(' ')
      return `damage(${celString(`${names}${flag} --ignore-not-found`)}).all(d, d.aspect == 'spec' && d.kind.matches('^(NetworkPolicy|PersistentVolume)'))`
    })
    .join(' && ')
  return check
    ? [{ sentence: 'The other objects are intact', check, unchecked: 'new objects' }]
    : []
}

function settingsGoal(object: KubeObject, { before, after }: Difference): Goal[] {
  if (unguardedKind.test(object.kind!)) return []
  const old = find(before, idOf(object))
  // These have goals of their own, which the teacher may clear.
  const free = changedSettings(old, old ? object : (manifestIn(after, object) ?? object))
    .filter((name) => !name.endsWith('.count'))
    .concat(isAutoscaled(after, object) ? 'replicas' : [], object.kind === 'Job' ? 'selector' : [])
  const { apiVersion, metadata, status, ...model } = object as KubeObject & Fields
  const sentence = `${nameOf(object)} has no other ${old ? 'changes' : 'settings that change what it does'}`
  const check = `sets.contains(${celLiteral(free)}, differences(${celString(argsOf(object))}, ${celLiteral(model)}))`
  return [{ sentence, check, unchecked: 'labels, or added ports, variables, probes and resources' }]
}

function countGoal(
  { kind = '', metadata: { namespace } }: KubeObject,
  after: RecordedState,
): Goal[] {
  if (!additiveKind.test(kind)) return []
  const all = after.objects.filter(
    (one) => one.kind === kind && one.metadata.namespace === namespace,
  )
  const check = `get('${kind.toLowerCase()} -n ${namespace}').items.size() <= ${all.length}`
  const sentence = `The namespace ${namespace} has no extra ${kind}`
  return [{ sentence, check, unchecked: 'other namespaces' }]
}

/** Only for a lesson that cordons a Node, where closing more of them is a likely shortcut. */
function cordonGoal({ objects }: RecordedState): Goal[] {
  const count = objects.filter((one) => (one as Node).spec?.unschedulable).length
  const check = `get('nodes').items.filter(n, has(n.spec.unschedulable)).size() <= ${count}`
  return count > 0 ? [{ sentence: 'No other Node is cordoned', check, unchecked: 'taints' }] : []
}
