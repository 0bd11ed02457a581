// A cache of admitted pod specs. A controller sends the same spec object for every pod of a
// template (a DaemonSet's pods differ only in node affinity), and the admitted specs differ only in
// that affinity and in the name of the token volume. Only the first pod's spec therefore goes
// through defaulting, admission and validation. Kubernetes has no counterpart.
import type {
  Affinity,
  Container,
  Pod,
  PodSpec,
  PodStatus,
  ServiceAccount,
} from '../../generated/core-v1'
import type { PriorityClass } from '../../generated/scheduling-v1'
import type { KubeObject, ResourceRef } from '../../object'
import { mapField, mapItems } from '../copy-on-write'
import { MIRROR_POD_ANNOTATION } from '../pod/annotations'

/** The result of admitting a pod spec, with the ServiceAccount and PriorityClass it depends on. */
export interface AdmittedTemplate {
  /** The pod spec as the client sent it. */
  readonly sent: PodSpec
  /** The admitted spec, without the service account token volume and its mounts. */
  readonly spec: PodSpec
  readonly status: PodStatus
  readonly account: ServiceAccount | undefined
  readonly priorityClass: PriorityClass | undefined
}

interface TemplateContext {
  readonly resource: ResourceRef
  readonly namespace: string | undefined
  readonly lookups: {
    serviceAccount(namespace: string, name: string): ServiceAccount | undefined
    priorityClass(name: string | undefined): PriorityClass | undefined
  }
}

/**
 * Caches the admitted spec of a pod template, keyed weakly by the `containers` array that was sent,
 * which a workload's pods share. Without this cache, `bench fleet-300` takes 10 to 20 % more CPU
 * time when warm.
 */
const admittedTemplateCache = new WeakMap<object, AdmittedTemplate>()

/**
 * Returns the cached admission result for a request body. Undefined on a cache miss, for a mirror
 * pod, and if the ServiceAccount or PriorityClass has changed.
 */
export function findAdmittedTemplate(
  body: unknown,
  context: TemplateContext,
): AdmittedTemplate | undefined {
  if (!isPodRequest(context)) return undefined
  const { spec: sent, metadata } = (body ?? {}) as Partial<Pod>
  const template = sent?.containers && admittedTemplateCache.get(sent.containers)
  if (!template || !isSameExceptNodeAffinity(sent, template.sent)) return undefined
  if (metadata?.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) return undefined
  const { account, priorityClass } = lookUpDependencies(sent, template.spec, context)
  const isSame = account === template.account && priorityClass === template.priorityClass
  return isSame ? template : undefined
}

/**
 * Caches the admitted spec of a pod. Skips a spec that depends on the pod's metadata or on a
 * RuntimeClass, and a spec to which admission added no token volume.
 */
export function cacheAdmittedTemplate(
  decoded: KubeObject,
  admitted: KubeObject,
  context: TemplateContext,
): void {
  if (!isPodRequest(context)) return
  const { spec: sent } = decoded as Pod
  const { spec, status } = admitted as Pod
  const volumes = spec.volumes ?? []
  const token = volumes.at(-1)
  if (!status || !token || volumes.length === (sent.volumes?.length ?? 0)) return
  if (!hasNoPodAffinity(spec.affinity) || spec.topologySpreadConstraints || spec.runtimeClassName)
    return
  if (volumes.some((volume) => volume.ephemeral)) return
  const withoutMount = (container: Container): Container =>
    mapField(container, 'volumeMounts', (list) => list.filter(({ name }) => name !== token.name))
  let bare: PodSpec = { ...spec, volumes: volumes.slice(0, -1) }
  bare = mapField(bare, 'containers', (list) => mapItems(list, withoutMount))
  bare = mapField(bare, 'initContainers', (list) => mapItems(list, withoutMount))
  admittedTemplateCache.set(sent.containers, {
    sent,
    spec: bare,
    status,
    ...lookUpDependencies(sent, spec, context),
  })
}

/** Whether two pod specs have identical fields (by reference), except for node affinity. */
function isSameExceptNodeAffinity(sent: PodSpec, other: PodSpec): boolean {
  if (sent === other) return true
  const keys = Object.keys(sent) as (keyof PodSpec)[]
  if (keys.length !== Object.keys(other).length || !hasNoPodAffinity(sent.affinity)) return false
  return keys.every((key) =>
    key === 'affinity' ? Object.hasOwn(other, key) : sent[key] === other[key],
  )
}

/**
 * Whether an affinity has neither `podAffinity` nor `podAntiAffinity`. Those can depend on the
 * pod's own labels through `matchLabelKeys`.
 */
function hasNoPodAffinity(affinity: Affinity | null | undefined): boolean {
  return affinity?.podAffinity === undefined && affinity?.podAntiAffinity === undefined
}

function isPodRequest({ resource }: TemplateContext): boolean {
  return resource.resource === 'pods' && resource.group === ''
}

function lookUpDependencies(
  sent: PodSpec,
  spec: PodSpec,
  { namespace = '', lookups }: TemplateContext,
) {
  return {
    account: lookups.serviceAccount(namespace, spec.serviceAccountName ?? ''),
    priorityClass: lookups.priorityClass(sent.priorityClassName || undefined),
  }
}
