import type { Pod } from '../../../api/generated/core-v1'
import { readInstalledFile } from '../../../userland/files/machine-files'
import type { HostPort, SandboxConfig } from '../../runtime/cri'
import type { PodContext } from '../pod-context'
import { containersOf } from '../pod-view'
import { podMemoryLimit } from '../resize'
import { podResolvConf } from './resolv-conf'

const hostnameMax = 63
/** The longest hostname that Linux accepts. */
const fqdnMax = 64

/** Truncates a hostname to 63 characters, and trims a `-` or `.` that the cut leaves at the end. */
function truncateHostname(name: string): string {
  return name.length > hostnameMax ? name.slice(0, hostnameMax).replace(/[-.]+$/, '') : name
}

/**
 * Returns the DNS domain that follows the hostname of a pod with a `subdomain`. Undefined for other
 * pods.
 */
export const domainOf = ({ metadata, spec }: Pod): string | undefined =>
  spec.subdomain && `${spec.subdomain}.${metadata.namespace}.svc.cluster.local`

/** Returns the hostname that the pod's containers see. */
function podHostname(pod: Pod, nodeName: string): string {
  const { hostname, hostnameOverride, hostNetwork, setHostnameAsFQDN } = pod.spec
  if (hostNetwork) return nodeName
  const short = truncateHostname(hostnameOverride ?? hostname ?? pod.metadata.name)
  const domain = setHostnameAsFQDN && domainOf(pod)
  return domain ? `${short}.${domain}` : short
}

/** Returns the error message for a pod whose FQDN is too long to be its hostname, or undefined. */
export function validateHostname(pod: Pod): string | undefined {
  const name = pod.spec.setHostnameAsFQDN ? podHostname(pod, '') : ''
  if (name.length <= fqdnMax) return undefined
  const sizes = `${fqdnMax} characters is the max, ${name.length} characters requested`
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (${sizes})`
}

/** Returns the CRI config of a pod's sandbox. The kubelet's `generatePodSandboxConfig`. */
export function sandboxConfig(
  pod: Pod,
  attempt: number,
  { env, options: { nodeName, clusterDns } }: PodContext,
  handler: string,
): SandboxConfig {
  const { uid = '', name, namespace = '', labels } = pod.metadata
  const { hostNetwork = false, shareProcessNamespace } = pod.spec
  const memoryLimit = podMemoryLimit(pod)
  // Every pod retains this config, so it is one object literal with all fields, which JavaScript
  // engines allocate in one step.
  return {
    uid,
    name,
    namespace,
    labels,
    attempt,
    hostname: podHostname(pod, nodeName),
    hostNetwork,
    handler,
    memoryLimitBytes: Number.isFinite(memoryLimit) ? memoryLimit : undefined,
    resolvConf: podResolvConf(pod, () => readInstalledFile(env, '/etc/resolv.conf'), clusterDns),
    sharesProcesses: shareProcessNamespace,
    hostPorts: hostNetwork ? noPorts : hostPortsOf(pod),
  }
}

const noPorts: readonly HostPort[] = []

function hostPortsOf(pod: Pod): readonly HostPort[] {
  let hostPorts: HostPort[] | undefined
  for (const container of containersOf(pod)) {
    for (const { hostPort, containerPort, hostIP, protocol } of container.ports ?? []) {
      if (!hostPort) continue
      const hasHostIp = hostIP && hostIP !== '0.0.0.0'
      hostPorts ??= []
      hostPorts.push({
        hostPort,
        containerPort,
        ...(hasHostIp ? { hostIp: hostIP } : {}),
        ...(protocol === 'UDP' ? { protocol: 'udp' } : {}),
        ...(protocol === 'SCTP' ? { protocol: 'sctp' } : {}),
      })
    }
  }
  return hostPorts ?? noPorts
}
