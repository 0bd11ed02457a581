// Describes a write by comparing the object before and after it. Only a few kinds, such as Pod and Node, have special
// wording, so the writes of a new controller need no code here.
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { Lease } from '../../api/generated/coordination-v1'
import type { Node, Pod } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { controllerOf, type KubeObject } from '../../api/object'
import type { Write } from '../../client/causes'
import { formatCount, formatList } from '../../lab/explanations/words'
import type { CauseStep, StepObject } from '../../sim/causes'
import type { Fields } from '../../std/plain-object'
import { describeAutoscaler } from './autoscaler-clauses'
import type { Clause, WriteClause } from './clause'
import { isCustomObject, withConventionalStatus } from './custom-objects'
import { labelOf } from './names'
import { describeNode, describePod, describeSlice, describeStatus } from './status-clauses'
import { describeStorage } from './storage-clauses'

/** The kinds whose objects only record what other objects already show. */
const routineKinds: ReadonlySet<string> = new Set([
  'ControllerRevision',
  'CSINode',
  'Endpoints',
  'IPAddress',
  'Lease',
])

/** The number of changed fields that a sentence names. */
const fieldsMax = 3

type Scalable = KubeObject & { readonly spec?: { readonly replicas?: number } }

export function describeWrite(step: CauseStep, write: Write): Clause {
  const object = step.object as StepObject
  const { kind, name } = object
  const isCustom = isCustomObject((write.after ?? write.before) as KubeObject)
  const special = isCustom
    ? undefined
    : (describeStorage(step, write) ?? describeSpecialKind(step, write))
  const clause = special ?? describeChange(step, write, isCustom)
  const isRoutine = !special && !isCustom && (routineKinds.has(kind) || kind === 'EndpointSlice')
  const weight = isRoutine ? 'routine' : clause.weight
  const described = { kind, subjects: [name], ...clause, topic: `${kind} ${clause.topic}`, weight }
  if (step.actor !== 'kubelet') return described
  const { machine } = step
  // Every node has a kubelet, so the sentence names this kubelet's node, and has no plural form to cover other nodes.
  const text = clause.text.replace(
    labelOf({ kind: 'Node', namespace: '', name: machine }),
    'its node',
  )
  return { ...described, machine, text, plural: undefined }
}

function describeSpecialKind(step: CauseStep, { before, after }: Write): WriteClause | undefined {
  const { kind, namespace, name } = step.object as StepObject
  if (kind === 'EndpointSlice' && after) {
    return describeSlice(before as EndpointSlice | undefined, after as EndpointSlice)
  }
  if (kind !== 'Lease' || namespace === 'kube-node-lease' || !before) return undefined
  if (!(after as Lease | undefined)?.spec?.holderIdentity) return undefined
  return {
    topic: name,
    machine: step.machine,
    text: 'acquired the leader Lease, and became active',
  }
}

function describeChange(step: CauseStep, write: Write, isCustom: boolean): WriteClause {
  const [before, after] = [write.before, write.after].map((version) =>
    version && isCustom ? withConventionalStatus(version) : version,
  )
  const object = step.object as StepObject
  const label = labelOf(object)
  if (!before) return describeCreation(label, after as KubeObject)
  if (step.verb === 'delete' || step.verb === 'evict' || !after) {
    return describeDeletion(step, before, after)
  }
  if (step.verb === 'bind') {
    const text = `chose ${(after as Pod).spec.nodeName} for ${label}`
    return { topic: 'bind', text, addition: (counted) => `It placed ${counted}` }
  }
  const kind = isCustom ? undefined : object.kind
  if (kind === 'HorizontalPodAutoscaler' && write.subresource === 'status') {
    const clause = describeAutoscaler(
      before as HorizontalPodAutoscaler,
      after as HorizontalPodAutoscaler,
    )
    if (clause) return clause
  }
  const special =
    kind === 'Pod'
      ? describePod(step, before as Pod, after as Pod)
      : kind === 'Node'
        ? describeNode(before as Node, after as Node)
        : undefined
  return (
    special ??
    describeSpec(label, before, after) ??
    describeOwners(label, before, after) ??
    describeStatus(object, before, after)
  )
}

function describeCreation(label: string, object: Scalable): WriteClause {
  if (object.kind === 'Node' && object.apiVersion === 'v1')
    return { topic: 'create', text: `registered ${label}` }
  const replicas = object.spec?.replicas
  const size = replicas === undefined ? '' : ` with ${formatCount(replicas, 'replica')}`
  return {
    topic: `create ${controllerOf(object)?.uid ?? ''}${size}`,
    text: `created ${label}${size}`,
    plural: (counted) => `created ${counted}`,
    partial: (done, total) =>
      done > 1
        ? `created ${done} of the ${total} that were missing`
        : `created ${label}, one of the ${total} that were missing`,
  }
}

function describeDeletion(
  step: CauseStep,
  before: KubeObject,
  after: KubeObject | undefined,
): WriteClause {
  const label = labelOf(step.object as StepObject)
  if (before.metadata.deletionTimestamp !== undefined) {
    if (step.actor !== 'kubelet') {
      return {
        topic: 'remove',
        text: `removed ${label}`,
        plural: (counted) => `removed ${counted}`,
      }
    }
    const text = `saw that ${label} had stopped, and removed it from the API`
    return { topic: 'remove', text }
  }
  const isEviction = step.verb === 'evict' || step.actor === 'taint-eviction-controller'
  const verb = isEviction ? 'evicted' : 'deleted'
  const plural = (counted: string) => `${verb} ${counted}`
  if (!after) return { topic: verb, text: plural(label), plural }
  const effect = ', which became Terminating'
  return { topic: `${verb} gracefully`, text: plural(label), plural, effect }
}

/** Returns the changed fields outside of `metadata` and `status`, to a depth of two: `spec.paused`. */
export function changedFields(before: KubeObject, after: KubeObject): readonly string[] {
  const differing = (a: Fields, b: Fields) =>
    Object.keys({ ...a, ...b }).filter((key) => a[key] !== b[key] && !semanticEqual(a[key], b[key]))
  const { metadata: _a, status: _b, ...old } = before as KubeObject & Fields
  const { metadata: _c, status: _d, ...present } = after as KubeObject & Fields
  return differing(old, present).flatMap((field) =>
    field === 'spec'
      ? differing((old.spec ?? {}) as Fields, (present.spec ?? {}) as Fields).map(
          (key) => `spec.${key}`,
        )
      : field,
  )
}

/** Lists the first few of `fields`, and counts the others. */
export function formatFields(fields: readonly string[]): string {
  if (fields.length <= fieldsMax) return formatList(fields)
  const named = fields.slice(0, fieldsMax - 1)
  return formatList([...named, `${fields.length - named.length} more fields`])
}

function describeSpec(label: string, before: Scalable, after: Scalable): WriteClause | undefined {
  const [from, to] = [before.spec?.replicas, after.spec?.replicas]
  if (from !== undefined && to !== undefined && from !== to) {
    const text = `scaled ${label} from ${from} to ${to}`
    return { topic: text, text }
  }
  const fields = formatFields(changedFields(before, after))
  if (fields === '') return undefined
  return {
    topic: fields,
    text: `changed ${fields} of ${label}`,
    plural: (counted) => `changed ${fields} of ${counted}`,
  }
}

function describeOwners(
  label: string,
  before: KubeObject,
  after: KubeObject,
): WriteClause | undefined {
  const [old, owner] = [controllerOf(before), controllerOf(after)]
  if (old?.uid === owner?.uid) return undefined
  const { kind = '', name = '' } = owner ?? old ?? {}
  const clause = (subject: string) =>
    owner ? `adopted ${subject} for ${kind} ${name}` : `released ${subject} from ${kind} ${name}`
  return { topic: clause(''), text: clause(label), plural: clause }
}
