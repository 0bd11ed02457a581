import type { KubeObject, ResourceRef } from '#engine/api/object'
import type { WatchEvent } from '#engine/client/request'
import { storagePrefix } from '#engine/control-plane/apiserver/storage/keys'
import { isEqual } from './equal'
import type { EtcdHistory } from './etcd-history'
import type { InvariantReporter } from './reporter'

type Observation =
  | { readonly type: 'event'; readonly event: WatchEvent<KubeObject>; readonly revision: number }
  | { readonly type: 'bookmark'; readonly revision: number }
  | { readonly type: 'list'; readonly items: readonly KubeObject[]; readonly revision: number }

export const prefixOf = ({ group, resource }: ResourceRef): string => storagePrefix(group, resource)

/**
 * Checks the list and the watch of one resource on one API server against etcd's history:
 * - A2: resourceVersions are etcd revisions.
 * - A4: a list equals the result of all events up to its resourceVersion.
 * - A5: the same holds for every server's watch cache.
 * - A6: a watch only moves forward and skips no event, and no bookmark is ahead of the events.
 */
export class ApiStreamChecker {
  readonly #reporter: InvariantReporter
  readonly #history: EtcdHistory
  readonly #server: string
  readonly #resource: string
  readonly #prefix: string
  /** Observations from the API server at revisions that the etcd watches have not delivered yet. */
  #pending: Observation[] = []
  #revision = 0

  constructor(reporter: InvariantReporter, history: EtcdHistory, server: string, ref: ResourceRef) {
    this.#reporter = reporter
    this.#history = history
    this.#server = server
    this.#resource = ref.resource
    this.#prefix = prefixOf(ref)
  }

  onList(items: readonly KubeObject[], revision: number): void {
    this.#enqueue({ type: 'list', items, revision })
  }

  onEvent(event: WatchEvent<KubeObject>): void {
    const revision = Number(event.object.metadata.resourceVersion)
    if (event.type === 'BOOKMARK') this.#enqueue({ type: 'bookmark', revision })
    else this.#enqueue({ type: 'event', event, revision })
  }

  /**
   * Checks the queued lists and watch events whose revisions etcd's recorded history has reached.
   * Call it when the history grows.
   */
  catchUp(): void {
    while (this.#pending.length > 0) {
      const observation = this.#pending[0] as Observation
      if (observation.revision > this.#history.revision) return
      this.#pending.shift()
      this.#check(observation)
    }
  }

  /**
   * Fails if the API server sent a list or watch event at a revision that etcd has still not
   * reached. Call it at the end of a run.
   */
  checkAtEnd(): void {
    const [first] = this.#pending
    this.#assert(
      first === undefined,
      'A2',
      () => `sent revision ${first?.revision}, which etcd has not reached`,
    )
  }

  #enqueue(observation: Observation): void {
    this.#pending.push(observation)
    this.catchUp()
  }

  #check(observation: Observation): void {
    const { revision } = observation
    if (observation.type === 'list') this.#checkList(observation.items, revision)
    else if (observation.type === 'bookmark') {
      const missing = this.#history.nextChangeUnder(this.#prefix, this.#revision)
      const complete = missing === undefined || missing > revision
      this.#assert(complete, 'A6', () => `sent bookmark ${revision} before event ${missing}`)
    } else {
      const expected = this.#history.nextChangeUnder(this.#prefix, this.#revision)
      this.#assert(
        expected === revision,
        'A6',
        () => `sent revision ${revision} instead of ${expected}`,
      )
      this.#checkEvent(observation.event, revision)
    }
    this.#revision = Math.max(this.#revision, revision)
  }

  #checkEvent({ type, object }: WatchEvent<KubeObject>, revision: number): void {
    const { name, namespace } = object.metadata
    const key = `${this.#prefix}${namespace ? `${namespace}/` : ''}${name}`
    const found = this.#history.at(revision).find(({ kv }) => kv.key === key)
    this.#assert(found !== undefined, 'A2', () => `${key} did not change at ${revision}`)
    if (!found) return
    const isNew = found.kv.createRevision === revision
    const expected = found.type === 'delete' ? 'DELETED' : isNew ? 'ADDED' : 'MODIFIED'
    this.#assert(type === expected, 'A6', () => `${key} at ${revision} is ${type}, not ${expected}`)
    const stored = (found.type === 'delete' ? found.prevKv : found.kv)?.value as KubeObject
    const same =
      stored.metadata.uid === object.metadata.uid && sameContent(stored as Body, object as Body)
    this.#assert(same, 'A2', () => `${key} at ${revision} differs from the value in etcd`)
  }

  #checkList(items: readonly KubeObject[], revision: number): void {
    const liveKeys = this.#history.liveKeysAt(this.#prefix, revision)
    const listedVersions = new Map<string, number>()
    for (const { metadata } of items) {
      const { name, namespace, resourceVersion } = metadata
      listedVersions.set(
        `${this.#prefix}${namespace ? `${namespace}/` : ''}${name}`,
        Number(resourceVersion),
      )
    }
    for (const [key, at] of liveKeys) {
      const message = () =>
        `list at ${revision} has ${key} at version ${listedVersions.get(key)}, not ${at}`
      this.#assert(listedVersions.get(key) === at, 'A4', message)
    }
    for (const key of listedVersions.keys()) {
      this.#assert(
        liveKeys.has(key),
        'A4',
        () => `list at ${revision} has ${key}, but etcd does not`,
      )
    }
  }

  #assert(holds: boolean, rule: string, message: () => string): void {
    this.#reporter.assert(holds, rule, () => `${this.#server}, ${this.#resource}: ${message()}`)
  }
}

type Body = KubeObject & {
  readonly spec?: unknown
  readonly status?: unknown
  readonly data?: unknown
}

function sameContent(a: Body, b: Body): boolean {
  return isEqual(a.spec, b.spec) && isEqual(a.status, b.status) && isEqual(a.data, b.data)
}
