import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1'
import type { StorageClass } from '../../api/generated/storage-v1'
import { type KubeObject, keyOf, type ResourceRef } from '../../api/object'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, STORAGECLASSES } from '../../api/resources'
import { classNameOf, storageAnnotations } from '../../api/storage/claims'
import type { ApiClient } from '../../client/api-client'
import { EventRecorder } from '../../client/event-recorder'
import { InformerSet } from '../../client/informer'
import { ignoreNotFound, isAlreadyExists, isNotFound, syncError } from '../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../client/work-queue'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv } from '../../sim/process'
import type { Task } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Logger } from '../in-cluster/logger'

/** The upstream library's defaults. */
const retryDelays = { first: seconds(15), max: seconds(1000) }
const workerCount = 4

export interface ProvisionerPod {
  readonly env: ProcessEnv
  readonly context: PodProgramContext
  readonly client: ApiClient
  readonly log: Logger
}

export interface VolumeRequest {
  readonly name: string
  readonly claim: PersistentVolumeClaim
  readonly storageClass: StorageClass
  /** The scheduler's choice. Undefined if the class binds at once. */
  readonly node: string | undefined
}

/** Creates and removes the directories of volumes. A returned string is an error message. */
export interface LocalProvisioner {
  readonly name: string
  provision(request: VolumeRequest): Task<{ annotations: object; spec: object } | string>
  delete(volume: PersistentVolume): Task<string | undefined>
}

/** The `ProvisionController` of sig-storage-lib-external-provisioner, without leader election. */
export class ProvisionController implements MachineProcess {
  readonly #pod: ProvisionerPod
  readonly #provisioner: LocalProvisioner
  readonly #recorder: EventRecorder
  readonly #informers: InformerSet

  constructor(pod: ProvisionerPod, provisioner: LocalProvisioner) {
    const { env, client, context, log } = pod
    const { name, uid } = context.pod
    this.#pod = pod
    this.#provisioner = provisioner
    this.#recorder = new EventRecorder(env, client, `${provisioner.name}_${name}_${uid}`)
    this.#informers = new InformerSet(env, client, (_, text) => log.errorLine(text))
  }

  start(): void {
    this.#reconcile(PERSISTENTVOLUMECLAIMS, (claim) => this.#syncClaim(claim))
    this.#reconcile(PERSISTENTVOLUMES, (volume) => this.#syncVolume(volume))
    this.#informers.start()
    this.#pod.log.info('Started provisioner controller', { component: this.#provisioner.name })
  }

  #reconcile<T extends KubeObject>(ref: ResourceRef<T>, sync: (object: T) => Task<SyncResult>) {
    const { env } = this.#pod
    const { store } = this.#informers.for(ref)
    const queue = new WorkQueue(env, retryDelays)
    const enqueue = (object: T) => queue.add(keyOf(object))
    store.addHandler({ onAdd: enqueue, onUpdate: enqueue })
    startWorkers(env, queue, workerCount, function* (key) {
      const object = store.get(key)
      return object ? yield* sync(object) : synced
    })
  }

  *#syncClaim(claim: PersistentVolumeClaim): Task<SyncResult> {
    const { client } = this.#pod
    const { uid, annotations = {} } = claim.metadata
    const isOurs = annotations[storageAnnotations.provisioner] === this.#provisioner.name
    if (!isOurs || claim.spec.volumeName) return synced
    const name = `pvc-${uid}`
    const existing = yield* client.get(PERSISTENTVOLUMES, { name })
    if (existing.ok || !isNotFound(existing.error)) return existing
    const found = yield* client.get(STORAGECLASSES, { name: classNameOf(claim) })
    if (!found.ok) return found
    const node = annotations[storageAnnotations.selectedNode]
    if (found.value.volumeBindingMode === 'WaitForFirstConsumer' && !node) return synced
    return yield* this.#provision({ name, claim, storageClass: found.value, node })
  }

  *#provision(request: VolumeRequest): Task<SyncResult> {
    const { claim, storageClass } = request
    const { namespace, name, uid, resourceVersion } = claim.metadata
    const provisioner = this.#provisioner
    if (claim.spec.volumeMode === 'Block') {
      const message = `${provisioner.name} does not support block volume provisioning`
      return this.#fail(claim, 'ProvisioningFailed', message)
    }
    const started = `External provisioner is provisioning volume for claim "${keyOf(claim)}"`
    this.#recorder.event(claim, 'Normal', 'Provisioning', started)
    this.#pod.env.causes.decide({ saw: `saw that the claim ${name} needed a volume` })
    const volume = yield* provisioner.provision(request)
    if (typeof volume === 'string') {
      const message = `failed to provision volume with StorageClass "${classNameOf(claim)}": ${volume}`
      return this.#fail(claim, 'ProvisioningFailed', message)
    }
    const { kind } = PERSISTENTVOLUMECLAIMS
    const created = yield* this.#pod.client.create(PERSISTENTVOLUMES, {
      metadata: {
        name: request.name,
        annotations: {
          ...volume.annotations,
          [storageAnnotations.provisionedBy]: provisioner.name,
        },
      },
      spec: {
        ...volume.spec,
        accessModes: claim.spec.accessModes,
        capacity: { storage: claim.spec.resources?.requests?.storage },
        claimRef: { apiVersion: 'v1', kind, namespace, name, uid, resourceVersion },
        persistentVolumeReclaimPolicy: storageClass.reclaimPolicy,
        storageClassName: classNameOf(claim),
      },
    })
    if (!created.ok && !isAlreadyExists(created.error))
      return this.#fail(claim, 'ProvisioningFailed', created.error.message)
    const succeeded = `Successfully provisioned volume ${request.name}`
    this.#recorder.event(claim, 'Normal', 'ProvisioningSucceeded', succeeded)
    return synced
  }

  *#syncVolume(volume: PersistentVolume): Task<SyncResult> {
    const { name, annotations, deletionTimestamp } = volume.metadata
    const isOurs = annotations?.[storageAnnotations.provisionedBy] === this.#provisioner.name
    if (!isOurs || deletionTimestamp || volume.status?.phase !== 'Released') return synced
    if (volume.spec.persistentVolumeReclaimPolicy !== 'Delete') return synced
    this.#pod.env.causes.decide({ saw: `saw that the volume ${name} was released` })
    const error = yield* this.#provisioner.delete(volume)
    if (error) return this.#fail(volume, 'VolumeFailedDelete', error)
    return ignoreNotFound(yield* this.#pod.client.delete(PERSISTENTVOLUMES, { name }))
  }

  #fail(object: KubeObject, reason: string, message: string): SyncResult {
    this.#recorder.event(object, 'Warning', reason, message)
    this.#pod.log.errorLine(message)
    return syncError(message)
  }
}
