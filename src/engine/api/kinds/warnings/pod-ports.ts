import type { Container, ContainerPort } from '../../generated/core-v1'
import type { Path } from '../../machinery/field'

/** A container and its field path. */
export interface ContainerWithPath {
  readonly container: Container
  readonly path: Path
}

interface PortWithPath {
  readonly port: ContainerPort
  readonly path: Path
}

/**
 * Warns about container ports that are duplicated or overlap within a pod, as in upstream's
 * `pkg/api/pod/warnings.go`.
 */
export function warnOfPorts(containers: readonly ContainerWithPath[], warnings: string[]): void {
  const ports = containers.flatMap(({ container, path }) =>
    (container.ports ?? []).map((port, i) => ({ port, path: path.child('ports').index(i) })),
  )
  if (ports.length === 0) return
  warnOfNumbers(ports, warnings)
  warnOfNames(ports, warnings)
}

function warnOfNumbers(ports: readonly PortWithPath[], warnings: string[]): void {
  const byNumber = new Map<string, PortWithPath[]>()
  for (const entry of ports) {
    const { port, path } = entry
    if (port.hostIP && !port.hostPort) {
      warnings.push(`${path}: hostIP set without hostPort: ${formatGoPort(port)}`)
    }
    const key = `${port.containerPort}/${port.protocol}`
    const others = byNumber.get(key) ?? []
    for (const other of others) {
      const conflict = conflictOf(port, other.port)
      if (conflict) warnings.push(`${path}: ${conflict} port definition with ${other.path}`)
    }
    byNumber.set(key, [...others, entry])
  }
}

/**
 * Describes the conflict between two declarations of the same port and protocol. Undefined if they
 * don't conflict.
 */
function conflictOf(a: ContainerPort, b: ContainerPort): string | undefined {
  const [port, otherPort] = [a.hostPort ?? 0, b.hostPort ?? 0]
  const [ip, otherIp] = [a.hostIP ?? '', b.hostIP ?? '']
  if (port === otherPort && ip === otherIp) return 'duplicate'
  if (port === 0 || otherPort === 0) return 'overlapping'
  const onlyOneHasHostIP = (ip === '') !== (otherIp === '')
  return port === otherPort && onlyOneHasHostIP ? 'dangerously ambiguous' : undefined
}

function warnOfNames(ports: readonly PortWithPath[], warnings: string[]): void {
  const byName = new Map<string, Path>()
  for (const { port, path } of ports) {
    if (!port.name) continue
    const first = byName.get(port.name)
    if (first) {
      const used = `services and probes that select ports by name will use ${first}`
      warnings.push(`${path}: duplicate port name "${port.name}" with ${first}, ${used}`)
    } else byName.set(port.name, path)
  }
}

/** Formats a container port as Go's `%+v` prints the struct. */
function formatGoPort({ name = '', hostPort = 0, containerPort, protocol, hostIP }: ContainerPort) {
  const numbers = `HostPort:${hostPort} ContainerPort:${containerPort}`
  return `{Name:${name} ${numbers} Protocol:${protocol} HostIP:${hostIP}}`
}
