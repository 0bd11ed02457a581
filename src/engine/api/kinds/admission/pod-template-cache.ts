// A cache of admitted pod specs. A controller sends the same spec object for every pod of a
// template (a DaemonSet's pods differ only in node affinity), and the admitted specs differ only in
// that affinity and in what a plugin's `forNextPod` replaces. Only the first pod's spec therefore
// goes through defaulting, mutation and validation. Kubernetes has no counterpart.
import type { Affinity, Pod, PodSpec, PodStatus } from '../../generated/core-v1'
import type { KubeObject } from '../../object'
import type { RequestTrace } from '../../request-trace'
import { addFields, put } from '../copy-on-write'
import { MIRROR_POD_ANNOTATION } from '../pod/annotations'
import type { AdmissionAttributes } from './attributes'
import type { AdmissionContext } from './context'
import { type AdmissionPlugin, notReusable } from './plugin'

type Plugins = readonly AdmissionPlugin[]

export interface AdmittedTemplate {
  /** The pod spec as the client sent it. */
  readonly sent: PodSpec
  readonly spec: PodSpec
  readonly status: PodStatus
  /** The result of `templateDependencies` when the spec was admitted. */
  readonly dependencies: readonly unknown[]
  /** The trace of the request that admitted the spec. */
  readonly trace: RequestTrace | undefined
}

/**
 * Caches the admitted spec of a pod template, keyed weakly by the `containers` array that was sent,
 * which a workload's pods share. Without this cache, `bench fleet-300` takes 10 to 20 % more CPU
 * time when warm.
 */
const admittedTemplateCache = new WeakMap<object, AdmittedTemplate>()

/** Returns the cache entry for the spec in a pod's request body. Undefined on a cache miss. */
export function findAdmittedTemplate(body: unknown): AdmittedTemplate | undefined {
  const { spec: sent } = (body ?? {}) as Partial<Pod>
  const template = sent?.containers && admittedTemplateCache.get(sent.containers)
  return template && isSameExceptNodeAffinity(sent, template.sent) ? template : undefined
}

/**
 * Returns everything besides the pod's spec that the mutating plugins' results depend on, including
 * which plugins run. Undefined if a result can't be reused.
 */
export function templateDependencies(
  plugins: Plugins,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): readonly unknown[] | undefined {
  const { metadata, spec } = attributes.object as Pod
  if (!spec?.containers || metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined) {
    return undefined
  }
  const dependencies: unknown[] = []
  for (const plugin of plugins) {
    dependencies.push(plugin)
    if (typeof plugin.templateReuse === 'string') continue
    const dependency = plugin.templateReuse.dependency(attributes, context)
    if (dependency === notReusable) return undefined
    dependencies.push(dependency)
  }
  return dependencies
}

export function isUpToDate(template: AdmittedTemplate, dependencies: readonly unknown[]): boolean {
  const before = template.dependencies
  return before.length === dependencies.length && before.every((it, i) => it === dependencies[i])
}

/** Gives a pod the admitted spec and status of its template, except for its own node affinity. */
export function podFromTemplate(
  pod: Pod,
  { template, plugins }: { readonly template: AdmittedTemplate; readonly plugins: Plugins },
  context: AdmissionContext,
): Pod {
  context.trace?.reuseMutations(template.trace)
  let spec = put(template.spec, 'affinity', pod.spec.affinity)
  for (const { templateReuse } of plugins) {
    if (typeof templateReuse === 'string') continue
    spec = templateReuse.forNextPod?.(spec, template.sent, context) ?? spec
  }
  return addFields(pod, { spec, status: template.status })
}

/** Caches the admitted spec of a pod, unless it depends on the pod's name or labels. */
export function cacheAdmittedTemplate(
  decoded: KubeObject,
  admitted: KubeObject,
  { dependencies, trace }: Pick<AdmittedTemplate, 'dependencies' | 'trace'>,
): void {
  const { spec: sent } = decoded as Pod
  const { spec, status } = admitted as Pod
  if (!status || !hasNoPodAffinity(spec.affinity) || spec.topologySpreadConstraints) return
  if (spec.volumes?.some((volume) => volume.ephemeral)) return
  admittedTemplateCache.set(sent.containers, { sent, spec, status, dependencies, trace })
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
