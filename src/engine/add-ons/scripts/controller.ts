import { controllerOf, type KubeObject, keyOf, type ResourceRef, splitKey } from '../../api/object'
import type { ResourceVersionInfo } from '../../client/discovery'
import { localError } from '../../client/result'
import {
  defaultDelays,
  type SyncResult,
  startWorkers,
  synced,
  WorkQueue,
} from '../../client/work-queue'
import type { ScriptReport } from '../../lab/inspections/scripts'
import type { StepActor } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { parseGoDuration } from '../../std/go-duration'
import type { Caches } from './caches'
import type { ReconcileHistory } from './history'
import { parseError, type ScriptLog } from './log'
import type { CallOutcome, ScriptLoop } from './script'
import { CallError, stringOf } from './values'

const missingResourceRetry: Micros = seconds(10)
/** controller-runtime's default `CacheSyncTimeout`. */
const cacheSyncTimeout: Micros = seconds(120)
const slowReconcileSeconds = 60
const requeueDelayMax: Micros = seconds(365 * 86_400)
const reportedKeysMax = 8
/** A stale cache routinely fails a few reconciles in a row, so those aren't recorded as steps. */
const routineFailuresMax = 3

interface Parts {
  readonly script: ScriptLoop
  readonly caches: Caches
  readonly history: ReconcileHistory
  readonly log: ScriptLog
  readonly sender: StepActor
  /** Called if a watched resource can't be listed in time. */
  onSyncTimeout(resource: string): void
}

/** controller-runtime's `Controller`: watches fill a queue of keys, which one worker reconciles. */
export class ScriptController {
  readonly #env: ProcessEnv
  readonly #parts: Parts
  readonly #queue: WorkQueue
  readonly #watched: ResourceVersionInfo[] = []
  #isRunning = false

  constructor(env: ProcessEnv, parts: Parts) {
    this.#env = env
    this.#parts = parts
    this.#queue = new WorkQueue(env, { ...defaultDelays, isPerKeyOnly: true })
  }

  report(): Pick<ScriptReport, 'state' | 'watched' | 'queue' | 'queueLength'> {
    const waiting = this.#queue.inspect()
    return {
      state: this.#isRunning ? 'running' : 'syncing',
      watched: [...this.#watched],
      queue: waiting.slice(0, reportedKeysMax),
      queueLength: waiting.length,
    }
  }

  /** The first resource is `for`, and the others are `owns`. */
  *start(resources: readonly string[]): Task<void> {
    let pending = ''
    const expire = () => this.#parts.onSyncTimeout(pending)
    const timer = this.#env.clock.after(cacheSyncTimeout, expire, 'script.syncTimeout')
    for (const name of resources) {
      pending = name
      yield* this.#watch(name)
    }
    timer.cancel()
    // Adding a key again only adds a cause: the controller's start.
    for (const { key } of this.#queue.inspect()) this.#queue.add(key)
    this.#queue.demoteQueued()
    this.#isRunning = true
    this.#parts.log.info('Starting workers')
    startWorkers(this.#env, this.#queue, 1, (key) => this.#reconcile(key))
  }

  *#watch(name: string): Task<void> {
    const { caches, log } = this.#parts
    const [owner] = this.#watched
    const enqueue = (...objects: readonly KubeObject[]) => {
      const keys = objects.map((object) => (owner ? ownerKey(object, owner) : keyOf(object)))
      for (const key of new Set(keys)) if (key !== undefined) this.#queue.add(key)
    }
    const title = 'if kind is a CRD, it should be installed before calling Start'
    log.info(`Starting EventSource\t${name}`)
    for (const position = this.#watched.length; ;) {
      try {
        const resource = yield* caches.resourceNamed(name)
        this.#watched[position] = resource
        log.resolve(title)
        const store = yield* caches.storeOf(resource)
        return store.addHandler({ onAdd: enqueue, onUpdate: enqueue, onDelete: enqueue })
      } catch (error) {
        if (!(error instanceof CallError)) throw error
        log.error(title, error.message)
      }
      yield* wait(this.#env.clock.sleep(missingResourceRetry, 'script.discovery'))
    }
  }

  *#reconcile(key: string): Task<SyncResult> {
    const { script, history, log } = this.#parts
    const { causes, clock } = this.#env
    // The priority queue has one entry for a key, so an event replaces a pending requeue.
    this.#queue.cancelDelay(key)
    const request = splitKey(key)
    const [subject, title] = [`The reconcile of ${key}`, `Reconciler error\t${key}`]
    const object = {
      kind: this.#watched[0]!.kind,
      namespace: request.namespace ?? '',
      name: request.name,
    }
    causes.decide({ saw: `reconciled ${object.kind} ${object.name}`, reconciled: object })
    history.begin(key, clock.monotonic())
    const slow = `${subject} hasn't finished after ${slowReconcileSeconds}s, and holds up all other keys.`
    const warn = () => log.error(title, `${slow} It awaits ${history.awaited}.`)
    const timer = clock.after(seconds(slowReconcileSeconds), warn, 'script.slow')
    const completion = yield* wait(script.run('reconcile', request, subject))
    timer.cancel()
    log.resolve(title)
    const result = resultOf(completion)
    const { requeue, requeueAfter } = 'value' in completion ? completion.value : {}
    if (!result.ok) {
      log.error(title, result.error.message)
      const detail = parseError(result.error.message).message
      history.end('failed', detail)
      if (this.#queue.failures(key) >= routineFailuresMax) {
        const text = 'failed repeatedly to reconcile'
        causes.add({ ...this.#parts.sender, verb: 'reconcileFailed', object, text, detail })
      }
    } else if (result.requeueAfter) history.end('requeued', stringOf(requeueAfter))
    else if (requeue) {
      history.end('requeued')
      return { ok: false, error: localError('requeued with backoff') }
    } else history.end('done')
    return result
  }
}

/** `EnqueueRequestForOwner`. Undefined if the object's controller is of another kind. */
function ownerKey(
  object: KubeObject,
  { group, kind, namespaced }: ResourceRef,
): string | undefined {
  const owner = controllerOf(object)
  if (owner?.kind !== kind || (owner.apiVersion.split('/').at(-2) ?? '') !== group) return undefined
  const { namespace } = object.metadata
  return namespaced && namespace ? `${namespace}/${owner.name}` : owner.name
}

function resultOf(completion: CallOutcome): SyncResult {
  if ('error' in completion) return { ok: false, error: localError(completion.error) }
  const { requeueAfter } = completion.value
  const delay = requeueAfter ? parseGoDuration(stringOf(requeueAfter)) : 0
  if (typeof delay === 'string') {
    const message = `requeueAfter must be a duration such as '30s', not ${JSON.stringify(requeueAfter)}`
    return { ok: false, error: localError(message) }
  }
  return delay > 0
    ? { ok: true, requeueAfter: Math.min(Math.ceil(delay), requeueDelayMax) }
    : synced
}
