import type { PodSpec } from '../generated/core-v1'

/**
 * The host ports that a pod holds while it runs, as `protocol/ip/port`. Counts containers and
 * sidecars, but not other init containers.
 */
export function hostPortsOf({ initContainers, containers }: PodSpec): string[] {
  const ports: string[] = []
  const addPorts = (container: (typeof containers)[number]) => {
    if (!container.ports) return
    for (const { hostPort, protocol = 'TCP', hostIP } of container.ports) {
      if (hostPort) ports.push(`${protocol}/${hostIP || anyAddress}/${hostPort}`)
    }
  }
  for (const container of initContainers ?? []) {
    if (container.restartPolicy === 'Always') addPorts(container)
  }
  for (const container of containers) addPorts(container)
  return ports
}

const anyAddress = '0.0.0.0'

/**
 * Whether two host ports conflict, as in the scheduler's `HostPortInfo.CheckConflict`. One port can
 * be bound on several addresses, but `0.0.0.0` conflicts with all of them.
 */
export function hostPortsConflict(requested: string, used: string): boolean {
  const [protocol, ip, port] = requested.split('/')
  const [usedProtocol, usedIp, usedPort] = used.split('/')
  if (protocol !== usedProtocol || port !== usedPort) return false
  return ip === usedIp || ip === anyAddress || usedIp === anyAddress
}
