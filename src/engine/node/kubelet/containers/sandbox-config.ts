import type { Pod } from '../../../api/generated/core-v1'
import { errorText } from '../../../userland/files/errno'
import { machineFilesIfUsed, readInstalledFile } from '../../../userland/files/machine-files'
import { root } from '../../../userland/files/user'
import type { CriResult, HostPort, SandboxConfig } from '../../runtime/cri'
import type { KubeletOptions } from '../options'
import type { PodContext } from '../pod-context'
import { containersOf } from '../pod-view'
import { podLimitsOf } from './pod-resources'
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
export const domainOf = ({ metadata, spec }: Pod, clusterDomain: string): string | undefined =>
  spec.subdomain && `${spec.subdomain}.${metadata.namespace}.svc.${clusterDomain}`

/** Returns the hostname that the pod's containers see. */
function podHostname(pod: Pod, { nodeName, configuration }: KubeletOptions): string {
  const { hostname, hostnameOverride, hostNetwork, setHostnameAsFQDN } = pod.spec
  if (hostNetwork) return nodeName
  const short = truncateHostname(hostnameOverride ?? hostname ?? pod.metadata.name)
  const domain = setHostnameAsFQDN && domainOf(pod, configuration.clusterDomain)
  return domain ? `${short}.${domain}` : short
}

/** Returns the error message for a pod whose FQDN is too long to be its hostname, or undefined. */
function validateHostname(pod: Pod, name: string): string | undefined {
  if (!pod.spec.setHostnameAsFQDN || name.length <= fqdnMax) return undefined
  const sizes = `${fqdnMax} characters is the max, ${name.length} characters requested`
  return `failed to construct FQDN from pod hostname and cluster domain, FQDN ${name} is too long (${sizes})`
}

/** Returns the pod's resolv.conf, and records the warnings about it. */
function resolvConfOf(pod: Pod, { env, options, recorder, node }: PodContext): CriResult<string> {
  const { configuration } = options
  const { resolvConf: path } = configuration
  const read = path === '' ? undefined : machineFilesIfUsed(env)?.for(root).read(path)
  if (read && !read.ok)
    return { ok: false, error: `open ${path}: ${errorText(read.error).toLowerCase()}` }
  const nodeFile = read?.value ?? (path && readInstalledFile(env, '/etc/resolv.conf'))
  const value = podResolvConf(pod, { configuration, nodeFile }, (reason, message) => {
    if (reason === 'DNSConfigForming') return recorder.event(pod, 'Warning', reason, message)
    const { name, namespace, uid } = pod.metadata
    recorder.event(node(), 'Warning', reason, message)
    recorder.event(pod, 'Warning', reason, `pod: "${name}_${namespace}(${uid})". ${message}`)
  })
  return { ok: true, value }
}

/** Returns a sandbox's CRI config, or an error message. The kubelet's `generatePodSandboxConfig`. */
export function sandboxConfig(
  pod: Pod,
  attempt: number,
  context: PodContext,
  handler: string,
): SandboxConfig | string {
  const resolvConf = resolvConfOf(pod, context)
  if (!resolvConf.ok) return resolvConf.error
  const hostname = podHostname(pod, context.options)
  const error = validateHostname(pod, hostname)
  if (error !== undefined) return error
  const { uid = '', name, namespace = '', labels } = pod.metadata
  const { hostNetwork = false, shareProcessNamespace } = pod.spec
  // Every pod retains this config, so it is one object literal with all fields, which JavaScript
  // engines allocate in one step.
  return {
    uid,
    name,
    namespace,
    labels,
    attempt,
    hostname,
    hostNetwork,
    handler,
    resolvConf: resolvConf.value,
    pidsLimit: context.options.configuration.podPidsLimit,
    limits: podLimitsOf(pod),
    sharesProcesses: shareProcessNamespace,
    hostPID: pod.spec.hostPID,
    hostUsers: pod.spec.hostUsers,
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
