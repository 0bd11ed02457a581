import type { Node } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { distinctName } from '#engine/lab/explanations/distinct-names'
import { statusOf } from '../../kinds/built-in-kinds'
import { readyStatusOf } from '../../kinds/machine/state'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { type FieldDifference, fieldChanges, pathText } from '../../marks/diff/field-changes'
import { withoutServerFields } from '../../marks/diff/normalize'

/** A snapshot of the cluster at one virtual time, for comparison with another snapshot. */
export interface ComparedMoment {
  /** The virtual time of the snapshot, in microseconds. */
  readonly time: number
  /** The objects that the user created, as manifests. */
  readonly userObjects: readonly KubeObject[]
  readonly pods: readonly KubeObject[]
  readonly nodes: readonly KubeObject[]
}

export interface MomentChange {
  /** The object's kind and name, such as `Deployment web`. */
  readonly title: string
  readonly verb: 'added' | 'changed' | 'gone'
  /** Short descriptions of what changed, such as `replicas 3 → 6`. */
  readonly details: readonly string[]
  readonly before?: KubeObject | undefined
  readonly after?: KubeObject | undefined
}

export interface MomentChanges {
  /** Changes to the objects that the user created. */
  readonly userObjects: readonly MomentChange[]
  /** Changes to nodes, and to pods that aren't already listed as the user's objects. */
  readonly podsAndNodes: readonly MomentChange[]
}

/** Returns the differences between two moments. Pods in system namespaces are ignored. */
export function changesBetween(before: ComparedMoment, after: ComparedMoment): MomentChanges {
  const userObjects = diffObjects(before.userObjects, after.userObjects, describeManifestChange)
  const listedTitles = new Set(userObjects.map(({ title }) => title))
  const statusReaderFor = (moment: ComparedMoment) => {
    const nodeReady = Object.fromEntries(
      moment.nodes.map((node) => [node.metadata.name, readyStatusOf(node as Node)]),
    )
    const context = { now: 0, epochMs: 0, pods: [], owned: [], endpoints: [], nodeReady }
    return (object: KubeObject) => statusOf(object, context).word
  }
  const statusBefore = statusReaderFor(before)
  const statusAfter = statusReaderFor(after)
  const describeStatusChange = (old: KubeObject | undefined, now: KubeObject | undefined) => {
    if (!old || !now) return old ? [] : [statusAfter(now!)]
    const isReplaced = old.metadata.uid !== now.metadata.uid
    const details =
      statusBefore(old) === statusAfter(now) ? [] : [`${statusBefore(old)} → ${statusAfter(now)}`]
    return isReplaced ? ['replaced by a new one', ...details] : details
  }
  const runningObjects = ({ pods, nodes }: ComparedMoment) => [
    ...nodes,
    ...pods.filter(({ metadata }) => !isSystemNamespace(metadata.namespace)),
  ]
  const podsAndNodes = diffObjects(
    runningObjects(before),
    runningObjects(after),
    describeStatusChange,
  )
  return { userObjects, podsAndNodes: podsAndNodes.filter(({ title }) => !listedTitles.has(title)) }
}

type DescribeChange = (
  before: KubeObject | undefined,
  after: KubeObject | undefined,
) => readonly string[]

/**
 * Pairs objects by API group, kind, namespace and name, and returns a change for each object that
 * was added or deleted, or that differs. `describeChange` returns an empty list for an unchanged object.
 */
function diffObjects(
  before: readonly KubeObject[],
  after: readonly KubeObject[],
  describeChange: DescribeChange,
): readonly MomentChange[] {
  const old = new Map(before.map((object) => [identity(object), object]))
  const now = new Map(after.map((object) => [identity(object), object]))
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((id) => {
    const from = old.get(id)
    const to = now.get(id)
    const details = describeChange(from, to)
    if (from && to && details.length === 0) return []
    const verb = !from ? 'added' : to ? 'changed' : 'gone'
    return { title: titleOf((to ?? from)!), verb, details, before: from, after: to }
  })
}

function identity(object: KubeObject): string {
  const group = (object.apiVersion ?? '').replace(/\/?[^/]*$/, '')
  return `${group} ${object.kind} ${keyOf(object)}`
}

const titleOf = ({ kind, metadata }: KubeObject) => `${kind} ${distinctName(metadata)}`

const DETAILS_MAX = 4

function describeManifestChange(before: KubeObject | undefined, after: KubeObject | undefined) {
  if (!before || !after) return []
  const changes = fieldChanges(withoutServerFields(before), withoutServerFields(after))
  const details = changes.slice(0, DETAILS_MAX).map((change) => formatFieldChange(change, changes))
  const more = changes.length - details.length
  return more > 0 ? [...details, `${more} more`] : details
}

/**
 * Formats a field change. Uses the field's name alone, or its full path if another changed field
 * has the same name.
 */
function formatFieldChange(
  { path, from, to }: FieldDifference,
  all: readonly FieldDifference[],
): string {
  const nameOf = (one: FieldDifference['path']) => one.findLast((part) => typeof part === 'string')
  const name = nameOf(path)
  const isUnique = all.filter((other) => nameOf(other.path) === name).length === 1
  return `${isUnique ? name : pathText(path)} ${from} → ${to}`
}
