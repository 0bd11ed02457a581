import type { Secret, Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { owningServiceKey } from '../../api/machinery/endpoint-slice'
import { type KubeObject, keyOf } from '../../api/object'
import { type Certificate, parseCertificate } from '../../api/pki/certificate'
import { ENDPOINTSLICES, SECRETS, SERVICES } from '../../api/resources'
import type { InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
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
  #used = new Set<string>()

  /** With a `namespace`, objects in other namespaces aren't found. */
  constructor(informers: InformerSet, onChange: () => void, namespace = '') {
    const scope = namespace ? { namespace } : {}
    this.#services = informers.for<Service>(SERVICES, scope).store
    this.#slices = informers.for<EndpointSlice>(ENDPOINTSLICES, scope).store
    this.#secrets = informers.for<Secret>(SECRETS, scope).store
    this.#slices.addIndex(byService, owningServiceKey)
    const notifyIfUsed = (name: string) => {
      if (this.#used.has(name)) onChange()
    }
    const watch = <T extends KubeObject>(store: Reflector<T>, nameOf: (object: T) => string) => {
      const changed = (object: T) => notifyIfUsed(nameOf(object))
      store.addHandler({ onAdd: changed, onUpdate: changed, onDelete: changed })
    }
    watch(this.#services, (service) => `service ${keyOf(service)}`)
    watch(this.#slices, (slice) => `service ${owningServiceKey(slice)}`)
    watch(this.#secrets, (secret) => `secret ${keyOf(secret)}`)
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
