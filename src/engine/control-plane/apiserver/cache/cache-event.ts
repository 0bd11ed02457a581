import { addFields, put } from '../../../api/kinds/copy-on-write'
import {
  encryptionKeyOf,
  type KeyId,
  withoutEncryptionKey,
} from '../../../api/machinery/encryption-at-rest'
import type { KubeObject } from '../../../api/object'
import type { WatchEvent } from '../../../client/request'
import type { Micros } from '../../../sim/time'

/**
 * One change to one object: upstream's `watchCacheEvent`. A watch receives the change as ADDED,
 * MODIFIED or DELETED, depending on whether its filter matched the object before and after. Each of
 * those events is built lazily and shared by all watches.
 */
export class CacheEvent {
  readonly revision: number
  /** The virtual time at which the watch cache received the change. */
  readonly time: Micros
  readonly namespace: string
  readonly name: string
  /** The object after the change. Undefined if it was deleted. */
  readonly after: KubeObject | undefined
  readonly before: KubeObject | undefined
  #added: WatchEvent<KubeObject> | undefined
  #modified: WatchEvent<KubeObject> | undefined
  #deleted: WatchEvent<KubeObject> | undefined

  constructor(change: {
    readonly revision: number
    readonly time: Micros
    readonly namespace: string
    readonly name: string
    readonly after: KubeObject | undefined
    readonly before: KubeObject | undefined
  }) {
    this.revision = change.revision
    this.time = change.time
    this.namespace = change.namespace
    this.name = change.name
    this.after = change.after
    this.before = change.before
  }

  /**
   * Returns the event for a watch, given whether its filter matches the object before and after the
   * change. Undefined if the watch gets no event.
   */
  toWatchEvent(matchedBefore: boolean, matchesAfter: boolean): WatchEvent<KubeObject> | undefined {
    if (matchesAfter && this.after) {
      if (matchedBefore) {
        this.#modified ??= { type: 'MODIFIED', object: this.after }
        return this.#modified
      }
      this.#added ??= { type: 'ADDED', object: this.after }
      return this.#added
    }
    if (!matchedBefore || !this.before) return undefined
    this.#deleted ??= { type: 'DELETED', object: withRevision(this.before, this.revision) }
    return this.#deleted
  }
}

/** The keys that objects were decrypted with. An object that was stored in plain text has none. */
export const storedKeys = new WeakMap<KubeObject, KeyId>()

const recentMax = 8192
const recentValues: (KubeObject | undefined)[] = new Array(recentMax).fill(undefined)
const recentObjects: (KubeObject | undefined)[] = new Array(recentMax).fill(undefined)
const recentRevisions = new Float64Array(recentMax)

/**
 * Returns a stored value as clients see it, with its revision as the resourceVersion. Results are
 * cached by revision in `recentMax` slots: the API servers of one simulation receive the same value
 * by reference at nearly the same time, and so share one object.
 */
export function withRevision(value: KubeObject, revision: number): KubeObject {
  const slot = revision & (recentMax - 1)
  const recent = recentObjects[slot]
  if (recent && recentValues[slot] === value && recentRevisions[slot] === revision) return recent
  const resourceVersion = String(revision)
  const plain = withoutEncryptionKey(value)
  const object = put(plain, 'metadata', addFields(plain.metadata, { resourceVersion }))
  if (plain !== value) storedKeys.set(object, encryptionKeyOf(value) as KeyId)
  recentValues[slot] = value
  recentObjects[slot] = object
  recentRevisions[slot] = revision
  return object
}
