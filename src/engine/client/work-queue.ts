import { type CauseRecord, type EventCause, mergeCauses, unknownCause } from '../sim/causes'
import type { Clock, ProcessEnv } from '../sim/process'
import { Future, type Task } from '../sim/task'
import { type Micros, micros, millis, seconds } from '../sim/time'
import { goQuote } from '../std/go-text'
import { TokenBucket } from './rate-limit'
import type { ApiError } from './request'

/**
 * The exponential backoff of a key whose sync fails: the first delay, which then doubles, and the
 * maximum.
 */
export interface RetryDelays {
  readonly first: Micros
  readonly max: Micros
  /** Whether retries bypass the token bucket that all keys share, as in controller-runtime. */
  readonly isPerKeyOnly?: boolean
}

export const defaultDelays: RetryDelays = { first: millis(5), max: seconds(1000) }
const failuresBeforeBatching = 8
const batchPeriod: Micros = seconds(2)
/** The virtual time that a sync takes for each object that it reads, up to `batchPeriod` in all. */
const scanTimePerObject: Micros = micros(200)
/** A sync that reads fewer objects than this takes no virtual time. */
const scannedObjectsMin = 200

/**
 * client-go's rate-limiting `workqueue`. A key is queued once however often it is added, is never
 * processed by two workers at once, and is retried with exponential backoff. Each key carries the causes of
 * its adds to the sync that takes it (C24).
 */
export class WorkQueue {
  readonly #clock: Clock
  readonly #record: CauseRecord
  /** The merged causes of the adds and failed syncs of each key that awaits a sync. */
  readonly #causes = new Map<string, EventCause>()
  readonly #queued = new Set<string>()
  /** Keys that `demoteQueued` has put behind all keys in `#queued`. */
  readonly #lowPriority = new Set<string>()
  readonly #processing = new Set<string>()
  /** Keys that were added while being processed. `done` queues them again. */
  readonly #dirty = new Set<string>()
  /** The number of objects that the current sync of each key has read, if it has read many. */
  readonly #scanned = new Map<string, number>()
  readonly #delayed = new Map<string, { at: Micros; cancel: () => void }>()
  readonly #failures = new Map<string, number>()
  readonly #bucket: TokenBucket
  readonly #idleWorkers: Future<string>[] = []
  readonly #retryDelays: RetryDelays
  /**
   * Starts one more worker, which immediately calls `take`. Returns false if the worker limit is
   * reached.
   */
  #startWorker: () => boolean = () => false

  constructor(
    { clock, causes }: Pick<ProcessEnv, 'clock' | 'causes'>,
    retryDelays: RetryDelays = defaultDelays,
  ) {
    this.#clock = clock
    this.#record = causes
    this.#retryDelays = retryDelays
    this.#bucket = new TokenBucket(clock, 10, 100)
  }

  get length(): number {
    return this.#queued.size + this.#lowPriority.size
  }

  /** The keys that await a sync, in order. A delayed one has the time at which it is added. */
  inspect(): readonly { readonly key: string; readonly dueAt?: Micros }[] {
    const ready = new Set([...this.#queued, ...this.#dirty, ...this.#lowPriority])
    const delayed = Array.from(this.#delayed, ([key, { at }]) => ({ key, dueAt: at }))
      .filter(({ key }) => !ready.has(key))
      .sort((a, b) => a.dueAt - b.dueAt)
    return [...Array.from(ready, (key) => ({ key })), ...delayed]
  }

  add(key: string): void {
    this.#addCause(key)
    this.#enqueue(key)
  }

  #addCause(key: string): void {
    const { steps } = this.#record.current
    if (steps.length === 0) return
    this.#causes.set(key, mergeCauses(this.#causes.get(key) ?? unknownCause, { steps }))
  }

  /** Returns why a key that `take` resolved with was queued. Call it once per sync. */
  takeCause(key: string): EventCause {
    const cause = this.#causes.get(key) ?? unknownCause
    this.#causes.delete(key)
    return cause
  }

  /**
   * Puts the queued keys behind all keys that are added later, until they are added again. That is
   * the `LowPriority` of controller-runtime's priority queue.
   */
  demoteQueued(): void {
    for (const key of this.#queued) this.#lowPriority.add(key)
    this.#queued.clear()
  }

  #enqueue(key: string): void {
    this.#lowPriority.delete(key)
    if (this.#processing.has(key)) {
      this.#dirty.add(key)
      return
    }
    if (this.#idleWorkers.length === 0) this.#startWorker()
    const worker = this.#idleWorkers.shift()
    if (worker && !this.#queued.has(key)) {
      this.#processing.add(key)
      worker.resolve(key)
      return
    }
    if (worker) this.#idleWorkers.unshift(worker)
    this.#queued.add(key)
  }

  /** Adds a key after a delay. If the key is already delayed, the earlier deadline wins. */
  addAfter(key: string, delay: Micros): void {
    if (delay <= 0) {
      this.add(key)
      return
    }
    const at = this.#clock.monotonic() + delay
    const pending = this.#delayed.get(key)
    if (pending && pending.at <= at) return
    pending?.cancel()
    const timer = this.#clock.after(
      delay,
      () => {
        this.#delayed.delete(key)
        this.add(key)
      },
      'queue.delay',
    )
    this.#delayed.set(key, { at, cancel: () => timer.cancel() })
  }

  /** Cancels a key's pending `addAfter` or retry, if it has one. */
  cancelDelay(key: string): void {
    this.#delayed.get(key)?.cancel()
    this.#delayed.delete(key)
  }

  /**
   * Enqueues a key, with a delay of `batchPeriod` if its sync keeps failing. Otherwise a workload
   * that can't create pods would be synced, and would read all of its pods, on every pod update.
   */
  addBatchedIfFailing(key: string): void {
    this.#addCause(key)
    this.addAfter(key, this.failures(key) >= failuresBeforeBatching ? batchPeriod : 0)
  }

  addRateLimited(key: string): void {
    const failures = this.#failures.get(key) ?? 0
    this.#failures.set(key, failures + 1)
    // Whichever sync comes next finishes this work, so the retry's cause precedes any newer one.
    const { steps } = this.#record.current
    this.#causes.set(key, mergeCauses({ steps }, this.#causes.get(key) ?? unknownCause))
    const { first, max, isPerKeyOnly } = this.#retryDelays
    const backoff = Math.min(first * 2 ** Math.min(failures, 30), max)
    this.addAfter(key, isPerKeyOnly ? backoff : Math.max(backoff, this.#bucket.reserve()))
  }

  /** Resets a key's backoff after a successful sync. */
  forget(key: string): void {
    this.#failures.delete(key)
  }

  failures(key: string): number {
    return this.#failures.get(key) ?? 0
  }

  /** Resolves with the next key. The caller must call `done` after processing it. */
  take(): Future<string> {
    const future = new Future<string>()
    const keys = this.#queued.size > 0 ? this.#queued : this.#lowPriority
    const next = keys.values().next()
    if (next.done) {
      this.#idleWorkers.push(future)
      return future
    }
    keys.delete(next.value)
    this.#processing.add(next.value)
    future.resolve(next.value)
    return future
  }

  /**
   * Records that the current sync of a key has read this many objects (C25). A real sync takes time,
   * during which events coalesce. Without that, each pod's event would cause a read of all pods.
   */
  recordScan(key: string, objects: number): void {
    if (objects >= scannedObjectsMin) this.#scanned.set(key, objects)
  }

  done(key: string): void {
    const scanned = this.#scanned.get(key)
    if (scanned !== undefined) {
      this.#scanned.delete(key)
      const scanTime = Math.min(scanned * scanTimePerObject, batchPeriod)
      this.#clock.after(scanTime, () => this.done(key), 'queue.scan')
      return
    }
    this.#processing.delete(key)
    if (!this.#dirty.delete(key)) return
    // An add just before the sync began has already passed its cause to that sync.
    if (!this.#causes.has(key)) this.#addCause(key)
    this.#enqueue(key)
  }

  /**
   * Sets the function that starts workers lazily, and starts workers for the keys that are already
   * queued.
   */
  setWorkerStarter(startWorker: () => boolean): void {
    this.#startWorker = startWorker
    let hasStarted = true
    while (hasStarted && this.length > 0) hasStarted = startWorker()
  }
}

/**
 * The result of a sync: success, optionally with a delay after which to sync again, or an error
 * that causes a retry.
 */
export type SyncResult =
  | { readonly ok: true; readonly requeueAfter?: Micros }
  | { readonly ok: false; readonly error: ApiError }

export const synced: SyncResult = { ok: true }

/**
 * Syncs the queue's keys with up to `workers` concurrent tasks, for the lifetime of the process.
 */
export function startWorkers(
  env: ProcessEnv,
  queue: WorkQueue,
  workers: number,
  sync: (key: string) => Task<SyncResult>,
): void {
  function* work(): Task<void> {
    for (;;) {
      const key = (yield queue.take()) as string
      env.causes.current = queue.takeCause(key)
      const result = yield* sync(key)
      if (!result.ok) {
        if (isUnauthorized(result.error)) logSyncError(env, key, result.error)
        queue.addRateLimited(key)
      } else {
        queue.forget(key)
        if (result.requeueAfter !== undefined) queue.addAfter(key, result.requeueAfter)
      }
      queue.done(key)
    }
  }
  let workerCount = 0
  queue.setWorkerStarter(() => {
    if (workerCount === workers) return false
    workerCount++
    env.spawn(work())
    return true
  })
}

/** Whether an authorizer refused a request. Admission's 403s, as for a quota, become Events. */
const isUnauthorized = ({ code, message }: ApiError) => code === 403 && message.includes(': User "')

/** Logs a failed sync, like the `HandleError` call in a controller's worker. */
function logSyncError(env: ProcessEnv, key: string, { message }: ApiError): void {
  const err = goQuote(`error syncing ${goQuote(key)}: ${message}`)
  env.note(
    'program.output',
    `E controller.go:1] "Unhandled Error" err=${err} logger="UnhandledError"`,
  )
}
