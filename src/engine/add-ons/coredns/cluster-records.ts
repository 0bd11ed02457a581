import type { Namespace, Pod, Service } from '../../api/generated/core-v1'
import type { Endpoint, EndpointSlice } from '../../api/generated/discovery-v1'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { type KubeObject, keyOf } from '../../api/object'
import { ENDPOINTSLICES, NAMESPACES, PODS, SERVICES } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { type ErrorLogger, InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import type { ProcessEnv } from '../../sim/process'
import type { Future } from '../../sim/task'
import { seconds } from '../../sim/time'

const byService = 'service'
const byAddress = 'address'
const bySecondAddress = 'second address'

/** An endpoint, with the `namespace/name` of the Service that it belongs to. */
export interface NamedEndpoint {
  readonly service: string
  readonly endpoint: Endpoint
}

/**
 * The informer caches from which the `kubernetes` plugin answers: Services, EndpointSlices,
 * namespaces and optionally pods. CoreDNS's `dnsControl`.
 */
export class ClusterRecords {
  readonly #env: ProcessEnv
  readonly #informers: InformerSet
  readonly #services: Reflector<Service>
  readonly #slices: Reflector<EndpointSlice>
  readonly #namespaces: Reflector<Namespace>
  #synced: Future<void> | undefined
  #pods: Reflector<Pod> | undefined
  /**
   * The zone's SOA serial: the Unix time, in seconds, of the last change to a Service or
   * EndpointSlice.
   */
  serial = 0

  constructor(env: ProcessEnv, client: ApiClient, logError?: ErrorLogger) {
    this.#env = env
    this.#informers = new InformerSet(env, client, logError)
    this.#services = this.#informers.for<Service>(SERVICES).store
    this.#slices = this.#informers.for<EndpointSlice>(ENDPOINTSLICES).store
    this.#namespaces = this.#informers.for<Namespace>(NAMESPACES).store
    this.#services.addIndex(byAddress, ({ spec }) => spec.clusterIP ?? '')
    this.#services.addIndex(bySecondAddress, ({ spec }) => spec.clusterIPs?.[1] ?? '')
    this.#slices.addIndex(byService, owningServiceKey)
    const updateSerial = () => {
      this.serial = Math.floor(env.clock.wall() / seconds(1))
    }
    this.#services.addHandler({
      onAdd: updateSerial,
      onUpdate: updateSerial,
      onDelete: updateSerial,
    })
    this.#slices.addHandler({ onAdd: updateSerial, onUpdate: updateSerial, onDelete: updateSerial })
  }

  /** Starts the informers on the first call. The result resolves when their caches have synced. */
  start(): Future<void> {
    if (!this.#synced) {
      this.#informers.start()
      this.#synced = this.#env.spawn(this.#informers.waitForCacheSync())
    }
    return this.#synced
  }

  get hasSynced(): boolean {
    return this.#synced?.done ?? false
  }

  /** Adds the pod informer, which only the `pods verified` option needs. */
  watchPods(): void {
    const informer = this.#informers.for<Pod>(PODS)
    this.#pods = informer.store
    this.#pods.addIndex(byAddress, ({ status }) => status.podIP ?? '')
    this.#pods.addIndex(bySecondAddress, ({ status }) => status.podIPs?.[1]?.ip ?? '')
    if (this.#synced) informer.start()
  }

  namespace(name: string): Namespace | undefined {
    return this.#namespaces.get(name)
  }

  /** Looks up a Service by `namespace/name`. */
  service(key: string): Service | undefined {
    return this.#services.get(key)
  }

  slices(service: string): readonly EndpointSlice[] {
    return this.#slices.byIndex(byService, service)
  }

  /**
   * Returns the `namespace/name` of the Service with this cluster IP, or undefined if there is
   * none.
   */
  serviceAt(address: string): string | undefined {
    const [service] = findByAddress(this.#services, address)
    return service && keyOf(service)
  }

  endpointsAt(address: string): readonly NamedEndpoint[] {
    const found: NamedEndpoint[] = []
    for (const slice of this.#slices.values()) {
      for (const endpoint of slice.endpoints ?? []) {
        if (endpoint.addresses[0] !== address || !isServed(endpoint)) continue
        found.push({ service: owningServiceKey(slice), endpoint })
      }
    }
    return found
  }

  hasPod(namespace: string, address: string): boolean {
    const pods = this.#pods ? findByAddress(this.#pods, address) : []
    return pods.some(({ metadata }) => metadata.namespace === namespace)
  }
}

/** Finds the objects that have this address as their primary or secondary (dual-stack) IP. */
const findByAddress = <T extends KubeObject>(
  store: Reflector<T>,
  address: string,
): readonly T[] => {
  const found = store.byIndex(byAddress, address)
  return found.length > 0 ? found : store.byIndex(bySecondAddress, address)
}

/** Whether an endpoint gets DNS records. An unset `ready` condition counts as ready. */
export const isServed = ({ conditions }: Endpoint): boolean => conditions?.ready !== false
