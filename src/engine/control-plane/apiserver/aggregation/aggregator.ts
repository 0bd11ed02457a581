// kube-aggregator, which runs inside each API server. It is loaded lazily, with the first APIService
// that kube-apiserver didn't create itself.
import type { ApiService } from '../../../api/api-service'
import type { Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { ApiGroup, ApiResource } from '../../../api/machinery/discovery'
import { notFoundStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import { withPort } from '../../../api/networking/address-range'
import type { KubeObject } from '../../../api/object'
import type { ApiRequest, ApiResponse, Identity, WatchEvent } from '../../../client/request'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { observeResource } from '../cache/observe'
import type { Backend } from '../handlers/backend'
import { callService, type ServiceResponse } from '../outbound/call-service'
import { apiServicesPrefix, storagePrefix } from '../storage/keys'
import type { WriteDecision } from '../storage/object-store'
import {
  type Availability,
  checkDiscovery,
  checkEndpoints,
  local,
  withAvailability,
} from './availability'
import { parseResourceList, withRemoteVersions } from './discovery'
import { proxyRequest, userHeaders } from './proxy'
import { type RemoteApi, toRemoteApi } from './remote-api'

const servicesPrefix = storagePrefix('', 'services')
const slicesPrefix = storagePrefix('discovery.k8s.io', 'endpointslices')
const serviceNameLabel = 'kubernetes.io/service-name'
const apiServices = { group: 'apiregistration.k8s.io', name: 'apiservices' }

const workers = 5
const checkTimeout = seconds(5)
const checkAttempts = 5
const checkInterval = seconds(30)
const aggregatorUser: Identity = { user: 'system:kube-aggregator', groups: ['system:masters'] }

/** Proxies a request. `backend` is the one that received it, which may be the read-only loop's. */
export type RemoteHandler = (
  backend: Backend,
  call: { readonly request: ApiRequest; readonly user: Identity },
) => Task<ApiResponse>

export class Aggregator {
  readonly #backend: Backend
  readonly #queue: WorkQueue
  /** The remote APIServices by name, which is `VERSION.GROUP`. */
  readonly #apis = new Map<string, RemoteApi>()
  /** The resources of each remote APIService whose last check succeeded, by its name. */
  readonly #resources = new Map<string, readonly ApiResource[]>()
  /** The last result of `withRemoteGroups`. Callers cache documents by its identity. */
  #groupsCache:
    | { readonly local: readonly ApiGroup[]; readonly all: readonly ApiGroup[] }
    | undefined

  constructor(backend: Backend) {
    this.#backend = backend
    this.#queue = new WorkQueue(backend.env, { first: seconds(1), max: checkInterval })
    startWorkers(backend.env, this.#queue, workers, (name) => this.#sync(name))
    observeResource(backend, servicesPrefix, ({ object }) => {
      this.#onServiceChanged(object, object.metadata.name)
    })
    observeResource(backend, slicesPrefix, ({ object }) => {
      this.#onServiceChanged(object, object.metadata.labels?.[serviceNameLabel])
    })
  }

  onEvent({ type, object }: WatchEvent<ApiService>): void {
    const { name } = object.metadata
    const before = this.#apis.get(name)
    const api = type === 'DELETED' ? undefined : toRemoteApi(object)
    if (api) this.#apis.set(name, api)
    else this.#apis.delete(name)
    // API servers may disagree on a status. If each write caused a check, they would never stop.
    if (api && JSON.stringify(before?.object.spec) === JSON.stringify(object.spec)) return
    this.#setResources(name, undefined)
    if (type !== 'DELETED') this.#queue.add(name)
  }

  /** Returns the proxy for a request path. Undefined if kube-apiserver serves the path. */
  handlerFor(path: string): RemoteHandler | undefined {
    if (this.#apis.size === 0) return undefined
    const [, root, group, version] = path.split('/')
    const api = root === 'apis' ? this.#apis.get(`${version}.${group}`) : undefined
    if (!api || api.group !== group) return undefined
    return (backend, call) => proxyRequest(backend, api, call)
  }

  withRemoteGroups(groups: readonly ApiGroup[]): readonly ApiGroup[] {
    if (this.#apis.size === 0) return groups
    if (this.#groupsCache?.local !== groups) {
      const versions = [...this.#apis].map(([name, { group, version }]) => {
        const resources = this.#resources.get(name)
        return { group, version, resources: resources ?? [], isStale: !resources }
      })
      this.#groupsCache = { local: groups, all: withRemoteVersions(groups, versions) }
    }
    return this.#groupsCache.all
  }

  #setResources(name: string, resources: readonly ApiResource[] | undefined): void {
    if (resources) this.#resources.set(name, resources)
    else this.#resources.delete(name)
    this.#groupsCache = undefined
  }

  #onServiceChanged({ metadata }: KubeObject, serviceName: string | undefined): void {
    for (const [name, { target }] of this.#apis) {
      const { service } = target
      if (service.namespace === metadata.namespace && service.name === serviceName) {
        this.#queue.add(name)
      }
    }
  }

  *#sync(name: string): Task<SyncResult> {
    const { cache, store, env } = this.#backend
    if (!cache.resource(apiServicesPrefix).objects.get('', name)) {
      // A relist, as after a restore of etcd, reports no deletions.
      this.#apis.delete(name)
      this.#setResources(name, undefined)
      return synced
    }
    const api = this.#apis.get(name)
    const availability = api ? yield* this.#check(name, api) : local
    env.causes.decide({ saw: `checked its server (${availability.reason})` })
    const address = { prefix: apiServicesPrefix, namespace: '', name }
    const written = yield* store.write(address, (current): WriteDecision => {
      if (!current) return { type: 'refuse', status: notFoundStatus(apiServices, name) }
      const now = formatTime(env.clock.wall())
      return { type: 'put', object: withAvailability(current, availability, now) }
    })
    if (written.ok && availability.status === 'True') {
      return api ? { ok: true, requeueAfter: checkInterval } : synced
    }
    const { reason, message } = availability
    return { ok: false, error: { code: 503, reason, message } }
  }

  /** Checks the server of an APIService, and keeps the resources that it reports. */
  *#check(name: string, api: RemoteApi): Task<Availability> {
    const { cache } = this.#backend
    const { namespace, name: serviceName, port } = api.target.service
    const service = cache.resource(servicesPrefix).objects.get(namespace, serviceName) as
      | Service
      | undefined
    const slices = cache
      .resource(slicesPrefix)
      .objects.list(namespace)
      .filter(({ metadata }) => metadata.labels?.[serviceNameLabel] === serviceName)
    const problem = checkEndpoints(api, service, slices as EndpointSlice[])
    if (problem) {
      this.#setResources(name, undefined)
      return problem
    }
    const suffix = `/apis/${api.group}/${api.version}`
    const response = yield* this.#requestDiscovery(api, suffix)
    const isServed = response.ok && response.status === 200
    this.#setResources(name, isServed ? parseResourceList(response.body) : undefined)
    const host = service?.spec?.externalName ?? service?.spec?.clusterIP ?? ''
    return checkDiscovery(`https://${withPort(host, port)}${suffix}`, response)
  }

  /**
   * Requests a server's discovery document. Upstream makes all attempts at once; here the further
   * ones follow only if the first reached no server, as when one of the Service's pods is down.
   */
  *#requestDiscovery({ target }: RemoteApi, suffix: string): Task<ServiceResponse> {
    const backend = this.#backend
    const headers = userHeaders(aggregatorUser)
    const clientCertificate = backend.frontProxy?.certificate
    const request = { method: 'GET', suffix, headers, body: '', clientCertificate }
    const attempt = () => callService(backend, target, request, checkTimeout)
    const first = yield* attempt()
    if (first.ok) return first
    const others = Array.from({ length: checkAttempts - 1 }, () => backend.env.spawn(attempt()))
    for (const other of others) {
      const response = yield* wait(other)
      if (response.ok) return response
    }
    return first
  }
}
