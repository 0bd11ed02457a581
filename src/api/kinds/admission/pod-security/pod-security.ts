// The PodSecurity admission plugin (`k8s.io/pod-security-admission/admission`).
import type { Container, Namespace, Pod, PodTemplateSpec } from '../../../generated/core-v1'
import type { KubeObject, ResourceRef } from '../../../object'
import {
  formatLevel,
  formatViolations,
  isStricter,
  type SecurityLevel,
  type SecurityPolicy,
  securityPolicyOf,
  securityViolations,
} from './policy'
import type { PodParts } from './violations'

/** The cluster state that the PodSecurity plugin reads. */
export interface SecurityLookups {
  namespaceLabels(name: string): { readonly [name: string]: string } | undefined
  podsIn(namespace: string): readonly Pod[]
}

export interface SecurityVerdict {
  /** The reason of the Forbidden error. Undefined if the object is admitted. */
  readonly rejection?: string
  readonly warnings: readonly string[]
}

const allowed: SecurityVerdict = { warnings: [] }

const podTemplateResources = new Set(
  'replicationcontrollers podtemplates replicasets deployments statefulsets daemonsets jobs cronjobs'.split(
    ' ',
  ),
)

/**
 * The Pod Security policy that applies to a write. Undefined if the namespace restricts nothing, or
 * if the resource is neither a pod nor an object with a pod template.
 */
export function applicableSecurityPolicy(
  { resource }: ResourceRef,
  namespace: string | undefined,
  lookups: SecurityLookups,
): SecurityPolicy | undefined {
  if (namespace === undefined || !(resource === 'pods' || podTemplateResources.has(resource))) {
    return undefined
  }
  return securityPolicyOf(lookups.namespaceLabels(namespace))
}

/**
 * Evaluates an object against a Pod Security policy. Only pods can be rejected; objects with a pod
 * template get at most a warning.
 */
export function evaluatePodSecurity(
  { enforce, warn }: SecurityPolicy,
  object: KubeObject,
): SecurityVerdict {
  const pod = extractPod(object)
  if (!pod) return allowed
  const enforceViolations = object.kind === 'Pod' ? securityViolations(enforce, pod) : []
  if (enforceViolations.length > 0) {
    const rejection = `violates PodSecurity "${formatLevel(enforce)}": ${formatViolations(enforceViolations)}`
    return { rejection, warnings: [] }
  }
  const warnViolations = securityViolations(warn, pod)
  if (warnViolations.length === 0) return allowed
  return {
    warnings: [
      `would violate PodSecurity "${formatLevel(warn)}": ${formatViolations(warnViolations)}`,
    ],
  }
}

interface PodTemplateHolder {
  readonly template?: PodTemplateSpec
  readonly spec?: {
    readonly template?: PodTemplateSpec
    readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } }
  }
}

function extractPod(object: KubeObject): PodParts | undefined {
  if (object.kind === 'Pod') return object as Pod
  const { template, spec } = object as PodTemplateHolder
  const found = template ?? spec?.template ?? spec?.jobTemplate?.spec?.template
  return found?.spec ? (found as PodParts) : undefined
}

/**
 * Whether a pod update must be evaluated again: only a changed image or an added ephemeral
 * container matters (upstream's `isSignificantPodUpdate`).
 */
export function isSignificantUpdate(pod: Pod, old: Pod): boolean {
  const images = ({ spec }: Pod) => {
    const all: readonly Container[] = [
      ...spec.containers,
      ...(spec.initContainers ?? []),
      ...(spec.ephemeralContainers ?? []),
    ]
    return all.map(({ name, image }) => `${name} ${image}`).join('\n')
  }
  return pod.spec !== old.spec && images(pod) !== images(old)
}

const privilegedLevel: SecurityLevel = { level: 'privileged', version: 'latest' }

/**
 * Returns warnings about the existing pods that violate a namespace's new enforce level (upstream's
 * `EvaluatePodsInNamespace`).
 */
export function existingPodWarnings(
  namespace: Namespace,
  old: Namespace,
  lookups: SecurityLookups,
): readonly string[] {
  const next = securityPolicyOf(namespace.metadata.labels)?.enforce
  const before = securityPolicyOf(old.metadata.labels)?.enforce ?? privilegedLevel
  if (!next || next.level === 'privileged' || formatLevel(next) === formatLevel(before)) return []
  if (next.version === before.version && !isStricter(next, before)) return []
  const { name } = namespace.metadata
  const podsByReasons = new Map<string, string[]>()
  for (const pod of lookups.podsIn(name)) {
    const reasons = securityViolations(next, pod).map(({ reason }) => reason)
    if (reasons.length === 0) continue
    const text = reasons.join(', ')
    podsByReasons.set(text, [...(podsByReasons.get(text) ?? []), pod.metadata.name])
  }
  if (podsByReasons.size === 0) return []
  const podWarnings = [...podsByReasons].map(([reasons, names]) => {
    const [first] = names.sort()
    const more = names.length - 1
    const others = more > 0 ? ` (and ${more} other pod${more === 1 ? '' : 's'})` : ''
    return `${first}${others}: ${reasons}`
  })
  const level = formatLevel(next)
  const summary = `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${level}"`
  return [summary, ...podWarnings.sort()]
}
