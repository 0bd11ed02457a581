// The PodSecurity admission plugin (`k8s.io/pod-security-admission/admission`).
import type { Container, Namespace, Pod, PodTemplateSpec } from '../../../../generated/core-v1'
import type { KubeObject } from '../../../../object'
import { NAMESPACES, PODS } from '../../../../resources'
import { isResource, isUpdateOf } from '../../attributes'
import type { AdmissionContext } from '../../context'
import { type AdmissionPlugin, allowed, forbid } from '../../plugin'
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

interface SecurityVerdict {
  /** The reason of the Forbidden error. Undefined if the object is admitted. */
  readonly rejection?: string
  readonly warnings: readonly string[]
}

const compliant: SecurityVerdict = { warnings: [] }

const podSpecResources: ReadonlySet<string> = new Set(
  `/pods /replicationcontrollers /podtemplates apps/replicasets apps/deployments apps/statefulsets
  apps/daemonsets batch/jobs batch/cronjobs`.split(/\s+/),
)

/** Enforces the Pod Security Standards that a namespace's labels select. */
export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  templateReuse: 'rerun',
  handles(target) {
    const { operation, resource, subresource } = target
    if (operation !== 'CREATE' && operation !== 'UPDATE') return false
    if (subresource !== '') return subresource === 'ephemeralcontainers'
    const hasPodSpec = podSpecResources.has(`${resource.group}/${resource.resource}`)
    return hasPodSpec || isUpdateOf(target, NAMESPACES)
  },
  validate(attributes, context) {
    const { namespace, object, oldObject } = attributes
    if (!object || object === oldObject) return undefined
    if (isResource(attributes, NAMESPACES)) {
      const warnings = existingPodWarnings(object as Namespace, oldObject as Namespace, context)
      for (const warning of warnings) context.warn(warning)
      return allowed
    }
    const policy = securityPolicyOf(context.get(NAMESPACES, '', namespace)?.metadata.labels)
    if (!policy) return undefined
    const isPodUpdate = oldObject && isResource(attributes, PODS)
    if (isPodUpdate && !isSignificantUpdate(object as Pod, oldObject as Pod)) return undefined
    const { rejection, warnings } = evaluatePodSecurity(policy, object)
    for (const warning of warnings) context.warn(warning)
    return rejection === undefined ? allowed : forbid(attributes, rejection)
  },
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
  if (!pod) return compliant
  const enforceViolations = object.kind === 'Pod' ? securityViolations(enforce, pod) : []
  if (enforceViolations.length > 0) {
    const rejection = `violates PodSecurity "${formatLevel(enforce)}": ${formatViolations(enforceViolations)}`
    return { rejection, warnings: [] }
  }
  const warnViolations = securityViolations(warn, pod)
  if (warnViolations.length === 0) return compliant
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
function isSignificantUpdate(pod: Pod, old: Pod): boolean {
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
  context: Pick<AdmissionContext, 'list'>,
): readonly string[] {
  const next = securityPolicyOf(namespace.metadata.labels)?.enforce
  const before = securityPolicyOf(old.metadata.labels)?.enforce ?? privilegedLevel
  if (!next || next.level === 'privileged' || formatLevel(next) === formatLevel(before)) return []
  if (next.version === before.version && !isStricter(next, before)) return []
  const { name } = namespace.metadata
  const podsByReasons = new Map<string, string[]>()
  for (const pod of context.list(PODS, name)) {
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
