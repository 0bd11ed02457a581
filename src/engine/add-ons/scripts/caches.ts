import type { KubeObject, ResourceRef } from '../../api/object'
import type { ApiClient } from '../../client/api-client'
import {
  type Discovery,
  discoveryMediaType,
  findKind,
  findResource,
  fullName,
  type ResourceVersionInfo,
  resourcesOf,
} from '../../client/discovery'
import { Informer } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import type { ProcessEnv } from '../../sim/process'
import { type Future, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { ScriptLog } from './log'
import { CallError } from './values'

const discoveryIntervalMin: Micros = seconds(1)

/** controller-runtime's lazy `RESTMapper` and `Cache`: what the server offers, and its objects. */
export class Caches {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #log: ScriptLog
  readonly #informers = new Map<string, Informer<KubeObject>>()
  #resources: readonly ResourceVersionInfo[] = []
  #discovery: Future<CallError | undefined> | undefined
  #discoveredAt: Micros = 0

  constructor(env: ProcessEnv, client: ApiClient, log: ScriptLog) {
    this.#env = env
    this.#client = client
    this.#log = log
  }

  resourceNamed(name: string): Task<ResourceVersionInfo> {
    const missing = `the server doesn't have a resource type "${name}"`
    return this.#find((all) => findResource(all, name), missing)
  }

  resourceOfKind(apiVersion: string, kind: string): Task<ResourceVersionInfo> {
    const missing = `no matches for kind "${kind}" in version "${apiVersion}"`
    return this.#find((all) => findKind(all, apiVersion, kind), missing)
  }

  /** Starts an informer on first use, and waits for its first list, however long that is refused. */
  *storeOf(resource: ResourceVersionInfo): Task<Reflector<KubeObject>> {
    if (!resource.verbs.includes('watch')) {
      throw new CallError(`${fullName(resource)} can't be watched, so no cache can hold them`)
    }
    const key = `${resource.version}/${fullName(resource)}`
    const informer = this.#informers.get(key) ?? this.#startInformer(resource)
    this.#informers.set(key, informer)
    yield* wait(informer.hasSynced)
    return informer.store
  }

  #startInformer(resource: ResourceRef): Informer<KubeObject> {
    const informer = new Informer(this.#env, this.#client, resource)
    const title = `Failed to watch ${fullName(resource)}`
    informer.logError = (_source, _text, message) => this.#log.error(title, message)
    informer.onWatching = () => this.#log.resolve(title)
    informer.start()
    return informer
  }

  *#find(
    search: (all: readonly ResourceVersionInfo[]) => ResourceVersionInfo | undefined,
    missing: string,
  ): Task<ResourceVersionInfo> {
    const known = search(this.#resources)
    if (known) return known
    const now = this.#env.clock.monotonic()
    if (!this.#discovery || now >= this.#discoveredAt + discoveryIntervalMin) {
      this.#discoveredAt = now
      this.#discovery = this.#env.spawn(this.#discover())
    }
    const failure = yield* wait(this.#discovery)
    const found = search(this.#resources)
    if (!found) throw failure ?? new CallError(missing)
    return found
  }

  *#discover(): Task<CallError | undefined> {
    const resources: ResourceVersionInfo[] = []
    for (const path of ['/api', '/apis']) {
      const request = { method: 'GET', path, accept: discoveryMediaType } as const
      const result = yield* this.#client.request<Discovery>(request)
      if (!result.ok) return new CallError(result.error)
      resources.push(...resourcesOf(result.value))
    }
    this.#resources = resources
    return undefined
  }
}
