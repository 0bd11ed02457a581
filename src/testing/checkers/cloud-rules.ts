import type { ProviderState } from '../../lab/state'
import type { Ledger } from './ledger'
import { nameOf, type QuietObjects } from './quiet-objects'

const same = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && [...a].sort().join() === [...b].sort().join()

/**
 * Checks CP1 to CP4 at quiescence, and returns the differences between the cloud provider's
 * resources and the cluster's objects, such as a leaked load balancer or instance.
 */
export function cloudDisagreements(
  objects: QuietObjects,
  { instances, balancers }: ProviderState,
): readonly string[] {
  const nodes = objects.nodes.map(nameOf)
  const findings: string[] = []
  const wanted = objects.services
    .filter(({ spec }) => spec.type === 'LoadBalancer')
    .map((service) => `${nameOf(service)} ${service.status?.loadBalancer?.ingress?.[0]?.ip}`)
  const present = balancers.map(({ service, ip }) => `${service} ${ip}`)
  if (!same(wanted, present)) {
    findings.push(`CP1: load balancers are [${present}], but Services request [${wanted}]`)
  }
  const rented = instances.map(({ machine }) => machine)
  if (!same(nodes, rented)) findings.push(`CP2: instances are [${rented}], Nodes are [${nodes}]`)
  // kubeadm labels the masters to exclude them from load balancers.
  const excluded = 'node.kubernetes.io/exclude-from-external-load-balancers'
  const open = objects.nodes.filter(({ metadata }) => metadata.labels?.[excluded] === undefined)
  const due = open.map(nameOf)
  for (const { service, targets } of balancers) {
    const names = targets.map(({ machine }) => machine)
    if (!same(names, due)) findings.push(`CP3: ${service} targets [${names}], not [${due}]`)
  }
  for (const node of objects.nodes) {
    const left = node.spec.taints?.find(({ key }) => /cloudprovider|ClusterAutoscaler/.test(key))
    if (left) findings.push(`CP4: node ${nameOf(node)} still has the taint ${left.key}`)
  }
  return findings
}

/** Compares successive states of the cloud provider, and counts the rare events between them. */
export class CloudNews {
  readonly #ledger: Ledger
  #before: ProviderState | undefined

  constructor(ledger: Ledger) {
    this.#ledger = ledger
  }

  look(now: ProviderState): void {
    const before = this.#before ?? now
    this.#before = now
    const [had, has] = [before, now].map(({ balancers }) => balancers.length) as [number, number]
    if (has > had) this.#ledger.sometimes('a load balancer was created')
    if (has < had) this.#ledger.sometimes('a load balancer was deleted')
    const members = ({ instances }: ProviderState) =>
      instances.filter(({ group }) => group !== undefined).length
    if (members(now) > members(before)) this.#ledger.sometimes('a node group scaled up')
    if (members(now) < members(before)) this.#ledger.sometimes('a node group scaled down')
    if (now.api !== 'ok') this.#ledger.sometimes('the cloud API was failing or throttled')
  }
}
