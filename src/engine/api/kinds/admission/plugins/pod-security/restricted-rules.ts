// The restricted level of the Pod Security Standards (`k8s.io/pod-security-admission/policy`).
import type { Container, Volume } from '../../../../generated/core-v1'
import { containersOf } from '../../../../workloads/pod-containers'
import { checkProcMount, checkSeccomp, isConfinedProfile } from './baseline-rules'
import {
  formatNames,
  formatSetters,
  joinQuoted,
  namesOf,
  type PodParts,
  pluralize,
  type SecurityRule,
  type SecurityViolation,
  sortedUnique,
} from './violations'

interface RestrictedRule extends SecurityRule {
  /** The name of the baseline rule that this rule replaces. */
  readonly overrides?: string
}

const isForWindows = ({ spec }: PodParts) => spec.os?.name === 'windows'
/**
 * Whether the pod runs in its own user namespace, where root is unprivileged on the host. Policies
 * from v1.35 on allow such a pod to run as root.
 */
const usesUserNamespace = ({ spec }: PodParts, minor: number) =>
  minor >= 35 && spec.hostUsers === false

const allowedVolumeTypes = new Set(
  'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(
    ' ',
  ),
)

/** The checks that the restricted level adds to the baseline, in the order of reporting. */
export const restrictedRules: readonly RestrictedRule[] = [
  {
    name: 'allowPrivilegeEscalation',
    since: 8,
    check(pod) {
      const bad = containersOf(pod.spec).filter(
        (container) => container.securityContext?.allowPrivilegeEscalation !== false,
      )
      if (isForWindows(pod) || bad.length === 0) return undefined
      return {
        reason: 'allowPrivilegeEscalation != false',
        detail: `${formatNames('container', namesOf(bad))} must set securityContext.allowPrivilegeEscalation=false`,
      }
    },
  },
  {
    name: 'capabilities_restricted',
    since: 22,
    overrides: 'capabilities_baseline',
    check: (pod) => (isForWindows(pod) ? undefined : checkCapabilities(pod)),
  },
  { name: 'procMount_restricted', since: 35, overrides: 'procMount', check: checkProcMount },
  { name: 'restrictedVolumes', since: 0, overrides: 'hostPathVolumes', check: checkVolumes },
  {
    name: 'runAsNonRoot',
    since: 0,
    check: (pod, minor) => (usesUserNamespace(pod, minor) ? undefined : checkNonRoot(pod)),
  },
  {
    name: 'runAsUser',
    since: 23,
    check(pod, minor) {
      const isSetOnPod = pod.spec.securityContext?.runAsUser === 0
      const bad = containersOf(pod.spec).filter(
        (container) => container.securityContext?.runAsUser === 0,
      )
      if (usesUserNamespace(pod, minor) || (!isSetOnPod && bad.length === 0)) return undefined
      return {
        reason: 'runAsUser=0',
        detail: `${formatSetters(isSetOnPod, bad)} must not set runAsUser=0`,
      }
    },
  },
  {
    name: 'seccompProfile_restricted',
    since: 19,
    overrides: 'seccompProfile_baseline',
    check: (pod) => (isForWindows(pod) ? undefined : (checkSeccomp(pod) ?? checkHasSeccomp(pod))),
  },
]

function checkCapabilities({ spec }: PodParts): SecurityViolation | undefined {
  const isForbidden = (name: string) => name !== 'NET_BIND_SERVICE'
  const addedBy = (container: Container) => container.securityContext?.capabilities?.add ?? []
  const all = containersOf(spec)
  const notDroppingAll = all.filter(
    (container) => container.securityContext?.capabilities?.drop?.includes('ALL') !== true,
  )
  const adding = all.filter((container) => addedBy(container).some(isForbidden))
  const names = joinQuoted(sortedUnique(adding.flatMap(addedBy).filter(isForbidden)))
  const details = [
    ...(notDroppingAll.length > 0
      ? [
          `${formatNames('container', namesOf(notDroppingAll))} must set securityContext.capabilities.drop=["ALL"]`,
        ]
      : []),
    ...(adding.length > 0
      ? [
          `${formatNames('container', namesOf(adding))} must not include ${names} in securityContext.capabilities.add`,
        ]
      : []),
  ]
  if (details.length === 0) return undefined
  return { reason: 'unrestricted capabilities', detail: details.join('; ') }
}

function checkVolumes({ spec }: PodParts): SecurityViolation | undefined {
  const typeOf = ({ name: _, ...source }: Volume) => Object.keys(source)[0] ?? 'unknown'
  const bad = (spec.volumes ?? []).filter((volume) => !allowedVolumeTypes.has(typeOf(volume)))
  if (bad.length === 0) return undefined
  const types = sortedUnique(bad.map(typeOf))
  const subject = formatNames(
    'volume',
    bad.map(({ name }) => name),
  )
  const verb = bad.length === 1 ? 'uses' : 'use'
  return {
    reason: 'restricted volume types',
    detail: `${subject} ${verb} ${pluralize('restricted volume type', types.length)} ${joinQuoted(types)}`,
  }
}

function checkNonRoot({ spec }: PodParts): SecurityViolation | undefined {
  const reason = 'runAsNonRoot != true'
  const podLevel = spec.securityContext?.runAsNonRoot
  const runAsNonRootOf = (container: Container) => container.securityContext?.runAsNonRoot
  const bad = containersOf(spec).filter((container) => runAsNonRootOf(container) === false)
  if (podLevel === false || bad.length > 0) {
    const subject = formatSetters(podLevel === false, bad)
    return { reason, detail: `${subject} must not set securityContext.runAsNonRoot=false` }
  }
  const unset = podLevel
    ? []
    : containersOf(spec).filter((container) => runAsNonRootOf(container) === undefined)
  if (unset.length === 0) return undefined
  const subject = formatNames('container', namesOf(unset))
  return { reason, detail: `pod or ${subject} must set securityContext.runAsNonRoot=true` }
}

function checkHasSeccomp({ spec }: PodParts): SecurityViolation | undefined {
  if (isConfinedProfile(spec.securityContext?.seccompProfile?.type)) return undefined
  const unset = containersOf(spec).filter((container) => !container.securityContext?.seccompProfile)
  if (unset.length === 0) return undefined
  const subject = formatNames('container', namesOf(unset))
  return {
    reason: 'seccompProfile',
    detail: `pod or ${subject} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  }
}
