// The Web Locks API's `LockManager`, for exclusive locks, built on IndexedDB.
//
// A table maps each lock to its holder. The holder is an empty database that the tab keeps open.
// Deleting that database blocks until the tab closes it, is closed or crashes. Unlike a lease, this
// needs no timer in the holder's tab, which the browser throttles in the background.
import { createStore, entries, promisifyRequest } from 'idb-keyval'
import { randomUuid } from '../../base/random-uuid'

/** The part of `LockManager` that the page uses. */
export interface Locks {
  request<T>(
    name: string,
    options: Pick<LockOptions, 'ifAvailable' | 'signal'>,
    callback: (lock: Lock | null) => T,
  ): Promise<Awaited<T>>
  query(): Promise<Pick<LockManagerSnapshot, 'held'>>
}

/**
 * How long a database deletion may be pending before it counts as blocked. A deletion that is
 * queued behind another tab's gets no `blocked` event.
 */
const BLOCKED_TIMEOUT_MS = 1000

/** A pending request to delete the IndexedDB database that a lock's holder keeps open. */
interface Deletion {
  /** Resolves when the database is deleted, which means that its lock was released. */
  readonly done: Promise<void>
  /**
   * Resolves when the deletion is blocked, which means that the lock's holder still has the
   * database open.
   */
  readonly blocked: Promise<void>
}

export class IndexedDbLocks implements Locks {
  readonly #table = createStore('kubarium.locks', 'holders')
  /**
   * The pending deletions of lock holders' databases, by database name. IndexedDB can't cancel a
   * deletion, so each is requested once.
   */
  readonly #deletions = new Map<string, Deletion>()

  async request<T>(
    name: string,
    options: Pick<LockOptions, 'ifAvailable' | 'signal'>,
    callback: (lock: Lock | null) => T,
  ): Promise<Awaited<T>> {
    const holder = `kubarium.lock.${randomUuid()}`
    const connection = await promisifyRequest(indexedDB.open(holder))
    try {
      const isAcquired = await this.#acquire(name, holder, options)
      return await callback(isAcquired ? { name, mode: 'exclusive' } : null)
    } finally {
      connection.close()
      indexedDB.deleteDatabase(holder)
      await this.#compareAndSwap(name, holder, undefined)
    }
  }

  async query(): Promise<Pick<LockManagerSnapshot, 'held'>> {
    const held: LockInfo[] = []
    const check = async ([name, holder]: readonly [string, string]) => {
      if (await this.#isOpen(holder)) held.push({ name, mode: 'exclusive' })
      else await this.#compareAndSwap(name, holder, undefined)
    }
    await Promise.all((await entries<string, string>(this.#table)).map(check))
    return { held }
  }

  async #acquire(name: string, ownHolder: string, options: LockOptions): Promise<boolean> {
    let expected: string | undefined
    for (;;) {
      const holder = await this.#compareAndSwap(name, expected, ownHolder)
      if (holder === expected) return true
      expected = holder
      if (holder === undefined) continue
      if (!options.ifAvailable) await abortable(this.#delete(holder).done, options.signal)
      else if (await this.#isOpen(holder)) return false
    }
  }

  /**
   * Sets a lock's holder to `next` if it is `expected`, and returns the previous holder. Undefined
   * stands for a lock without a holder.
   */
  #compareAndSwap(
    name: string,
    expected: string | undefined,
    next: string | undefined,
  ): Promise<string | undefined> {
    return this.#table('readwrite', async (store) => {
      const read = store.get(name)
      read.onsuccess = () => {
        if (read.result !== expected) return
        if (next === undefined) store.delete(name)
        else store.put(next, name)
      }
      await promisifyRequest(store.transaction)
      return read.result
    })
  }

  #isOpen(holder: string): Promise<boolean> {
    const { done, blocked } = this.#delete(holder)
    return Promise.race([done.then(() => false), blocked.then(() => true)])
  }

  #delete(holder: string): Deletion {
    const pending = this.#deletions.get(holder)
    if (pending) return pending
    const request = indexedDB.deleteDatabase(holder)
    const done = promisifyRequest(request).then(() => void this.#deletions.delete(holder))
    const blocked = new Promise<void>((resolve) => {
      request.onblocked = () => resolve()
      setTimeout(resolve, BLOCKED_TIMEOUT_MS)
    })
    this.#deletions.set(holder, { done, blocked })
    return { done, blocked }
  }
}

function abortable(promise: Promise<void>, signal: AbortSignal | undefined): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    signal?.addEventListener('abort', () => reject(signal.reason))
    promise.then(resolve, reject)
  })
}
