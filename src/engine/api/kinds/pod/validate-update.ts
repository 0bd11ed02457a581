import type { Container, Pod, PodSpec, PodStatus, Toleration } from '../../generated/core-v1'
import {
  duplicate,
  type FieldError,
  forbidden,
  invalid,
  Path,
  required,
} from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { ipFamily } from '../../networking/ip-addresses'
import { containerShouldRestart, mayRestartAll } from '../../workloads/container-restart'
import {
  checkIP,
  checkQualifiedName,
  FIELD_IMMUTABLE,
  nameIsDNSSubdomain,
  reportInvalid,
} from '../checks'
import { put } from '../copy-on-write'
import { internalDiff } from '../internal-form'
import { validateAnnotationUpdate, validatePodAnnotations } from './annotations'
import { validateTolerations } from './validate-affinity'
import { checkImageWhitespace } from './validate-containers'
import { validatePodOnly, validatePodSpec } from './validate-spec'

const SPEC = Path.of('spec')
const STATUS = Path.of('status')
const METADATA = Path.of('metadata')
const ANNOTATIONS = METADATA.child('annotations')
const CONDITIONS = METADATA.child('conditions')

/** The built-in pod condition types, whose names need no validation. */
const BUILT_IN_CONDITIONS: ReadonlySet<string> = new Set([
  'PodScheduled',
  'PodReadyToStartContainers',
  'Initialized',
  'ContainersReady',
  'Ready',
])
const UPDATABLE = [
  '`spec.containers[*].image`',
  '`spec.initContainers[*].image`',
  '`spec.activeDeadlineSeconds`',
  '`spec.tolerations` (only additions to existing tolerations)',
  '`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)',
].join(',')
const int32Max = 2 ** 31 - 1

/**
 * Validates a pod's mirror pod, deletion cost, seccomp and AppArmor annotations against its spec.
 */
export function validateAnnotationsOfPod(pod: Pod, errors: FieldError[]): void {
  validatePodAnnotations(pod.metadata.annotations, pod.spec, ANNOTATIONS, errors)
}

/** Validates a pod's annotations and spec, on both create and update. */
export function validatePod(pod: Pod, errors: FieldError[]): void {
  validateAnnotationsOfPod(pod, errors)
  const options = { podName: pod.metadata.name ?? '', isPod: true }
  validatePodSpec(pod.spec, SPEC, options, errors)
  validatePodOnly(pod.spec, SPEC, errors)
}

/** Validates a new pod, including the checks that apply only on create (`ValidatePodCreate`). */
export function validatePodCreate(pod: Pod, errors: FieldError[]): void {
  validatePod(pod, errors)
  if (pod.spec.ephemeralContainers?.length) {
    errors.push(forbidden(SPEC.child('ephemeralContainers'), 'cannot be set on create'))
  }
  if (pod.spec.nodeName && pod.spec.schedulingGates?.length) {
    const detail = 'cannot be set until all schedulingGates have been cleared'
    errors.push(forbidden(SPEC.child('nodeName'), detail))
  }
}

/**
 * Validates a pod update (`ValidatePodUpdate`). Almost all of the spec is immutable; `UPDATABLE`
 * lists the main exceptions.
 */
export function validatePodUpdate(next: Pod, old: Pod, errors: FieldError[]): void {
  if (next.spec !== old.spec || next.metadata.annotations !== old.metadata.annotations) {
    validatePod(next, errors)
  }
  validateAnnotationUpdate(next.metadata.annotations, old.metadata.annotations, ANNOTATIONS, errors)
  if (next.spec === old.spec) return
  for (const field of ['containers', 'initContainers'] as const) {
    if (
      !checkContainers(next.spec[field] ?? [], old.spec[field] ?? [], SPEC.child(field), errors)
    ) {
      return
    }
  }
  if (!checkDeadline(next.spec, old.spec, errors)) return
  checkTolerations(next.spec, old.spec, errors)
  checkGates(next.spec, old.spec, errors)
  if (semanticEqual(next.spec, old.spec)) return
  const immutable = revertMutableFields(next.spec, old.spec, errors)
  if (semanticEqual(immutable, old.spec)) return
  const diff = internalDiff('PodSpec', withHostNamespaces(old.spec), withHostNamespaces(immutable))
  errors.push(forbidden(SPEC, `pod updates may not change fields other than ${UPDATABLE}\n${diff}`))
}

/** The internal type has `hostNetwork` and the like in its security context. */
const withHostNamespaces = (spec: PodSpec) => ({
  ...spec,
  securityContext: { ...spec, ...spec.securityContext },
})

function checkContainers(
  next: readonly Container[],
  old: readonly Container[],
  path: Path,
  errors: FieldError[],
): boolean {
  if (next.length !== old.length) {
    errors.push(forbidden(path, 'pod updates may not add or remove containers'))
    return false
  }
  next.forEach((container, i) => {
    if (!container.image) errors.push(required(path.index(i).child('image')))
    checkImageWhitespace(container.image, path.index(i), errors)
  })
  return true
}

function checkDeadline(next: PodSpec, old: PodSpec, errors: FieldError[]): boolean {
  const path = SPEC.child('activeDeadlineSeconds')
  const value = next.activeDeadlineSeconds
  const before = old.activeDeadlineSeconds
  if (value === undefined) {
    if (before === undefined) return true
    const detail = 'must not update from a positive integer to nil value'
    errors.push(invalid(path, null, detail))
    return true
  }
  if (value < 0 || value > int32Max) {
    errors.push(invalid(path, value, `must be between 0 and ${int32Max}, inclusive`))
    return false
  }
  if (before === undefined || before >= value) return true
  errors.push(invalid(path, value, 'must be less than or equal to previous value'))
  return false
}

function checkTolerations(next: PodSpec, old: PodSpec, errors: FieldError[]): void {
  const path = SPEC.child('tolerations')
  const same = (a: Toleration, b: Toleration) =>
    semanticEqual(put(a, 'tolerationSeconds', undefined), put(b, 'tolerationSeconds', undefined))
  const after = next.tolerations ?? []
  if (
    !(old.tolerations ?? []).every((toleration) => after.some((item) => same(item, toleration)))
  ) {
    const detail = 'existing toleration can not be modified except its tolerationSeconds'
    errors.push(forbidden(path, detail))
    return
  }
  validateTolerations(after, path, errors)
}

function checkGates(next: PodSpec, old: PodSpec, errors: FieldError[]): void {
  const before = new Set(old.schedulingGates?.map((gate) => gate.name))
  next.schedulingGates?.forEach((gate, i) => {
    if (before.has(gate.name)) return
    const detail = `only deletion is allowed, but found new scheduling gate '${gate.name}'`
    errors.push(forbidden(SPEC.child('schedulingGates').index(i).child('name'), detail))
  })
}

/**
 * Returns the new pod spec with its mutable fields reverted, so that any remaining difference is
 * forbidden (upstream's `mungedPodSpec`).
 */
function revertMutableFields(next: PodSpec, old: PodSpec, errors: FieldError[]): PodSpec {
  const revertImages = (
    after: readonly Container[] | undefined,
    before: readonly Container[] | undefined,
  ) => after?.map((container, i) => put(container, 'image', before?.[i]?.image))
  let spec: PodSpec = {
    ...next,
    containers: revertImages(next.containers, old.containers) ?? [],
    activeDeadlineSeconds: old.activeDeadlineSeconds,
    schedulingGates: old.schedulingGates,
    tolerations: old.tolerations,
  }
  if (next.initContainers) {
    spec = put(spec, 'initContainers', revertImages(next.initContainers, old.initContainers))
  }
  const grace = old.terminationGracePeriodSeconds
  if (grace !== undefined && grace < 0 && next.terminationGracePeriodSeconds === 1) {
    spec = put(spec, 'terminationGracePeriodSeconds', grace)
  }
  return old.schedulingGates?.length ? revertGatedFields(spec, old, errors) : spec
}

/**
 * Returns the new pod spec with the changes that scheduling gates allow reverted, so that they
 * don't count as forbidden. A gated pod may add to its node selector and gain a node affinity.
 */
function revertGatedFields(next: PodSpec, old: PodSpec, errors: FieldError[]): PodSpec {
  const before = old.nodeSelector ?? {}
  for (const key of Object.keys(before)) {
    if (next.nodeSelector?.[key] === before[key]) continue
    const detail = 'only additions to spec.nodeSelector are allowed (no mutations or deletions)'
    errors.push(invalid(SPEC.child('nodeSelector'), next.nodeSelector ?? null, detail))
    break
  }
  let spec = put(next, 'nodeSelector', old.nodeSelector)
  const affinity = old.affinity?.nodeAffinity
  if (!affinity && spec.affinity) {
    const { nodeAffinity: _, ...rest } = spec.affinity
    spec = put(spec, 'affinity', Object.keys(rest).length === 0 ? old.affinity : rest)
  }
  return spec
}

/**
 * Validates a pod status update (`ValidatePodStatusUpdate`): condition types, IPs, the immutable
 * QoS class, and that a terminated container stays terminated unless it may restart.
 */
export function validatePodStatusUpdate(next: Pod, old: Pod, errors: FieldError[]): void {
  validateAnnotationUpdate(next.metadata.annotations, old.metadata.annotations, ANNOTATIONS, errors)
  const status = next.status ?? ({} as PodStatus)
  const before = old.status ?? ({} as PodStatus)
  if (status === before) return
  status.conditions?.forEach((condition, i) => {
    if (BUILT_IN_CONDITIONS.has(condition.type)) return
    checkQualifiedName(condition.type ?? '', CONDITIONS.index(i).child('Type'), errors)
  })
  const nominated = status.nominatedNodeName
  if (nominated && nominated !== before.nominatedNodeName) {
    const at = STATUS.child('nominatedNodeName')
    reportInvalid(nameIsDNSSubdomain(nominated, false), nominated, at, errors)
  }
  if (status.qosClass !== before.qosClass) {
    errors.push(invalid(STATUS.child('qosClass'), status.qosClass ?? '', FIELD_IMMUTABLE))
  }
  checkStateTransitions(status, before, old.spec, errors)
  if (status.podIPs !== before.podIPs) checkPodIPs(status, errors)
  checkHostIPs(status, errors)
}

function checkStateTransitions(
  next: PodStatus,
  old: PodStatus,
  spec: PodSpec,
  errors: FieldError[],
): void {
  if (spec.restartPolicy === 'Always' && !old.ephemeralContainerStatuses) {
    const hasRestartPolicy = (container: Container) => container.restartPolicy !== undefined
    if (!spec.containers.some(hasRestartPolicy) && !spec.initContainers?.some(hasRestartPolicy))
      return
  }
  const check = (
    field: 'containerStatuses' | 'initContainerStatuses' | 'ephemeralContainerStatuses',
    containers: readonly Container[],
  ) => {
    const after = next[field]
    const before = old[field]
    if (after === before) return
    before?.forEach(({ name, state }, i) => {
      if (!state?.terminated) return
      const container = containers.find((item) => item.name === name)
      if (container && containerShouldRestart(spec, container, state.terminated.exitCode)) return
      if (!after?.some((item) => item.name === name && !item.state?.terminated)) return
      const detail = 'may not be transitioned to non-terminated state'
      errors.push(forbidden(STATUS.child(field).index(i).child('state'), detail))
    })
  }
  if (!mayRestartAll(spec)) {
    check('containerStatuses', spec.containers)
    check('initContainerStatuses', spec.initContainers ?? [])
  }
  check('ephemeralContainerStatuses', [])
}

function checkPodIPs(status: PodStatus, errors: FieldError[]): void {
  const ips = status.podIPs ?? []
  const path = STATUS.child('podIPs')
  ips.forEach((item, i) => {
    checkIP(item.ip ?? '', path.index(i), errors)
  })
  checkFamilies(ips, path, errors)
}

function checkHostIPs(status: PodStatus, errors: FieldError[]): void {
  const ips = status.hostIPs ?? []
  if (ips.length === 0) return
  const path = STATUS.child('hostIPs')
  if (status.hostIP !== ips[0]!.ip) {
    errors.push(invalid(path.index(0).child('ip'), ips[0]!.ip, 'must be equal to `hostIP`'))
  }
  ips.forEach((item, i) => {
    checkIP(item.ip ?? '', path.index(i), errors)
  })
  checkFamilies(ips, path, errors)
}

function checkFamilies(
  ips: readonly { readonly ip: string }[],
  path: Path,
  errors: FieldError[],
): void {
  if (ips.length < 2) return
  const families = new Set(ips.map((item) => ipFamily(item.ip)))
  if (families.size < 2 || ips.length > 2) {
    errors.push(invalid(path, ips, 'may specify no more than one IP for each IP family'))
  }
  ips.forEach((item, i) => {
    if (ips.findIndex((other) => other.ip === item.ip) < i) {
      errors.push(duplicate(path.index(i), item))
    }
  })
}
