import type { ProviderState } from '#engine/lab/state'
import type { InvariantReporter } from './reporter'
import { nameOf, type StoredObjects } from './stored-objects'

const sameMembers = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && [...a].sort().join() === [...b].sort().join()

/**
 * Checks CP1 to CP4 at quiescence, and returns the differences between the cloud provider's
 * resources and the cluster's objects, such as a leaked load balancer or instance.
 */
export function cloudFindings(
  objects: StoredObjects,
  { instances, balancers }: ProviderState,
): readonly string[] {
  const nodes = objects.nodes.map(nameOf)
  const findings: string[] = []
  const desired = objects.services
    .filter(({ spec }) => spec.type === 'LoadBalancer')
    .map((service) => {
      const { ip, hostname } = service.status?.loadBalancer?.ingress?.[0] ?? {}
      return `${nameOf(service)} ${ip ?? hostname}`
    })
  const actual = balancers.map(({ service, ip }) => `${service} ${ip}`)
  if (!sameMembers(desired, actual)) {
    findings.push(`CP1: load balancers are [${actual}], but Services request [${desired}]`)
  }
  const instanceNames = instances.map(({ machine }) => machine)
  if (!sameMembers(nodes, instanceNames))
    findings.push(`CP2: instances are [${instanceNames}], Nodes are [${nodes}]`)
  // kubeadm labels the masters to exclude them from load balancers.
  const excludeLabel = 'node.kubernetes.io/exclude-from-external-load-balancers'
  const eligible = objects.nodes.filter(
    ({ metadata }) => metadata.labels?.[excludeLabel] === undefined,
  )
  const expected = eligible.map(nameOf)
  for (const { service, targets } of balancers) {
    const names = targets.map(({ machine }) => machine)
    if (!sameMembers(names, expected))
      findings.push(`CP3: ${service} targets [${names}], not [${expected}]`)
  }
  for (const node of objects.nodes) {
    const leftover = node.spec.taints?.find(({ key }) =>
      /cloudprovider|ClusterAutoscaler/.test(key),
    )
    if (leftover) findings.push(`CP4: node ${nameOf(node)} still has the taint ${leftover.key}`)
  }
  return findings
}

/** Compares successive states of the cloud provider, and counts the rare events between them. */
export class CloudEventCounter {
  readonly #reporter: InvariantReporter
  #previous: ProviderState | undefined

  constructor(reporter: InvariantReporter) {
    this.#reporter = reporter
  }

  observe(current: ProviderState): void {
    const previous = this.#previous ?? current
    this.#previous = current
    const [previousCount, currentCount] = [previous, current].map(
      ({ balancers }) => balancers.length,
    ) as [number, number]
    if (currentCount > previousCount) this.#reporter.sometimes('a load balancer was created')
    if (currentCount < previousCount) this.#reporter.sometimes('a load balancer was deleted')
    const groupInstances = ({ instances }: ProviderState) =>
      instances.filter(({ group }) => group !== undefined).length
    if (groupInstances(current) > groupInstances(previous))
      this.#reporter.sometimes('a node group scaled up')
    if (groupInstances(current) < groupInstances(previous))
      this.#reporter.sometimes('a node group scaled down')
    if (current.api !== 'ok') this.#reporter.sometimes('the cloud API was failing or throttled')
  }
}
