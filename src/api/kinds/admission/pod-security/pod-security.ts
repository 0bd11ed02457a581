// The PodSecurity admission plugin (`k8s.io/pod-security-admission/admission`).
import type { Container, Namespace, Pod, PodTemplateSpec } from '../../../generated/core-v1'
import type { KubeObject, ResourceRef } from '../../../object'
import type { PodParts } from './faults'
import {
  faultsText,
  isStricter,
  levelText,
  type SecurityLevel,
  type SecurityPolicy,
  securityFaults,
  securityPolicyOf,
} from './policy'

/** The cluster state that the PodSecurity plugin reads. */
export interface SecurityLookups {
  namespaceLabels(name: string): { readonly [name: string]: string } | undefined
  podsIn(namespace: string): readonly Pod[]
}

export interface SecurityVerdict {
  /** The reason of the Forbidden error. Undefined if the object is admitted. */
  readonly refusal?: string
  readonly warnings: readonly string[]
}

const fine: SecurityVerdict = { warnings: [] }

const withTemplate = new Set(
  'replicationcontrollers podtemplates replicasets deployments statefulsets daemonsets jobs cronjobs'.split(
    ' ',
  ),
)

/**
 * The Pod Security policy that applies to a write. Undefined if the namespace restricts nothing, or
 * if the resource is neither a pod nor an object with a pod template.
 */
export function securityFor(
  { resource }: ResourceRef,
  namespace: string | undefined,
  lookups: SecurityLookups,
): SecurityPolicy | undefined {
  if (namespace === undefined || !(resource === 'pods' || withTemplate.has(resource))) {
    return undefined
  }
  return securityPolicyOf(lookups.namespaceLabels(namespace))
}

/**
 * Evaluates an object against a Pod Security policy. Only pods can be rejected; objects with a pod
 * template get at most a warning.
 */
export function judgeSecurity(
  { enforce, warn }: SecurityPolicy,
  object: KubeObject,
): SecurityVerdict {
  const pod = podIn(object)
  if (!pod) return fine
  const refused = object.kind === 'Pod' ? securityFaults(enforce, pod) : []
  if (refused.length > 0) {
    const refusal = `violates PodSecurity "${levelText(enforce)}": ${faultsText(refused)}`
    return { refusal, warnings: [] }
  }
  const warned = securityFaults(warn, pod)
  if (warned.length === 0) return fine
  return { warnings: [`would violate PodSecurity "${levelText(warn)}": ${faultsText(warned)}`] }
}

interface Templated {
  readonly template?: PodTemplateSpec
  readonly spec?: {
    readonly template?: PodTemplateSpec
    readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } }
  }
}

function podIn(object: KubeObject): PodParts | undefined {
  if (object.kind === 'Pod') return object as Pod
  const { template, spec } = object as Templated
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

const unlimited: SecurityLevel = { level: 'privileged', version: 'latest' }

/**
 * Returns warnings about the existing pods that violate a namespace's new enforce level (upstream's
 * `EvaluatePodsInNamespace`).
 */
export function warningsOfPolicy(
  namespace: Namespace,
  old: Namespace,
  lookups: SecurityLookups,
): readonly string[] {
  const next = securityPolicyOf(namespace.metadata.labels)?.enforce
  const before = securityPolicyOf(old.metadata.labels)?.enforce ?? unlimited
  if (!next || next.level === 'privileged' || levelText(next) === levelText(before)) return []
  if (next.version === before.version && !isStricter(next, before)) return []
  const { name } = namespace.metadata
  const podsByFault = new Map<string, string[]>()
  for (const pod of lookups.podsIn(name)) {
    const reasons = securityFaults(next, pod).map(({ reason }) => reason)
    if (reasons.length === 0) continue
    const text = reasons.join(', ')
    podsByFault.set(text, [...(podsByFault.get(text) ?? []), pod.metadata.name])
  }
  if (podsByFault.size === 0) return []
  const told = [...podsByFault].map(([reasons, names]) => {
    const [first] = names.sort()
    const more = names.length - 1
    const others = more > 0 ? ` (and ${more} other pod${more === 1 ? '' : 's'})` : ''
    return `${first}${others}: ${reasons}`
  })
  const level = levelText(next)
  const head = `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${level}"`
  return [head, ...told.sort()]
}
