// Resolves a host among the Services, as the cluster's DNS would for a pod.
import type { Service } from '../../api/generated/core-v1'
import {
  resolveServiceHost,
  type ServiceHost,
  serviceSuffix,
} from '../../api/networking/service-host'
import { editDistance } from '../../std/closest-word'
import { groupBy } from '../../std/group-by'
import { parseIpv4 } from '../../std/ipv4'
import { memoize } from '../../std/memoize'
import { isSystemNamespace } from '../spec/system-namespaces'
import type { Services } from './call'

/** The Service that a host stands for, whether or not it exists. */
export interface ServiceName extends Omit<ServiceHost, 'hostname'> {
  /** Undefined if there is no such Service. */
  readonly service: Service | undefined
}

/** Matches the last label of a name outside the cluster. */
const topLevelDomain =
  /^(\d+|[a-z]{2,3}|cloud|corp|example|home|info|internal|intranet|local|localhost|online|site|test)$/
/** Names of at least this length may have two typos. Shorter ones may have one. */
const longNameLength = 10
const nearMatchLengthMin = 4
/** The API's address in the usual range of Services, which is a /16 in kind and a /12 in kubeadm. */
const usualApiAddress = '10.96.0.1'
const narrowRange = /^10\.96\./
const wideRange = /^10\.(9[6-9]|10\d|11[01])\./

export const namespaceOf = ({ metadata }: Service): string => metadata.namespace ?? 'default'

/** The index of each list of Services, for as long as the list is in use. */
const indexCache = new WeakMap<Services, ServiceIndex>()

export class ServiceIndex {
  readonly #byAddress: ReadonlyMap<string, readonly Service[]>
  readonly #byName: ReadonlyMap<string, readonly Service[]>
  readonly #byNamespace: ReadonlyMap<string, readonly Service[]>

  static of(services: Services): ServiceIndex {
    const index = indexCache.get(services) ?? new ServiceIndex(services)
    indexCache.set(services, index)
    return index
  }

  private constructor(services: Services) {
    this.#byAddress = groupBy(services, ({ spec }) => spec?.clusterIP ?? '')
    this.#byName = groupBy(services, ({ metadata }) => metadata.name ?? '')
    this.#byNamespace = groupBy(services, namespaceOf)
  }

  inNamespace(namespace: string): readonly Service[] {
    return this.#byNamespace.get(namespace) ?? []
  }

  /** Undefined for a host outside the cluster. */
  resolve(host: string, from: string): ServiceName | undefined {
    if (parseIpv4(host) !== undefined) return this.#resolveAddress(host, from)
    const names = resolveServiceHost(host, from)
    const likeliest = names[0] && this.#lookUp(names[0])
    if (!likeliest || likeliest.service || !host.includes('.')) return likeliest
    // An unlikely pod's name doesn't count, because `data.db` may be a file.
    const direct = names.find(({ hostname }) => hostname === undefined)
    const named = direct ? this.#lookUp(direct) : likeliest
    const isInside =
      serviceSuffix.test(host) ||
      this.#byNamespace.has(named.namespace) ||
      (direct && !topLevelDomain.test(named.namespace))
    return isInside ? named : undefined
  }

  /** An address of the Services' range that no Service has stands for a missing one of that name. */
  #resolveAddress(address: string, from: string): ServiceName | undefined {
    const [service] = this.#byAddress.get(address) ?? []
    if (service) {
      const namespace = namespaceOf(service)
      const { name } = service.metadata
      return isSystemNamespace(namespace) ? undefined : { namespace, name, service }
    }
    const isWide = [...this.#byAddress.keys()].some(
      (one) => wideRange.test(one) && !narrowRange.test(one),
    )
    const isInRange =
      this.#byAddress.has(usualApiAddress) && (isWide ? wideRange : narrowRange).test(address)
    return isInRange ? { namespace: from, name: address, service: undefined } : undefined
  }

  #lookUp({ namespace, name }: ServiceHost): ServiceName {
    const service = this.#byName.get(name)?.find((each) => namespaceOf(each) === namespace)
    return { namespace, name, service }
  }

  /** Returns the Service that a missing one was probably meant to be. Undefined if there is none. */
  nearMatch({ namespace, name }: ServiceName): Service | undefined {
    const elsewhere = this.#byName.get(name)?.find((each) => !isSystemNamespace(namespaceOf(each)))
    return elsewhere ?? this.#similarCache(`${namespace}/${name}`)[0]
  }

  /** The similar Services by `namespace/name`, because many callers may have the same typo. */
  readonly #similarCache = memoize((key: string): readonly Service[] => {
    const [namespace = '', name = ''] = key.split('/')
    return this.inNamespace(namespace).filter(({ metadata }) => isNear(name, metadata.name ?? ''))
  })
}

const stemOf = (name: string): string => name.replace(/-?(service|svc|srv)$/, '')
/** Removes what tells siblings apart, as in `redis-1` and `redis-2`, or `app-a` and `app-b`. */
const withoutNumber = (name: string): string => name.replace(/\d+|-[a-z]$/g, '#')

/** Whether two names differ by a typo, or by a suffix such as `-service`. */
function isNear(name: string, other: string): boolean {
  const [a, b] = [stemOf(name), stemOf(other)]
  if (a === b) return true
  const length = Math.min(a.length, b.length)
  const typosMax = length >= longNameLength ? 2 : 1
  if (length < nearMatchLengthMin || Math.abs(a.length - b.length) > typosMax) return false
  return withoutNumber(a) !== withoutNumber(b) && editDistance(a, b) <= typosMax
}
