import type { Namespace, Pod } from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import {
  type CompiledPolicy,
  type ConnectionEnd,
  type Direction,
  evaluatePolicies,
  type PodIdentity,
  type PolicyVerdict,
} from '../../api/networking/network-policies'

/** The informer caches that provide the labels and named ports for evaluating policies. */
export interface PolicySources {
  /** The pods on this node, by `namespace/name`. */
  readonly pods: { get(key: string): Pod | undefined }
  readonly namespaces: { get(name: string): Namespace | undefined }
}

const none: readonly CompiledPolicy[] = []

/** The NetworkPolicies that a node's Linux kernel enforces. */
export class PolicyTable {
  /** False if the node's CNI plugin doesn't implement NetworkPolicies, like flannel. */
  isSupported = true
  readonly #byNamespace = new Map<string, readonly CompiledPolicy[]>()
  #sources: PolicySources | undefined

  /**
   * Whether any policy is being enforced. If false, all traffic is allowed and evaluation can be
   * skipped.
   */
  get isActive(): boolean {
    return this.isSupported && this.#sources !== undefined && this.#byNamespace.size > 0
  }

  /** Starts enforcing policies with these caches, or stops enforcing if `objects` is undefined. */
  setSources(objects: PolicySources | undefined): void {
    this.#sources = objects
  }

  set(policy: CompiledPolicy): void {
    const others = this.#without(policy.key, policy.namespace)
    this.#byNamespace.set(policy.namespace, [...others, policy])
  }

  delete(key: string): void {
    const namespace = key.slice(0, key.indexOf('/'))
    const others = this.#without(key, namespace)
    if (others.length > 0) this.#byNamespace.set(namespace, others)
    else this.#byNamespace.delete(namespace)
  }

  keys(): string[] {
    return [...this.#byNamespace.values()].flatMap((policies) => policies.map(({ key }) => key))
  }

  /**
   * Returns the identity of a pod on this node, with its current labels if the pod is in the cache.
   */
  identity(pod: Omit<PodIdentity, 'labels'> & { readonly labels?: Labels }): PodIdentity {
    const { namespace, name, labels = {} } = pod
    const cached = this.#sources?.pods.get(`${namespace}/${name}`)
    return { namespace, name, labels: cached?.metadata.labels ?? labels }
  }

  /**
   * Evaluates a connection against the policies that select `subject`. `destination.target` is the
   * destination pod on this node, or undefined if the destination is not a pod.
   */
  evaluate(
    direction: Direction,
    subject: PodIdentity,
    peer: ConnectionEnd,
    destination: {
      readonly port: number
      readonly protocol: string
      readonly target?: PodIdentity
    },
  ): PolicyVerdict | undefined {
    const policies = this.#byNamespace.get(subject.namespace) ?? none
    if (policies.length === 0) return undefined
    const { port, protocol, target } = destination
    const resolveNamedPort = (name: string, portOrProtocol: string) =>
      target && this.#resolveNamedPort(target, name, portOrProtocol)
    return evaluatePolicies(
      policies,
      direction,
      { subject, peer, destination: { port, protocol, resolveNamedPort } },
      (name) => this.#sources?.namespaces.get(name)?.metadata.labels,
    )
  }

  #resolveNamedPort(
    { namespace, name }: PodIdentity,
    portOrProtocol: string,
    protocol: string,
  ): number | undefined {
    const pod = this.#sources?.pods.get(`${namespace}/${name}`)
    const ports = [...(pod?.spec.initContainers ?? []), ...(pod?.spec.containers ?? [])]
      .flatMap((container) => container.ports ?? [])
      .filter((port) => port.name === portOrProtocol && (port.protocol ?? 'TCP') === protocol)
    return ports[0]?.containerPort
  }

  #without(key: string, namespace: string): readonly CompiledPolicy[] {
    return (this.#byNamespace.get(namespace) ?? none).filter((policy) => policy.key !== key)
  }
}
