// The PodSecurity admission plugin (`k8s.io/pod-security-admission/admission`).
import type { Namespace, Pod, PodTemplateSpec } from '../../../../generated/core-v1'
import type { KubeObject } from '../../../../object'
import { NAMESPACES, PODS } from '../../../../resources'
import { containersOf } from '../../../../workloads/pod-containers'
import { type AdmissionAttributes, isResource } from '../../attributes'
import type { AdmissionContext } from '../../context'
import { type AdmissionPlugin, type AdmissionVerdict, allowed, forbid } from '../../plugin'
import {
  formatLevel,
  formatViolations,
  isPrivileged,
  isStricter,
  labelPrefix,
  modes,
  privilegedPolicy,
  type SecurityLevel,
  type SecurityPolicy,
  securityPolicyOf,
  securityViolations,
} from './policy'
import type { PodParts } from './violations'

/** The cluster's PodSecurityConfiguration. */
export interface SecurityConfiguration {
  readonly defaults: SecurityPolicy
  readonly exemptions: {
    readonly [list in 'namespaces' | 'runtimeClasses' | 'usernames']?: readonly string[]
  }
}

const unconfigured: SecurityConfiguration = { defaults: privilegedPolicy, exemptions: {} }
const enforceAnnotation = `${labelPrefix}enforce-policy`

const podSpecResources: ReadonlySet<string> = new Set(
  `/pods /replicationcontrollers /podtemplates apps/replicasets apps/deployments apps/statefulsets
  apps/daemonsets batch/jobs batch/cronjobs`.split(/\s+/),
)

/** Enforces the Pod Security Standards that a namespace's labels, or else the defaults, select. */
export const podSecurity = (configuration = unconfigured): AdmissionPlugin => ({
  name: 'PodSecurity',
  templateReuse: 'rerun',
  handles(target) {
    const { operation, resource, subresource } = target
    if (operation !== 'CREATE' && operation !== 'UPDATE') return false
    if (subresource !== '') return subresource === 'ephemeralcontainers'
    const hasPodSpec = podSpecResources.has(`${resource.group}/${resource.resource}`)
    return hasPodSpec || isResource(target, NAMESPACES)
  },
  validate(attributes, context) {
    const { object, oldObject } = attributes
    if (!object || object === oldObject) return undefined
    if (!isResource(attributes, NAMESPACES)) return validatePod(configuration, attributes, context)
    for (const text of namespaceWarnings(configuration, attributes, context)) context.warn(text)
    return oldObject && allowed
  },
})

/** Only pods can be rejected. An object with a pod template gets warnings and audit annotations. */
function validatePod(
  { defaults, exemptions }: SecurityConfiguration,
  attributes: AdmissionAttributes,
  context: AdmissionContext,
): AdmissionVerdict | undefined {
  const { namespace, user, object, oldObject } = attributes
  if (exemptions.namespaces?.includes(namespace)) return exempt('namespace', context)
  if (exemptions.usernames?.includes(user.user)) return exempt('user', context)
  const policy = securityPolicyOf(context.get(NAMESPACES, '', namespace)?.metadata.labels, defaults)
  const isPod = isResource(attributes, PODS)
  if (isPrivileged(policy)) {
    if (isPod) context.trace?.annotate(enforceAnnotation, 'privileged:latest')
    return undefined
  }
  if (isPod && oldObject && !isSignificantUpdate(object as Pod, oldObject as Pod)) return undefined
  const pod = extractPod(object as KubeObject)
  if (!pod) return allowed
  const { runtimeClassName = '' } = pod.spec
  if (exemptions.runtimeClasses?.includes(runtimeClassName)) return exempt('runtimeClass', context)
  if (isPod) context.trace?.annotate(enforceAnnotation, formatLevel(policy.enforce))
  const audited = describeViolations(policy.audit, pod)
  if (audited) context.trace?.annotate(`${labelPrefix}audit-violations`, `would violate ${audited}`)
  const enforced = isPod && describeViolations(policy.enforce, pod)
  if (enforced) return forbid(attributes, `violates ${enforced}`)
  const warned = describeViolations(policy.warn, pod)
  if (warned) context.warn(`would violate ${warned}`)
  return allowed
}

function exempt(reason: string, { trace }: AdmissionContext): AdmissionVerdict {
  trace?.annotate(`${labelPrefix}exempt`, reason)
  return allowed
}

/** Undefined if the pod complies with the level. */
function describeViolations(level: SecurityLevel, pod: PodParts): string | undefined {
  const violations = securityViolations(level, pod)
  if (violations.length === 0) return undefined
  return `PodSecurity "${formatLevel(level)}": ${formatViolations(violations)}`
}

interface PodTemplateHolder {
  readonly template?: PodTemplateSpec
  readonly spec?: {
    readonly template?: PodTemplateSpec
    readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } }
  }
}

/** Returns a pod, or an object's pod template. Undefined if it has none. */
export function extractPod(object: KubeObject): PodParts | undefined {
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
  const images = ({ spec }: Pod) =>
    containersOf(spec)
      .map(({ name, image }) => `${name} ${image}`)
      .join('\n')
  return pod.spec !== old.spec && images(pod) !== images(old)
}

/** Warns if a namespace's new policy is ignored, or existing pods violate it. */
function namespaceWarnings(
  { defaults, exemptions }: SecurityConfiguration,
  { object, oldObject }: AdmissionAttributes,
  context: AdmissionContext,
): readonly string[] {
  const { name, labels = {} } = (object as Namespace).metadata
  const policy = securityPolicyOf(labels, defaults)
  const next = policy.enforce
  const before = oldObject && securityPolicyOf(oldObject.metadata.labels, defaults).enforce
  if (before?.version === next.version && !isStricter(next, before)) return []
  if (!exemptions.namespaces?.includes(name)) return existingPodWarnings(name, next, context)
  if (modes.every((mode) => formatLevel(policy[mode]) === formatLevel(defaults[mode]))) return []
  const ignored = modes
    .filter((mode) => labels[labelPrefix + mode] ?? labels[`${labelPrefix}${mode}-version`])
    .filter((mode) => policy[mode].level !== 'privileged')
    .map((mode) => `${mode}=${formatLevel(policy[mode])}`)
  const warning = `namespace "${name}" is exempt from Pod Security, and the policy (${ignored.join(', ')}) will be ignored`
  return ignored.length > 0 ? [warning] : []
}

/**
 * Returns warnings about the existing pods that violate a namespace's new enforce level (upstream's
 * `EvaluatePodsInNamespace`).
 */
function existingPodWarnings(
  name: string,
  next: SecurityLevel,
  context: AdmissionContext,
): readonly string[] {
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
