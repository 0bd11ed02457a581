import type { Pod } from '../../../api/generated/core-v1'
import { hostAliasesHeader } from '../../runtime/cri'

const podHeader = `# Kubernetes-managed hosts file.
127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
`
const hostNetworkHeader = '# Kubernetes-managed hosts file (host network).\n'

/**
 * Returns the `/etc/hosts` of a pod's containers, like the kubelet's `makeHostsMount`.
 * `readNodeHosts` returns the node's own file, for hostNetwork pods.
 */
export function hostsFile(
  pod: Pod,
  { ips, hostname, domain }: { ips: readonly string[]; hostname: string; domain?: string },
  readNodeHosts: () => string,
): string {
  const { hostAliases = [], hostNetwork } = pod.spec
  const isFqdn = domain !== undefined && hostname.endsWith(`.${domain}`)
  const short = isFqdn ? hostname.slice(0, -domain.length - 1) : hostname
  const names = domain ? `${short}.${domain}\t${short}` : hostname
  // Every pod retains its `/etc/hosts` content. Appending to a constant string lets all pods share
  // the header in memory.
  let text = hostNetwork ? hostNetworkHeader + readNodeHosts() : podHeader
  if (!hostNetwork) for (const ip of ips) text += `${ip}\t${names}\n`
  if (hostAliases.length > 0) text += `\n${hostAliasesHeader}\n`
  for (const alias of hostAliases) text += `${[alias.ip, ...(alias.hostnames ?? [])].join('\t')}\n`
  return text
}
