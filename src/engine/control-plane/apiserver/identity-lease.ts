import { sha256 } from '@noble/hashes/sha2.js'
import type { Lease } from '../../api/generated/coordination-v1'
import { addFields } from '../../api/kinds/copy-on-write'
import { formatMicroTime, formatTime, parseTime } from '../../api/machinery/time'
import type { KubeObject } from '../../api/object'
import { type Task, wait } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import { encodeBase32 } from '../../std/base32'
import { fromByteArray } from '../../std/bytes'
import type { Backend } from './handlers/backend'
import { storagePrefix } from './storage/keys'
import type { ObjectAddress } from './storage/object-store'
import { uuid } from './uuid'

const leaseDurationSeconds = 3600
const renewInterval: Micros = seconds(10)
const collectInterval: Micros = minutes(60)

const component = 'kube-apiserver'
const identityLabel = 'apiserver.kubernetes.io/identity'

/**
 * Maintains this API server's identity Lease in `kube-system` (the APIServerIdentity feature). A
 * starting server replaces the Lease that its predecessor on the same machine left. Every server
 * deletes Leases that have not been renewed for an hour, like upstream's `apiserverleasegc`
 * controller.
 */
export class IdentityLease {
  readonly #backend: Backend
  readonly #leaseAddress: ObjectAddress
  readonly #holder: string
  #stopped = false

  readonly #advertiseAddress: string

  /** `address` is the `host:port` at which other API servers reach this server. */
  constructor(backend: Backend, address: string) {
    const { env } = backend
    const name = serverIdentity(env.self.machine)
    this.#backend = backend
    this.#leaseAddress = leaseAddress(name)
    this.#advertiseAddress = address
    this.#holder = `${name}_${uuid(env)}`
  }

  *run(): Task<void> {
    const { env } = this.#backend
    yield* removeLease(this.#backend, this.#leaseAddress, () => true)
    yield* this.#renew()
    env.spawn(this.#collectExpired())
    for (;;) {
      yield* wait(env.clock.sleep(renewInterval, 'apiserver.identity'))
      if (this.#stopped) return
      yield* this.#renew()
    }
  }

  /** Stops renewing and deletes the Lease. Called on graceful shutdown. */
  *stop(): Task<void> {
    this.#stopped = true
    yield* removeLease(this.#backend, this.#leaseAddress, () => true)
  }

  /**
   * Creates or renews the Lease. First deletes a Lease with another holder, which a delayed write
   * of the previous server process may have left.
   */
  *#renew(): Task<void> {
    for (let hasOtherHolder = true; hasOtherHolder;) {
      const written = yield* this.#backend.store.write(this.#leaseAddress, (current) => {
        const lease = current as Lease | undefined
        hasOtherHolder = lease !== undefined && lease.spec?.holderIdentity !== this.#holder
        if (hasOtherHolder) return { type: 'delete' }
        return { type: 'put', object: lease ? this.#withRenewTime(lease) : this.#newLease() }
      })
      if (!written.ok) return
    }
  }

  #newLease(): Lease {
    const { env } = this.#backend
    const { name, namespace } = this.#leaseAddress
    const labels = { [identityLabel]: component, 'kubernetes.io/hostname': env.self.machine }
    const creationTimestamp = formatTime(env.clock.wall())
    const annotations = { 'kubernetes.io/peer-advertise-address': this.#advertiseAddress }
    const system = { uid: uuid(env), creationTimestamp }
    const metadata = { name, namespace, ...system, labels, annotations }
    const spec = { holderIdentity: this.#holder, leaseDurationSeconds }
    const lease = { kind: 'Lease', apiVersion: 'coordination.k8s.io/v1', metadata, spec }
    return this.#withRenewTime(lease as Lease)
  }

  #withRenewTime(lease: Lease): Lease {
    const renewTime = formatMicroTime(this.#backend.env.clock.wall())
    return { ...lease, spec: addFields(lease.spec, { renewTime }) }
  }

  *#collectExpired(): Task<void> {
    const { env, cache } = this.#backend
    while (!this.#stopped) {
      const { prefix, namespace } = this.#leaseAddress
      const isStale = (lease: KubeObject) => isExpired(lease as Lease, env.clock.wall())
      for (const lease of cache.resource(prefix).objects.list(namespace)) {
        if (lease.metadata.labels?.[identityLabel] !== component || !isStale(lease)) continue
        yield* removeLease(this.#backend, leaseAddress(lease.metadata.name), isStale)
      }
      yield* wait(env.clock.sleep(collectInterval, 'apiserver.identity'))
    }
  }
}

function leaseAddress(name: string): ObjectAddress {
  const prefix = storagePrefix('coordination.k8s.io', 'leases')
  return { prefix, namespace: 'kube-system', name }
}

function* removeLease(
  backend: Backend,
  address: ObjectAddress,
  condition: (lease: KubeObject) => boolean,
): Task<void> {
  yield* backend.store.write(address, (lease) =>
    lease && condition(lease)
      ? { type: 'delete' }
      : { type: 'answer', object: lease ?? placeholderObject },
  )
}

const placeholderObject = { metadata: { name: '' } } as KubeObject

/** Whether a Lease has expired. A Lease without a renew time or a duration counts as expired. */
function isExpired({ spec }: Lease, now: Micros): boolean {
  const renewed = parseTime(spec?.renewTime ?? '')
  const { leaseDurationSeconds: duration } = spec ?? {}
  return renewed === undefined || duration === undefined || renewed + seconds(duration) < now
}

/**
 * Returns a server's Lease name as upstream computes it: `apiserver-` and 26 base32 characters of a
 * hash of the hostname.
 */
export function serverIdentity(hostname: string): string {
  const bytes = [hostname, component].flatMap((text) => [
    text.length >> 8,
    text.length & 0xff,
    ...Array.from(text, (char) => char.charCodeAt(0)),
  ])
  const hash = fromByteArray(sha256(Uint8Array.from(bytes)).subarray(0, 16))
  return `apiserver-${encodeBase32(hash).toLowerCase()}`
}
