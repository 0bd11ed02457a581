// Fills one kind's table from a real cluster: cluster-wide if the user may, or else by namespace,
// like controller-runtime's `multiNamespaceCache`.
import { type KubeObject, keyOf } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import type { ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { ReflectorTarget } from '../objects/cluster-store'
import type { KindAccess } from '../objects/kind-access'
import type { ReflectorSink } from '../objects/reflector'
import type { DiscoveryCache } from './discovery'
import { isRefusal, messageOf } from './retry-policy'
import {
  type Closable,
  pollNamespace,
  reflectScope,
  reflectScopeIfSmall,
  type ScopeOptions,
} from './scope-reflector'

/** What the reflectors share between two outages. */
export interface ClientContext {
  readonly transport: Transport
  readonly discovery: DiscoveryCache
  /** The namespaces of `--namespace`. Empty for all. */
  readonly namespaces: readonly string[]
}

/** A namespace or the whole cluster, with its reflector and the result of its latest list. */
interface Scope {
  reflector?: Closable
  access: KindAccess
  /** The number of lists that have failed since the last one that succeeded. */
  failures: number
}

/** The name of the cluster-wide scope: client-go's `NamespaceAll`. */
const ALL = ''
/** A kind counts as failed after this many lists in a row, unless the failure is a refusal. */
const FAILED_LISTS_MIN = 3
const LOADING: KindAccess = { state: 'loading' }
const SKIPPED: KindAccess = { state: 'skipped' }

export class KindReflector {
  readonly target: ReflectorTarget<KubeObject>
  readonly #onAccess: () => void
  readonly #scopes = new Map<string, Scope>()
  /** The objects that the sink has, by key. They outlast an outage. */
  readonly #objects = new Map<string, KubeObject>()
  /** The names of the scopes that have had a successful list. */
  readonly #listedScopes = new Set<string>()
  #access = SKIPPED
  #objectsMax: number | undefined

  constructor(target: ReflectorTarget<KubeObject>, onAccess: () => void) {
    this.target = target
    this.#onAccess = onAccess
  }

  /** During an outage and the lists after it, the access stays what it was. */
  get access(): KindAccess {
    return this.#access
  }

  /** Relists. A scope with more than `objectsMax` objects is skipped. Undefined for no limit. */
  start(context: ClientContext, objectsMax?: number): void {
    this.stop()
    this.#objectsMax = objectsMax
    if (this.#access === SKIPPED) this.#setAccess(LOADING)
    const isRestricted = this.#canSplit && context.namespaces.length > 0
    for (const name of isRestricted ? context.namespaces : [ALL]) this.#open(context, name)
  }

  /** Ends all requests, and keeps the objects. */
  stop(): void {
    for (const { reflector } of this.#scopes.values()) reflector?.close()
    this.#scopes.clear()
  }

  get #isNamespaceKind(): boolean {
    return this.target.resource === NAMESPACES
  }

  /** Whether the objects can be read one namespace at a time. */
  get #canSplit(): boolean {
    return !this.target.only && (this.target.resource.namespaced || this.#isNamespaceKind)
  }

  #open(context: ClientContext, name: string): void {
    const scope: Scope = { access: LOADING, failures: 0 }
    this.#scopes.set(name, scope)
    const options: ScopeOptions = {
      transport: context.transport,
      resource: this.target.resource,
      only: this.target.only ?? (name === ALL ? undefined : { namespace: name }),
      sink: this.#sinkOf(name),
      hasListed: this.#listedScopes.has(name),
      onListEnd: (end) => void this.#handleListEnd(context, name, end),
    }
    const skip = () => {
      scope.access = SKIPPED
      this.#settle()
    }
    if (this.#isNamespaceKind && name !== ALL) scope.reflector = pollNamespace(options, name)
    else if (this.#objectsMax === undefined) scope.reflector = reflectScope(options)
    else scope.reflector = reflectScopeIfSmall(options, this.#objectsMax, skip)
  }

  #sinkOf(scopeName: string): ReflectorSink<KubeObject> {
    return {
      put: (object, isWatchEvent) => {
        this.#objects.set(keyOf(object), object)
        this.target.sink.put(object, isWatchEvent)
      },
      remove: (object, isWatchEvent) => {
        this.#objects.delete(keyOf(object))
        this.target.sink.remove(object, isWatchEvent)
      },
      retain: (keys) =>
        this.#removeIf((object) => {
          const isInScope = scopeName === ALL || this.#scopeNameOf(object) === scopeName
          return isInScope && !keys.has(keyOf(object))
        }),
    }
  }

  #scopeNameOf({ metadata }: KubeObject): string {
    return (this.#isNamespaceKind ? metadata.name : metadata.namespace) ?? ALL
  }

  #removeIf(isStale: (object: KubeObject) => boolean): void {
    for (const [key, object] of this.#objects) {
      if (!isStale(object)) continue
      this.#objects.delete(key)
      this.target.sink.remove(object)
    }
  }

  async #handleListEnd(context: ClientContext, name: string, end: ApiResponse): Promise<void> {
    const scope = this.#scopes.get(name)
    if (!scope) return
    const isConclusive = end.status === 200 || isRefusal(end)
    scope.failures = end.status === 200 ? 0 : scope.failures + 1
    if (!isConclusive && scope.failures < FAILED_LISTS_MIN) return
    const { discovery } = context
    const isServed = end.status !== 403 || (await discovery.isServed(this.target.resource))
    const needsFallback = end.status === 403 && isServed && name === ALL && this.#canSplit
    const fallback = needsFallback ? await discovery.fallbackNamespaces() : []
    if (this.#scopes.get(name) !== scope) return
    scope.access = isServed ? accessAfter(end) : { state: 'notServed' }
    if (end.status === 200) this.#listedScopes.add(name)
    else this.target.onHealth?.({ state: 'lost', code: end.status, message: messageOf(end) })
    if (this.#scopes.get(name) !== scope) return
    if (name === ALL && isConclusive) this.#setFallback(context, fallback)
    this.#settle()
  }

  /** Keeps exactly these namespaces' reflectors beside the cluster-wide one. */
  #setFallback(context: ClientContext, namespaces: readonly string[]): void {
    for (const [name, { reflector }] of this.#scopes) {
      if (name === ALL || namespaces.includes(name)) continue
      reflector?.close()
      this.#scopes.delete(name)
    }
    for (const name of namespaces) if (!this.#scopes.has(name)) this.#open(context, name)
  }

  /** Once every scope has a result, removes the objects that no reflector keeps current. */
  #settle(): void {
    const access = combineAccess(
      new Map([...this.#scopes].map(([name, { access }]) => [name, access])),
    )
    if (access.state === 'loading') return
    if (access.state !== 'listed') {
      const current = access.state === 'partial' ? access.namespaces : []
      this.#removeIf((object) => !current.includes(this.#scopeNameOf(object)))
    }
    // To the reader of a single object, an empty list means that the object doesn't exist.
    if (access.state === 'listed' || !this.target.only) {
      this.target.sink.retain(new Set(this.#objects.keys()))
    }
    this.#setAccess(access)
  }

  #setAccess(access: KindAccess): void {
    this.#access = access
    this.#onAccess()
  }
}

function accessAfter(end: ApiResponse): KindAccess {
  if (end.status === 200) return { state: 'listed' }
  if (end.status === 404) return { state: 'notServed' }
  return { state: end.status === 403 ? 'forbidden' : 'failed', message: messageOf(end) }
}

/** Returns the access to a kind, given the access to each of its scopes by name. */
function combineAccess(scopes: ReadonlyMap<string, KindAccess>): KindAccess {
  const all = [...scopes.values()]
  if (all.some(({ state }) => state === 'loading')) return LOADING
  const namespaces = [...scopes].flatMap(([name, { state }]) => (state === 'listed' ? name : []))
  if (namespaces.includes(ALL)) return { state: 'listed' }
  if (namespaces.length > 0) return { state: 'partial', namespaces: namespaces.sort() }
  return all.find(({ state }) => state !== 'forbidden') ?? all[0] ?? LOADING
}
