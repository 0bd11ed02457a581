import type { Namespace, Pod } from '../../api/generated/core-v1'
import type { Labels } from '../../api/machinery/selectors'
import {
  type Direction,
  judge,
  type Party,
  type PodIdentity,
  type Policy,
  type PolicyVerdict,
} from './policies'

/** The informer caches that provide the labels and named ports for evaluating policies. */
export interface KnownObjects {
  /** The pods on this node, by `namespace/name`. */
  readonly pods: { get(key: string): Pod | undefined }
  readonly namespaces: { get(name: string): Namespace | undefined }
}

const none: readonly Policy[] = []

/** The NetworkPolicies that a node's Linux kernel enforces. */
export class PolicyTable {
  readonly #byNamespace = new Map<string, readonly Policy[]>()
  #known: KnownObjects | undefined

  /**
   * Whether any policy is being enforced. If false, all traffic is allowed and evaluation can be
   * skipped.
   */
  get isActive(): boolean {
    return this.#known !== undefined && this.#byNamespace.size > 0
  }

  /** Starts enforcing policies with these caches, or stops enforcing if `objects` is undefined. */
  know(objects: KnownObjects | undefined): void {
    this.#known = objects
  }

  set(policy: Policy): void {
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
    const known = this.#known?.pods.get(`${namespace}/${name}`)
    return { namespace, name, labels: known?.metadata.labels ?? labels }
  }

  /**
   * Evaluates a connection against the policies that select `subject`. `destination.target` is the
   * destination pod on this node, or undefined if the destination is not a pod.
   */
  judge(
    direction: Direction,
    subject: PodIdentity,
    peer: Party,
    door: { readonly port: number; readonly protocol: string; readonly target?: PodIdentity },
  ): PolicyVerdict | undefined {
    const policies = this.#byNamespace.get(subject.namespace) ?? none
    if (policies.length === 0) return undefined
    const { port, protocol, target } = door
    const named = (name: string, wanted: string) => target && this.#port(target, name, wanted)
    return judge(
      policies,
      direction,
      { subject, peer, door: { port, protocol, named } },
      (name) => this.#known?.namespaces.get(name)?.metadata.labels,
    )
  }

  #port({ namespace, name }: PodIdentity, wanted: string, protocol: string): number | undefined {
    const pod = this.#known?.pods.get(`${namespace}/${name}`)
    const ports = [...(pod?.spec.initContainers ?? []), ...(pod?.spec.containers ?? [])]
      .flatMap((container) => container.ports ?? [])
      .filter((port) => port.name === wanted && (port.protocol ?? 'TCP') === protocol)
    return ports[0]?.containerPort
  }

  #without(key: string, namespace: string): readonly Policy[] {
    return (this.#byNamespace.get(namespace) ?? none).filter((policy) => policy.key !== key)
  }
}
