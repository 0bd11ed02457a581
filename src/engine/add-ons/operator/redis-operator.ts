import type { StatefulSet } from '../../api/generated/apps-v1'
import type { Service } from '../../api/generated/core-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { formatTime } from '../../api/machinery/time'
import {
  controllerOf,
  type KubeObject,
  keyOf,
  type ResourceRef,
  resourcePath,
} from '../../api/object'
import { SERVICES, STATEFULSETS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { EventRecorder } from '../../client/event-recorder'
import { InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import type { Result } from '../../client/request'
import { ignoreNotFound, isNotFound } from '../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../client/work-queue'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import type { Task } from '../../sim/task'
import { inClusterClient } from '../in-cluster/client'
import {
  managedBySelector,
  operatorName,
  REDISES,
  type Redis,
  serviceFor,
  statefulSetFor,
  statusFor,
} from './redis'

/**
 * A small operator, shaped like Kubernetes' sample-controller: it turns each `Redis` object into a
 * StatefulSet and a Service, and reports their state in the object's status.
 */
export function redisOperator(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => new RedisOperator(env, context, server)
}

class RedisOperator implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet
  readonly #redises: Reflector<Redis>
  readonly #queue: WorkQueue

  constructor(env: ProcessEnv, context: PodProgramContext, server: string) {
    this.#env = env
    this.#context = context
    this.#client = inClusterClient(env, context, { server, userAgent: `${operatorName}/v1.0.0` })
    this.#recorder = new EventRecorder(env, this.#client, operatorName)
    this.#queue = new WorkQueue(env)
    this.#informers = new InformerSet(env, this.#client, (_, text) => this.#log('ERROR', text))
    this.#redises = this.#informers.for(REDISES).store
  }

  start(): void {
    const enqueue = (redis: Redis) => this.#queue.add(keyOf(redis))
    this.#redises.addHandler({ onAdd: enqueue, onUpdate: enqueue })
    const enqueueOwner = (object: KubeObject) => {
      const owner = controllerOf(object)
      if (owner?.kind === REDISES.kind)
        this.#queue.add(`${object.metadata.namespace}/${owner.name}`)
    }
    for (const ref of [SERVICES, STATEFULSETS] as readonly ResourceRef[]) {
      this.#owned(ref).addHandler({ onUpdate: enqueueOwner, onDelete: enqueueOwner })
    }
    this.#informers.start()
    this.#env.spawn(this.#run())
  }

  #owned<T extends KubeObject>(ref: ResourceRef<T>): Reflector<T> {
    return this.#informers.for(ref, { labelSelector: managedBySelector }).store
  }

  *#run(): Task<void> {
    this.#log('INFO', 'Waiting for caches to sync')
    yield* this.#informers.waitForCacheSync()
    this.#log('INFO', 'Starting workers')
    startWorkers(this.#env, this.#queue, 1, (key) => this.#syncAndReport(key))
  }

  *#syncAndReport(key: string): Task<SyncResult> {
    const redis = this.#redises.get(key)
    if (!redis || redis.metadata.deletionTimestamp) return synced
    const result = yield* this.#sync(redis)
    if (result.ok) return synced
    this.#log('ERROR', `Reconciler error for ${key}: ${result.error.message}`)
    this.#recorder.event(redis, 'Warning', 'ReconcileFailed', result.error.message)
    return result
  }

  *#sync(redis: Redis): Task<SyncResult> {
    const service = yield* this.#apply<Service>(redis, SERVICES, serviceFor(redis))
    if (!service.ok) return service
    const set = yield* this.#apply<StatefulSet>(redis, STATEFULSETS, statefulSetFor(redis))
    if (!set.ok) return set
    const status = statusFor(redis, set.value, formatTime(this.#env.clock.wall()))
    if (semanticEqual(status, redis.status)) return synced
    this.#env.causes.decide({ saw: `counted ${status?.readyReplicas} ready pods` })
    const { namespace, name } = redis.metadata
    const target = { namespace, name, subresource: 'status' }
    return ignoreNotFound(yield* this.#client.patch(REDISES, target, 'merge', { status }))
  }

  /**
   * Creates or corrects an owned object by server-side apply, which writes nothing if the object
   * already matches. Fails if the name belongs to an object that this Redis doesn't own.
   */
  *#apply<T extends KubeObject>(redis: Redis, ref: ResourceRef<T>, body: object): Task<Result<T>> {
    const { namespace, name, uid } = redis.metadata
    const cached = this.#owned(ref).get(keyOf(redis))
    const found = cached ? undefined : yield* this.#client.get(ref, { namespace, name })
    if (found && !found.ok && !isNotFound(found.error)) return found
    const before = found?.ok ? found.value : cached
    if (before && controllerOf(before)?.uid !== uid) {
      const message = `${ref.kind} "${name}" already exists and is not managed by this Redis`
      return { ok: false, error: { code: 409, reason: 'AlreadyExists', message } }
    }
    const problem = before ? `a ${ref.kind} that differed from` : `no ${ref.kind} for`
    this.#env.causes.decide({ saw: `found ${problem} Redis ${name}` })
    const applied = yield* this.#client.request<T>({
      method: 'PATCH',
      path: resourcePath(ref, { namespace, name }),
      query: { fieldManager: operatorName, force: 'true' },
      contentType: 'application/apply-patch+yaml',
      body,
    })
    if (!applied.ok) return applied
    if (!before || applied.value.metadata.generation !== before.metadata.generation) {
      const reason = before ? 'Updated' : 'Created'
      this.#log('INFO', `${reason} ${ref.kind} ${keyOf(redis)}`)
      this.#recorder.event(redis, 'Normal', reason, `${reason} ${ref.kind} ${name}`)
    }
    return applied
  }

  #log(level: 'INFO' | 'ERROR', text: string): void {
    this.#context.print(`${formatTime(this.#env.clock.wall())}\t${level}\t${text}`)
  }
}
