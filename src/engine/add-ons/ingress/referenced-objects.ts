import type { ConfigMap, Secret, Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { type KubeObject, keyOf } from '../../api/object'
import { type Certificate, parseCertificate } from '../../api/pki/certificate'
import { CONFIGMAPS, ENDPOINTSLICES, SECRETS, SERVICES } from '../../api/resources'
import type { InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import { type Task, wait } from '../../sim/task'
import { decodeBase64 } from '../../std/base64'
import type { ServiceLookup } from './endpoints'

const byService = 'service'

/**
 * Looks up the Services, EndpointSlices and Secrets that routing rules refer to. It calls
 * `onChange` only for objects that were looked up since the last `resetTracking`.
 */
export class ReferencedObjects implements ServiceLookup {
  readonly #services: Reflector<Service>
  readonly #slices: Reflector<EndpointSlice>
  readonly #secrets: Reflector<Secret>
  readonly #informers: InformerSet
  readonly #onChange: () => void
  #configMaps: Reflector<ConfigMap> | undefined
  #used = new Set<string>()

  /** With a `namespace`, objects in other namespaces aren't found. */
  constructor(informers: InformerSet, onChange: () => void, namespace = '') {
    const scope = namespace ? { namespace } : {}
    this.#services = informers.for<Service>(SERVICES, scope).store
    this.#slices = informers.for<EndpointSlice>(ENDPOINTSLICES, scope).store
    this.#secrets = informers.for<Secret>(SECRETS, scope).store
    this.#slices.addIndex(byService, owningServiceKey)
    this.#informers = informers
    this.#onChange = onChange
    this.#watch(this.#services, (service) => `service ${keyOf(service)}`)
    this.#watch(this.#slices, (slice) => `service ${owningServiceKey(slice)}`)
    this.#watch(this.#secrets, (secret) => `secret ${keyOf(secret)}`)
  }

  #watch<T extends KubeObject>(store: Reflector<T>, nameOf: (object: T) => string): void {
    const changed = (object: T) => {
      if (this.#used.has(nameOf(object))) this.#onChange()
    }
    store.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed })
  }

  /** Starts to watch ConfigMaps, which few rules refer to, and waits for their first list. */
  *watchConfigMaps(): Task<void> {
    if (this.#configMaps) return
    const informer = this.#informers.for<ConfigMap>(CONFIGMAPS)
    this.#configMaps = informer.store
    this.#watch(informer.store, (configMap) => `configmap ${keyOf(configMap)}`)
    informer.start()
    yield* wait(informer.hasSynced)
  }

  configMap(key: string): ConfigMap['data'] {
    this.#used.add(`configmap ${key}`)
    return this.#configMaps?.get(key)?.data
  }

  /**
   * Clears the set of Services, EndpointSlices and Secrets whose changes trigger `onChange`. Called
   * at the start of each sync.
   */
  resetTracking(): void {
    this.#used = new Set()
  }

  service(key: string): Service | undefined {
    this.#used.add(`service ${key}`)
    return this.#services.get(key)
  }

  slices(key: string): readonly EndpointSlice[] {
    this.#used.add(`service ${key}`)
    return this.#slices.byIndex(byService, key)
  }

  /**
   * Returns the decoded data of a Secret, given as `namespace/name`. Undefined if the Secret is
   * missing or has no data.
   */
  secret(key: string): { readonly [name: string]: string } | undefined {
    this.#used.add(`secret ${key}`)
    const data = this.#secrets.get(key)?.data
    if (!data) return undefined
    return Object.fromEntries(
      Object.entries(data).map(([name, text]) => [name, decodeBase64(text)]),
    )
  }

  /**
   * Returns the certificate in a Secret's `tls.crt`. Undefined if it is missing or can't be parsed.
   */
  certificate(key: string): Certificate | undefined {
    const pem = this.secret(key)?.['tls.crt'] ?? ''
    return parseCertificate(pem)
  }
}
