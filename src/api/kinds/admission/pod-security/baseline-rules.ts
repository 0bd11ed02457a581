// The baseline level of the Pod Security Standards (`k8s.io/pod-security-admission/policy`).
import type { Container, LifecycleHandler, Probe, SELinuxOptions } from '../../../generated/core-v1'
import { goQuote } from '../../../machinery/go-text'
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

const usualCapabilities = new Set(
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
    ' ',
  ),
)

/** The sysctls that a pod may set, each with the first Kubernetes minor version that allows it. */
const sysctls: { readonly [name: string]: number } = {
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

/** The checks of the baseline level, in the order in which violations are reported. */
export const baselineRules: readonly SecurityRule[] = [
  { name: 'appArmorProfile', since: 0, check: checkAppArmor },
  {
    name: 'capabilities_baseline',
    since: 0,
    check({ spec }) {
      const isWrong = (name: string) => !usualCapabilities.has(name)
      const addedBy = (one: Container) => one.securityContext?.capabilities?.add ?? []
      const bad = containersOf(spec).filter((one) => addedBy(one).some(isWrong))
      if (bad.length === 0) return undefined
      const names = quoted(sorted(bad.flatMap(addedBy).filter(isWrong)))
      return {
        reason: 'non-default capabilities',
        detail: `${counted('container', namesOf(bad))} must not include ${names} in securityContext.capabilities.add`,
      }
    },
  },
  {
    name: 'hostNamespaces',
    since: 0,
    check({ spec }) {
      const shared = (['hostNetwork', 'hostPID', 'hostIPC'] as const).filter((one) => spec[one])
      if (shared.length === 0) return undefined
      return { reason: 'host namespaces', detail: shared.map((one) => `${one}=true`).join(', ') }
    },
  },
  {
    name: 'hostPathVolumes',
    since: 0,
    check({ spec }) {
      const bad = (spec.volumes ?? []).filter(({ hostPath }) => hostPath).map(({ name }) => name)
      if (bad.length === 0) return undefined
      return { reason: 'hostPath volumes', detail: counted('volume', bad) }
    },
  },
  {
    name: 'hostPorts',
    since: 0,
    check({ spec }) {
      const portsOf = ({ ports = [] }: Container) =>
        ports.flatMap(({ hostPort }) => (hostPort ? [hostPort] : []))
      const bad = containersOf(spec).filter((one) => portsOf(one).length > 0)
      if (bad.length === 0) return undefined
      const ports = sorted(bad.flatMap(portsOf))
      const use = bad.length === 1 ? 'uses' : 'use'
      return {
        reason: 'hostPort',
        detail: `${counted('container', namesOf(bad))} ${use} ${plural('hostPort', ports.length)} ${ports.join(', ')}`,
      }
    },
  },
  { name: 'hostProbesAndHostLifecycle', since: 34, check: checkHosts },
  {
    name: 'privileged',
    since: 0,
    check({ spec }) {
      const bad = containersOf(spec).filter((one) => one.securityContext?.privileged)
      if (bad.length === 0) return undefined
      const who = counted('container', namesOf(bad))
      return { reason: 'privileged', detail: `${who} must not set securityContext.privileged=true` }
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
        .filter((name) => !Object.hasOwn(sysctls, name) || (sysctls[name] as number) > minor)
      return bad.length > 0 ? { reason: 'forbidden sysctls', detail: bad.join(', ') } : undefined
    },
  },
  {
    name: 'windowsHostProcess',
    since: 0,
    check({ spec }) {
      const isPod = spec.securityContext?.windowsOptions?.hostProcess === true
      const bad = containersOf(spec).filter(
        (one) => one.securityContext?.windowsOptions?.hostProcess,
      )
      if (!isPod && bad.length === 0) return undefined
      const who = settersText(isPod, bad)
      const detail = `${who} must not set securityContext.windowsOptions.hostProcess=true`
      return { reason: 'hostProcess', detail }
    },
  },
]

export function checkProcMount({ spec }: PodParts): SecurityFault | undefined {
  const mountOf = (one: Container) => one.securityContext?.procMount ?? 'Default'
  const bad = containersOf(spec).filter((one) => mountOf(one) !== 'Default')
  if (bad.length === 0) return undefined
  const types = quoted(sorted(bad.map(mountOf)))
  const who = counted('container', namesOf(bad))
  return {
    reason: 'procMount',
    detail: `${who} must not set securityContext.procMount to ${types}`,
  }
}

export const isSafeSeccomp = (type: string | undefined) =>
  type === 'RuntimeDefault' || type === 'Localhost'

/** Checks that every seccomp profile that the pod sets is RuntimeDefault or Localhost. */
export function checkSeccomp({ spec }: PodParts): SecurityFault | undefined {
  const own = spec.securityContext?.seccompProfile
  const isPod = own !== undefined && !isSafeSeccomp(own.type)
  const profileOf = (one: Container) => one.securityContext?.seccompProfile
  const bad = containersOf(spec).filter((one) => {
    const profile = profileOf(one)
    return profile !== undefined && !isSafeSeccomp(profile.type)
  })
  if (!isPod && bad.length === 0) return undefined
  const types = quoted(
    sorted([...(isPod ? [own.type] : []), ...bad.map((o) => profileOf(o)?.type)]),
  )
  const detail = `${settersText(isPod, bad)} must not set securityContext.seccompProfile.type to ${types}`
  return { reason: 'seccompProfile', detail }
}

const appArmorAnnotation = 'container.apparmor.security.beta.kubernetes.io/'

function checkAppArmor({ metadata, spec }: PodParts): SecurityFault | undefined {
  const own = spec.securityContext?.appArmorProfile
  const isPod = own !== undefined && !isSafeSeccomp(own.type)
  const profileOf = (one: Container) => one.securityContext?.appArmorProfile
  const bad = containersOf(spec).filter((one) => {
    const profile = profileOf(one)
    return profile !== undefined && !isSafeSeccomp(profile.type)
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
    ...(isPod || bad.length > 0 ? [settersText(isPod, bad)] : []),
    ...(annotations.length > 0 ? [plural('annotation', annotations.length)] : []),
  ]
  if (setters.length === 0) return undefined
  const types = sorted([...(isPod ? [own.type] : []), ...bad.map((one) => profileOf(one)?.type)])
  const values = [...types, ...annotations]
  return {
    reason: plural('forbidden AppArmor profile', values.length),
    detail: `${setters.join(' and ')} must not set AppArmor profile type to ${quoted(values)}`,
  }
}

function checkHosts({ spec }: PodParts): SecurityFault | undefined {
  const hostOf = (handler: Probe | LifecycleHandler | undefined) =>
    [handler?.httpGet?.host, handler?.tcpSocket?.host].flatMap((host) => host || [])
  const hostsOf = ({ lifecycle, livenessProbe, readinessProbe, startupProbe }: Container) =>
    [livenessProbe, readinessProbe, startupProbe, lifecycle?.postStart, lifecycle?.preStop].flatMap(
      hostOf,
    )
  const bad = containersOf(spec).filter((one) => hostsOf(one).length > 0)
  if (bad.length === 0) return undefined
  const hosts = sorted(bad.flatMap(hostsOf))
  const use = bad.length === 1 ? 'uses' : 'use'
  return {
    reason: 'probe or lifecycle host',
    detail: `${counted('container', sorted(namesOf(bad)))} ${use} ${counted('probe or lifecycle host', hosts)}`,
  }
}

/** The SELinux types that a pod may set, each with the first minor version that allows it. */
const seLinuxTypes: { readonly [type: string]: number } = {
  '': 0,
  container_t: 0,
  container_init_t: 0,
  container_kvm_t: 0,
  container_engine_t: 31,
}

function checkSeLinux({ spec }: PodParts, minor: number): SecurityFault | undefined {
  const isWrongType = ({ type = '' }: SELinuxOptions) =>
    !Object.hasOwn(seLinuxTypes, type) || (seLinuxTypes[type] as number) > minor
  const isWrong = (options: SELinuxOptions | undefined) =>
    options !== undefined && (isWrongType(options) || !!options.user || !!options.role)
  const own = spec.securityContext?.seLinuxOptions
  const bad = containersOf(spec).filter((one) => isWrong(one.securityContext?.seLinuxOptions))
  if (!isWrong(own) && bad.length === 0) return undefined
  const wrong = [own, ...bad.map((one) => one.securityContext?.seLinuxOptions)].filter(
    (options): options is SELinuxOptions => isWrong(options),
  )
  const types = sorted(wrong.filter(isWrongType).map(({ type }) => type))
  const found = [
    ...(types.length > 0 ? [counted('type', types)] : []),
    ...(wrong.some(({ user }) => user) ? ['user may not be set'] : []),
    ...(wrong.some(({ role }) => role) ? ['role may not be set'] : []),
  ]
  const who = settersText(isWrong(own), bad)
  const detail = `${who} set forbidden securityContext.seLinuxOptions: ${found.join('; ')}`
  return { reason: 'seLinuxOptions', detail }
}
