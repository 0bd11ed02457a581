// Runs the page's reflectors against a real cluster, for as long as the connection is up.
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { CONFIGMAPS, SECRETS } from '#engine/api/resources'
import type { ApiRequest } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { Attachment } from '#engine/lab/host/attachment'
import type { ReflectorFactory, ReflectorTarget } from '../objects/cluster-store'
import {
  type AccessByKind,
  type AccessSource,
  accessKeyOf,
  type GroupKind,
} from '../objects/kind-access'
import { hasSameVersion } from '../objects/table'
import { deriveAsIs } from '../sources/derive'
import { MutableSource } from '../sources/mutable-source'
import { shareStructure } from '../sources/structural-sharing'
import { DiscoveryCache } from './discovery'
import { type ClientContext, KindReflector } from './kind-reflector'
import type { Closable } from './scope-reflector'
import { withWatchTimeouts } from './watch-timeout'

/** The most requests of reflectors that are in flight at once, not counting watches. */
const CONCURRENT_REQUESTS_MAX = 8
/**
 * ConfigMaps and Secrets aren't listed where there are more than this. Even their annotations can be
 * large, and the inspector reads them singly anyway.
 */
export const CONFIG_OBJECTS_MAX = 300

export class AttachedReflectorFactory implements ReflectorFactory {
  readonly #transport: Transport
  readonly #attachment: Attachment
  readonly #reflectors = new Set<KindReflector>()
  /** The kinds that were passed to `load`, by `accessKeyOf`. */
  readonly #loadedKinds = new Set<string>()
  readonly #accessChanges = new MutableSource(0)
  /** Undefined while the reflectors are stopped. */
  #context: ClientContext | undefined
  #requests = new AbortController()

  readonly access: AccessSource = deriveAsIs([this.#accessChanges], (): AccessByKind => {
    const entries = [...this.#reflectors]
      .filter(({ target }) => !target.only)
      .map(({ target: { resource }, access }) => [accessKeyOf(resource), { ...access, resource }])
    return Object.fromEntries(entries)
  })

  constructor(transport: Transport, attachment: Attachment) {
    this.#transport = withWatchTimeouts(transport)
    this.#attachment = attachment
  }

  /** A cluster that was recreated from the same seed or backup repeats UIDs and resourceVersions. */
  readonly isSameObject = (a: KubeObject, b: KubeObject): boolean =>
    hasSameVersion(a, b) && shareStructure(a, b) === a

  reflect<T extends KubeObject>(target: ReflectorTarget<T>): Closable {
    const onAccess = () => this.#accessChanges.set(this.#accessChanges.get() + 1)
    const reflector = new KindReflector(target as ReflectorTarget<KubeObject>, onAccess)
    this.#reflectors.add(reflector)
    this.#startIfWanted(reflector)
    onAccess()
    return {
      close: () => {
        reflector.stop()
        this.#reflectors.delete(reflector)
        onAccess()
      },
    }
  }

  readonly load = (kind: GroupKind): void => {
    const key = accessKeyOf(kind)
    if (this.#loadedKinds.has(key)) return
    this.#loadedKinds.add(key)
    this.#restart('skipped', (resource) => accessKeyOf(resource) === key)
  }

  /** Lists the kinds that weren't served and pass `isInstalled` now, instead of after the wait. */
  retryNotServed(isInstalled: (resource: ResourceRef) => boolean): void {
    this.#restart('notServed', isInstalled)
  }

  /**
   * Lists everything, unless the reflectors are running. No watch resumes across an outage, because
   * the address may now belong to a cluster with another history.
   */
  start(): void {
    if (this.#context) return
    this.#requests = new AbortController()
    const transport = limitConcurrency(this.#transport, this.#requests.signal)
    const { namespaces, defaultNamespace } = this.#attachment
    this.#context = {
      transport,
      namespaces,
      discovery: new DiscoveryCache(transport, defaultNamespace),
    }
    for (const reflector of this.#reflectors) this.#startIfWanted(reflector)
  }

  /** Ends all requests. The tables keep their last known objects. */
  stop(): void {
    this.#context = undefined
    for (const reflector of this.#reflectors) reflector.stop()
    this.#requests.abort()
  }

  #restart(state: 'skipped' | 'notServed', matches: (resource: ResourceRef) => boolean): void {
    for (const reflector of this.#reflectors) {
      if (reflector.access.state !== state || !matches(reflector.target.resource)) continue
      this.#startIfWanted(reflector)
    }
  }

  /** Starts a reflector, unless it is for a custom kind that hasn't been passed to `load`. */
  #startIfWanted(reflector: KindReflector): void {
    const { resource, only } = reflector.target
    const isWanted = only !== undefined || this.#loadedKinds.has(accessKeyOf(resource))
    if (!this.#context || (!isWanted && 'definition' in resource)) return
    const isConfig = resource === CONFIGMAPS || resource === SECRETS
    reflector.start(this.#context, isConfig && !isWanted ? CONFIG_OBJECTS_MAX : undefined)
  }
}

/** Queues requests beyond the limit. Those that still wait when `signal` aborts are never sent. */
function limitConcurrency(transport: Transport, signal: AbortSignal): Transport {
  const waiting: (() => void)[] = []
  let inFlight = 0
  return {
    ...transport,
    async send<T>(request: ApiRequest) {
      if (inFlight < CONCURRENT_REQUESTS_MAX) inFlight += 1
      else await new Promise<void>((resolve) => waiting.push(resolve))
      const response = signal.aborted ? { status: 0, body: {} } : await transport.send<T>(request)
      const next = waiting.shift()
      if (next) next()
      else inFlight -= 1
      return response
    },
  }
}
