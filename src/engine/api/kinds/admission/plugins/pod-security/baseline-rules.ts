// The baseline level of the Pod Security Standards (`k8s.io/pod-security-admission/policy`).

import { goQuote } from '../../../../../std/go-text'
import type {
  Container,
  LifecycleHandler,
  Probe,
  SELinuxOptions,
} from '../../../../generated/core-v1'
import { containersOf } from '../../../../workloads/pod-containers'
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

export const defaultCapabilities = new Set(
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  ),
)

/** The sysctls that a pod may set, each with the first Kubernetes minor version that allows it. */
const allowedSysctls: { readonly [name: string]: number } = {
  'kernel.shm_rmid_forced': 0,
  'net.ipv4.ip_local_port_range': 0,
  'net.ipv4.tcp_syncookies': 0,
  'net.ipv4.ping_group_range': 0,
  'net.ipv4.ip_unprivileged_port_start': 0,
  'net.ipv4.ip_local_reserved_ports': 27,
  'net.ipv4.tcp_keepalive_time': 29,
  'net.ipv4.tcp_fin_timeout': 29,
  'net.ipv4.tcp_keepalive_intvl': 29,
  'net.ipv4.tcp_keepalive_probes': 29,
  'net.ipv4.tcp_rmem': 32,
  'net.ipv4.tcp_wmem': 32,
}

/** The checks of the baseline Pod Security level, in the order in which violations are reported. */
export const baselineRules: readonly SecurityRule[] = [
  { name: 'appArmorProfile', since: 0, check: checkAppArmor },
  {
    name: 'capabilities_baseline',
    since: 0,
    check({ spec }) {
      const isForbidden = (name: string) => !defaultCapabilities.has(name)
      const addedBy = (container: Container) => container.securityContext?.capabilities?.add ?? []
      const bad = containersOf(spec).filter((container) => addedBy(container).some(isForbidden))
      if (bad.length === 0) return undefined
      const names = joinQuoted(sortedUnique(bad.flatMap(addedBy).filter(isForbidden)))
      return {
        reason: 'non-default capabilities',
        detail: `${formatNames('container', namesOf(bad))} must not include ${names} in securityContext.capabilities.add`,
      }
    },
  },
  {
    name: 'hostNamespaces',
    since: 0,
    check({ spec }) {
      const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((item) => spec[item])
      if (shared.length === 0) return undefined
      return { reason: 'host namespaces', detail: shared.map((item) => `${item}=true`).join(', ') }
    },
  },
  {
    name: 'hostPathVolumes',
    since: 0,
    check({ spec }) {
      const bad = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name)
      if (bad.length === 0) return undefined
      return { reason: 'hostPath volumes', detail: formatNames('volume', bad) }
    },
  },
  {
    name: 'hostPorts',
    since: 0,
    check({ spec }) {
      const portsOf = ({ ports = [] }: Container) =>
        ports.flatMap(({ hostPort }) => (hostPort ? [hostPort] : []))
      const bad = containersOf(spec).filter((container) => portsOf(container).length > 0)
      if (bad.length === 0) return undefined
      const ports = sortedUnique(bad.flatMap(portsOf))
      const verb = bad.length === 1 ? 'uses' : 'use'
      return {
        reason: 'hostPort',
        detail: `${formatNames('container', namesOf(bad))} ${verb} ${pluralize('hostPort', ports.length)} ${ports.join(', ')}`,
      }
    },
  },
  { name: 'hostProbesAndHostLifecycle', since: 34, check: checkProbeHosts },
  {
    name: 'privileged',
    since: 0,
    check({ spec }) {
      const bad = containersOf(spec).filter((container) => container.securityContext?.privileged)
      if (bad.length === 0) return undefined
      const subject = formatNames('container', namesOf(bad))
      return {
        reason: 'privileged',
        detail: `${subject} must not set securityContext.privileged=true`,
      }
    },
  },
  {
    name: 'procMount',
    since: 0,
    check: (pod, minor) =>
      minor >= 35 && pod.spec.hostUsers === false ? undefined : checkProcMount(pod),
  },
  { name: 'seLinuxOptions', since: 0, check: checkSeLinux },
  { name: 'seccompProfile_baseline', since: 0, check: checkSeccomp },
  {
    name: 'sysctls',
    since: 0,
    check({ spec }, minor) {
      const bad = (spec.securityContext?.sysctls ?? [])
        .map(({ name }) => name)
        .filter(
          (name) =>
            !Object.hasOwn(allowedSysctls, name) || (allowedSysctls[name] as number) > minor,
        )
      return bad.length > 0 ? { reason: 'forbidden sysctls', detail: bad.join(', ') } : undefined
    },
  },
  {
    name: 'windowsHostProcess',
    since: 0,
    check({ spec }) {
      const isSetOnPod = spec.securityContext?.windowsOptions?.hostProcess === true
      const bad = containersOf(spec).filter(
        (container) => container.securityContext?.windowsOptions?.hostProcess,
      )
      if (!isSetOnPod && bad.length === 0) return undefined
      const subject = formatSetters(isSetOnPod, bad)
      const detail = `${subject} must not set securityContext.windowsOptions.hostProcess=true`
      return { reason: 'hostProcess', detail }
    },
  },
]

export function checkProcMount({ spec }: PodParts): SecurityViolation | undefined {
  const mountOf = (container: Container) => container.securityContext?.procMount ?? 'Default'
  const bad = containersOf(spec).filter((container) => mountOf(container) !== 'Default')
  if (bad.length === 0) return undefined
  const types = joinQuoted(sortedUnique(bad.map(mountOf)))
  const subject = formatNames('container', namesOf(bad))
  return {
    reason: 'procMount',
    detail: `${subject} must not set securityContext.procMount to ${types}`,
  }
}

export const isConfinedProfile = (type: string | undefined) =>
  type === 'RuntimeDefault' || type === 'Localhost'

/** Checks that every seccomp profile that the pod sets is RuntimeDefault or Localhost. */
export function checkSeccomp({ spec }: PodParts): SecurityViolation | undefined {
  const podLevel = spec.securityContext?.seccompProfile
  const isSetOnPod = podLevel !== undefined && !isConfinedProfile(podLevel.type)
  const profileOf = (container: Container) => container.securityContext?.seccompProfile
  const bad = containersOf(spec).filter((container) => {
    const profile = profileOf(container)
    return profile !== undefined && !isConfinedProfile(profile.type)
  })
  if (!isSetOnPod && bad.length === 0) return undefined
  const types = joinQuoted(
    sortedUnique([...(isSetOnPod ? [podLevel.type] : []), ...bad.map((o) => profileOf(o)?.type)]),
  )
  const detail = `${formatSetters(isSetOnPod, bad)} must not set securityContext.seccompProfile.type to ${types}`
  return { reason: 'seccompProfile', detail }
}

const appArmorAnnotation = 'container.apparmor.security.beta.kubernetes.io/'

function checkAppArmor({ metadata, spec }: PodParts): SecurityViolation | undefined {
  const podLevel = spec.securityContext?.appArmorProfile
  const isSetOnPod = podLevel !== undefined && !isConfinedProfile(podLevel.type)
  const profileOf = (container: Container) => container.securityContext?.appArmorProfile
  const bad = containersOf(spec).filter((container) => {
    const profile = profileOf(container)
    return profile !== undefined && !isConfinedProfile(profile.type)
  })
  const annotations = Object.entries(metadata?.annotations ?? {})
    .filter(([key, value]) => {
      const isAllowed =
        value === '' || value === 'runtime/default' || value.startsWith('localhost/')
      return key.startsWith(appArmorAnnotation) && !isAllowed
    })
    .map(([key, value]) => `${key}=${goQuote(value)}`)
    .sort()
  const setters = [
    ...(isSetOnPod || bad.length > 0 ? [formatSetters(isSetOnPod, bad)] : []),
    ...(annotations.length > 0 ? [pluralize('annotation', annotations.length)] : []),
  ]
  if (setters.length === 0) return undefined
  const types = sortedUnique([
    ...(isSetOnPod ? [podLevel.type] : []),
    ...bad.map((container) => profileOf(container)?.type),
  ])
  const values = [...types, ...annotations]
  return {
    reason: pluralize('forbidden AppArmor profile', values.length),
    detail: `${setters.join(' and ')} must not set AppArmor profile type to ${joinQuoted(values)}`,
  }
}

function checkProbeHosts({ spec }: PodParts): SecurityViolation | undefined {
  const hostOf = (handler: Probe | LifecycleHandler | undefined) =>
    [handler?.httpGet?.host, handler?.tcpSocket?.host].flatMap((host) => host || [])
  const hostsOf = ({ lifecycle, livenessProbe, readinessProbe, startupProbe }: Container) =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].flatMap(
      hostOf,
    )
  const bad = containersOf(spec).filter((container) => hostsOf(container).length > 0)
  if (bad.length === 0) return undefined
  const hosts = sortedUnique(bad.flatMap(hostsOf))
  const verb = bad.length === 1 ? 'uses' : 'use'
  return {
    reason: 'probe or lifecycle host',
    detail: `${formatNames('container', sortedUnique(namesOf(bad)))} ${verb} ${formatNames('probe or lifecycle host', hosts)}`,
  }
}

/** The SELinux types that a pod may set, each with the first minor version that allows it. */
const allowedSeLinuxTypes: { readonly [type: string]: number } = {
  '': 0,
  container_t: 0,
  container_init_t: 0,
  container_kvm_t: 0,
  container_engine_t: 31,
}

function checkSeLinux({ spec }: PodParts, minor: number): SecurityViolation | undefined {
  const isForbiddenType = ({ type = '' }: SELinuxOptions) =>
    !Object.hasOwn(allowedSeLinuxTypes, type) || (allowedSeLinuxTypes[type] as number) > minor
  const isForbidden = (options: SELinuxOptions | undefined) =>
    options !== undefined && (isForbiddenType(options) || !!options.user || !!options.role)
  const podLevel = spec.securityContext?.seLinuxOptions
  const bad = containersOf(spec).filter((container) =>
    isForbidden(container.securityContext?.seLinuxOptions),
  )
  if (!isForbidden(podLevel) && bad.length === 0) return undefined
  const forbiddenOptions = [
    podLevel,
    ...bad.map((container) => container.securityContext?.seLinuxOptions),
  ].filter((options): options is SELinuxOptions => isForbidden(options))
  const types = sortedUnique(forbiddenOptions.filter(isForbiddenType).map(({ type }) => type))
  const found = [
    ...(types.length > 0 ? [formatNames('type', types)] : []),
    ...(forbiddenOptions.some(({ user }) => user) ? ['user may not be set'] : []),
    ...(forbiddenOptions.some(({ role }) => role) ? ['role may not be set'] : []),
  ]
  const subject = formatSetters(isForbidden(podLevel), bad)
  const detail = `${subject} set forbidden securityContext.seLinuxOptions: ${found.join('; ')}`
  return { reason: 'seLinuxOptions', detail }
}
