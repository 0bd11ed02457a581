import type { LabelSelector, OwnerReference } from '#engine/api/generated/meta-v1'
import { formatRequirements, selectorRequirements } from '#engine/api/machinery/selectors'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { groupBy } from '#engine/std/group-by'
import { customKindFor, pathOfReference } from '../../session/objects/object-path'

/**
 * One owner in an object's ownership chain. `object` is undefined if the page doesn't have that
 * owner.
 */
export interface OwnerStep {
  readonly kind: string
  readonly name: string
  readonly path: string
  readonly object?: KubeObject
}

const STEPS_MAX = 8
const CLUSTER_SCOPED = ['Node', 'Namespace', 'PersistentVolume', 'ClusterRole', 'StorageClass']

/** Follows an object's `ownerReferences` upward, and returns the chain of owners, nearest first. */
export function ownerChain(
  object: KubeObject,
  find: (path: string) => KubeObject | undefined,
): readonly OwnerStep[] {
  const steps: OwnerStep[] = []
  let current: KubeObject | undefined = object
  while (current && steps.length < STEPS_MAX) {
    const owner: OwnerReference | undefined =
      controllerOf(current) ?? current.metadata.ownerReferences?.[0]
    if (!owner) break
    const { apiVersion, kind, name } = owner
    const namespace = CLUSTER_SCOPED.includes(kind) ? undefined : object.metadata.namespace
    const path = pathOfReference({ apiVersion, kind, namespace, name })
    const found = find(path)
    const same: KubeObject | undefined = found?.metadata.uid === owner.uid ? found : undefined
    steps.push({ kind, name, path, object: same })
    current = same
  }
  return steps
}

/** An owner's dependents of one kind. */
export interface OwnedGroup {
  readonly kind: string
  readonly objects: readonly KubeObject[]
}

/** Groups objects by kind, keeping their order. */
export function byKind(objects: readonly KubeObject[]): readonly OwnedGroup[] {
  const groups = groupBy(objects, ({ kind = '' }) => kind)
  return [...groups].map(([kind, found]) => ({ kind, objects: found }))
}

type Labels = { readonly [name: string]: string }

/**
 * Formats a selector in the label filter's syntax, such as `app=web,tier in (a,b)`. Undefined if
 * the selector is missing, empty or invalid.
 */
export function selectorText(selector: LabelSelector | Labels | undefined): string | undefined {
  if (!selector || Object.keys(selector).length === 0) return undefined
  if (isLabelSelector(selector)) {
    const found = selectorRequirements(selector)
    return found && formatRequirements(found)
  }
  return Object.entries(selector)
    .map(([name, value]) => `${name}=${value}`)
    .join(',')
}

function isLabelSelector(selector: LabelSelector | Labels): selector is LabelSelector {
  return (
    typeof (selector as LabelSelector).matchLabels === 'object' ||
    Array.isArray((selector as LabelSelector).matchExpressions)
  )
}

/**
 * Returns an object's pod selector, from `spec.selector` or `spec.podSelector`. Undefined if it has
 * neither, and for a custom resource, whose selector can select anything.
 */
export function selectorOf(object: KubeObject): LabelSelector | Labels | undefined {
  if (customKindFor(object)) return undefined
  const { spec } = object as {
    spec?: { selector?: LabelSelector | Labels; podSelector?: LabelSelector }
  }
  return spec?.selector ?? spec?.podSelector
}
