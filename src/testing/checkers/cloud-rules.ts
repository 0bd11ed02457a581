import type { ProviderState } from '../../lab/state'
import type { Ledger } from './ledger'
import { nameOf, type QuietObjects } from './quiet-objects'

const same = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && [...a].sort().join() === [...b].sort().join()

/**
 * What the provider has and the cluster does not, or the other way round, once nothing is under way:
 * nobody pays for what nobody owns.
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
    findings.push(`CP1: balancers are [${present}], Services want [${wanted}]`)
  }
  const rented = instances.map(({ machine }) => machine)
  if (!same(nodes, rented)) findings.push(`CP2: instances are [${rented}], Nodes are [${nodes}]`)
  // kubeadm keeps masters out.
  const excluded = 'node.kubernetes.io/exclude-from-external-load-balancers'
  const open = objects.nodes.filter(({ metadata }) => metadata.labels?.[excluded] === undefined)
  const due = open.map(nameOf)
  for (const { service, targets } of balancers) {
    const names = targets.map(({ machine }) => machine)
    if (!same(names, due)) findings.push(`CP3: ${service} is balanced to [${names}], not [${due}]`)
  }
  for (const node of objects.nodes) {
    const left = node.spec.taints?.find(({ key }) => /cloudprovider|ClusterAutoscaler/.test(key))
    if (left) findings.push(`CP4: node ${nameOf(node)} still has the taint ${left.key}`)
  }
  return findings
}

/** What has happened at the provider since the last look. */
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
    if (has > had) this.#ledger.sometimes('a load balancer was made')
    if (has < had) this.#ledger.sometimes('a load balancer was given back')
    const members = ({ instances }: ProviderState) =>
      instances.filter(({ group }) => group !== undefined).length
    if (members(now) > members(before)) this.#ledger.sometimes('an instance was bought for pods')
    if (members(now) < members(before)) this.#ledger.sometimes('an instance was given back')
    if (now.api !== 'ok') this.#ledger.sometimes('the API of the provider did not work')
  }
}
