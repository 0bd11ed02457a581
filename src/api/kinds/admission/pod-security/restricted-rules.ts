// The restricted level of the Pod Security Standards (`k8s.io/pod-security-admission/policy`).
import type { Container, Volume } from '../../../generated/core-v1'
import { checkProcMount, checkSeccomp, isSafeSeccomp } from './baseline-rules'
import {
  containersOf,
  counted,
  namesOf,
  type PodParts,
  plural,
  quoted,
  type SecurityFault,
  type SecurityRule,
  settersText,
  sorted,
} from './faults'

interface StricterRule extends SecurityRule {
  /** The name of the baseline rule that this rule replaces. */
  readonly instead?: string
}

const isForWindows = ({ spec }: PodParts) => spec.os?.name === 'windows'
/**
 * Whether the pod runs in its own user namespace, where root is unprivileged on the host. Policies
 * from v1.35 on allow such a pod to run as root.
 */
const isRemapped = ({ spec }: PodParts, minor: number) => minor >= 35 && spec.hostUsers === false

const safeVolumes = new Set(
  'configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret'.split(
    ' ',
  ),
)

/** The checks that the restricted level adds to the baseline, in the order of reporting. */
export const restrictedRules: readonly StricterRule[] = [
  {
    name: 'allowPrivilegeEscalation',
    since: 8,
    check(pod) {
      const bad = containersOf(pod.spec).filter(
        (one) => one.securityContext?.allowPrivilegeEscalation !== false,
      )
      if (isForWindows(pod) || bad.length === 0) return undefined
      return {
        reason: 'allowPrivilegeEscalation != false',
        detail: `${counted('container', namesOf(bad))} must set securityContext.allowPrivilegeEscalation=false`,
      }
    },
  },
  {
    name: 'capabilities_restricted',
    since: 22,
    instead: 'capabilities_baseline',
    check: (pod) => (isForWindows(pod) ? undefined : checkCapabilities(pod)),
  },
  { name: 'procMount_restricted', since: 35, instead: 'procMount', check: checkProcMount },
  { name: 'restrictedVolumes', since: 0, instead: 'hostPathVolumes', check: checkVolumes },
  {
    name: 'runAsNonRoot',
    since: 0,
    check: (pod, minor) => (isRemapped(pod, minor) ? undefined : checkNonRoot(pod)),
  },
  {
    name: 'runAsUser',
    since: 23,
    check(pod, minor) {
      const isPod = pod.spec.securityContext?.runAsUser === 0
      const bad = containersOf(pod.spec).filter((one) => one.securityContext?.runAsUser === 0)
      if (isRemapped(pod, minor) || (!isPod && bad.length === 0)) return undefined
      return {
        reason: 'runAsUser=0',
        detail: `${settersText(isPod, bad)} must not set runAsUser=0`,
      }
    },
  },
  {
    name: 'seccompProfile_restricted',
    since: 19,
    instead: 'seccompProfile_baseline',
    check: (pod) => (isForWindows(pod) ? undefined : (checkSeccomp(pod) ?? checkHasSeccomp(pod))),
  },
]

function checkCapabilities({ spec }: PodParts): SecurityFault | undefined {
  const isWrong = (name: string) => name !== 'NET_BIND_SERVICE'
  const addedBy = (one: Container) => one.securityContext?.capabilities?.add ?? []
  const all = containersOf(spec)
  const keeping = all.filter(
    (one) => one.securityContext?.capabilities?.drop?.includes('ALL') !== true,
  )
  const adding = all.filter((one) => addedBy(one).some(isWrong))
  const names = quoted(sorted(adding.flatMap(addedBy).filter(isWrong)))
  const details = [
    ...(keeping.length > 0
      ? [
          `${counted('container', namesOf(keeping))} must set securityContext.capabilities.drop=["ALL"]`,
        ]
      : []),
    ...(adding.length > 0
      ? [
          `${counted('container', namesOf(adding))} must not include ${names} in securityContext.capabilities.add`,
        ]
      : []),
  ]
  if (details.length === 0) return undefined
  return { reason: 'unrestricted capabilities', detail: details.join('; ') }
}

function checkVolumes({ spec }: PodParts): SecurityFault | undefined {
  const typeOf = ({ name: _, ...source }: Volume) => Object.keys(source)[0] ?? 'unknown'
  const bad = (spec.volumes ?? []).filter((volume) => !safeVolumes.has(typeOf(volume)))
  if (bad.length === 0) return undefined
  const types = sorted(bad.map(typeOf))
  const who = counted(
    'volume',
    bad.map(({ name }) => name),
  )
  const use = bad.length === 1 ? 'uses' : 'use'
  return {
    reason: 'restricted volume types',
    detail: `${who} ${use} ${plural('restricted volume type', types.length)} ${quoted(types)}`,
  }
}

function checkNonRoot({ spec }: PodParts): SecurityFault | undefined {
  const reason = 'runAsNonRoot != true'
  const own = spec.securityContext?.runAsNonRoot
  const saidBy = (one: Container) => one.securityContext?.runAsNonRoot
  const bad = containersOf(spec).filter((one) => saidBy(one) === false)
  if (own === false || bad.length > 0) {
    const who = settersText(own === false, bad)
    return { reason, detail: `${who} must not set securityContext.runAsNonRoot=false` }
  }
  const silent = own ? [] : containersOf(spec).filter((one) => saidBy(one) === undefined)
  if (silent.length === 0) return undefined
  const who = counted('container', namesOf(silent))
  return { reason, detail: `pod or ${who} must set securityContext.runAsNonRoot=true` }
}

function checkHasSeccomp({ spec }: PodParts): SecurityFault | undefined {
  if (isSafeSeccomp(spec.securityContext?.seccompProfile?.type)) return undefined
  const silent = containersOf(spec).filter((one) => !one.securityContext?.seccompProfile)
  if (silent.length === 0) return undefined
  const who = counted('container', namesOf(silent))
  return {
    reason: 'seccompProfile',
    detail: `pod or ${who} must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost"`,
  }
}
