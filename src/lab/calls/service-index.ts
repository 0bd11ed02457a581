// Resolves a host among the Services, as the cluster's DNS would for a pod.
import type { Service } from '../../api/generated/core-v1'
import { editDistance } from '../../std/closest-word'
import { groupBy } from '../../std/group-by'
import { memoize } from '../../std/memoize'
import { isSystemNamespace } from '../spec/system-namespaces'
import type { Services } from './call'

/** The Service that a host stands for, whether or not it exists. */
export interface ServiceName {
  readonly namespace: string
  readonly name: string
  /** Undefined if there is no such Service. */
  readonly service: Service | undefined
}

const serviceSuffix = /\.svc(\.cluster\.local\.?)?$/
/** Matches the last label of a name outside the cluster. */
const topLevelDomain =
  /^(\d+|[a-z]{2,3}|cloud|corp|example|home|info|internal|intranet|local|localhost|online|site|test)$/
/** Names of at least this length may have two typos. Shorter ones may have one. */
const longNameLength = 10
const nearMatchLengthMin = 4

export const namespaceOf = ({ metadata }: Service): string => metadata.namespace ?? 'default'

/** The index of each list of Services, for as long as the list is in use. */
const indexCache = new WeakMap<Services, ServiceIndex>()

export class ServiceIndex {
  readonly #byName: ReadonlyMap<string, readonly Service[]>
  readonly #byNamespace: ReadonlyMap<string, readonly Service[]>

  static of(services: Services): ServiceIndex {
    const index = indexCache.get(services) ?? new ServiceIndex(services)
    indexCache.set(services, index)
    return index
  }

  private constructor(services: Services) {
    this.#byName = groupBy(services, ({ metadata }) => metadata.name ?? '')
    this.#byNamespace = groupBy(services, namespaceOf)
  }

  inNamespace(namespace: string): readonly Service[] {
    return this.#byNamespace.get(namespace) ?? []
  }

  /**
   * Resolves `db`, `db.shop`, `db-0.db`, `db-0.db.shop`, and the same with `.svc.cluster.local`.
   * Undefined for a host outside the cluster.
   */
  resolve(host: string, from: string): ServiceName | undefined {
    const isQualified = serviceSuffix.test(host)
    const labels = host.replace(serviceSuffix, '').split('.')
    const [last = '', beforeLast = ''] = labels.toReversed()
    if (labels.length === 1) return this.#lookUp(from, last)
    if (labels.length > 3) return undefined
    // The search list tries the pod's own namespace first.
    const ofPod = !isQualified && labels.length === 2 ? this.#lookUp(from, last) : undefined
    if (ofPod?.service && /-\d+$/.test(beforeLast)) return ofPod
    const isInside =
      isQualified ||
      this.#byNamespace.has(last) ||
      (labels.length === 2 && !topLevelDomain.test(last))
    return isInside ? this.#lookUp(last, beforeLast) : undefined
  }

  #lookUp(namespace: string, name: string): ServiceName {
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
