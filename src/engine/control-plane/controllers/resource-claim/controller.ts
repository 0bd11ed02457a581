import type { Pod, PodResourceClaim } from '../../../api/generated/core-v1'
import type {
  ResourceClaim,
  ResourceClaimConsumerReference,
  ResourceClaimTemplate,
} from '../../../api/generated/resource-v1'
import {
  claimFinalizer,
  isReservedFor,
  podClaimName,
  withReservation,
} from '../../../api/kinds/devices/pod-claims'
import { controllerOf, keyOf } from '../../../api/object'
import { PODS, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Informer } from '../../../client/informer'
import { isNotFound, localError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import { type Task, wait } from '../../../sim/task'
import type { Controller, ControllerContext } from '../context'

const podClaimAnnotation = 'resource.kubernetes.io/pod-claim-name'
const workers = 50

/** Whether a pod will never run again. */
function isDone({ metadata, spec, status: { phase } }: Pod): boolean {
  if (phase === 'Succeeded' || phase === 'Failed') return true
  return !!metadata.deletionTimestamp && !spec.nodeName
}

/**
 * Creates the ResourceClaims of pods from their templates, and releases a claim's devices once no
 * pod uses them. Upstream's pkg/controller/resourceclaim.
 */
class ResourceClaimController {
  readonly #env: ControllerContext['env']
  readonly #client: ApiClient
  readonly #recorder: EventRecorder
  readonly #pods: Informer<Pod>
  readonly #claims: Informer<ResourceClaim>
  readonly #templates: Informer<ResourceClaimTemplate>

  constructor(context: ControllerContext) {
    this.#env = context.env
    this.#client = context.client('resource-claim-controller')
    this.#recorder = context.recorder(this.#client, 'resource_claim')
    this.#pods = context.informer(PODS)
    this.#claims = context.metadataInformer(RESOURCECLAIMS)
    this.#templates = context.metadataInformer(RESOURCECLAIMTEMPLATES)
  }

  *run(): Task<void> {
    for (const informer of [this.#claims, this.#templates]) {
      informer.start()
      yield* wait(informer.hasSynced)
    }
    const [podQueue, claimQueue] = [new WorkQueue(this.#env), new WorkQueue(this.#env)]
    const onPod = (pod: Pod) => {
      if (pod.spec.resourceClaims) podQueue.add(keyOf(pod))
      for (const claim of this.#claimsOf(pod)) claimQueue.add(keyOf(claim))
    }
    const queuePods = ({ metadata }: ResourceClaim | ResourceClaimTemplate) => {
      for (const pod of this.#pods.store.byIndex('namespace', metadata.namespace ?? '')) {
        if (pod.spec.resourceClaims) podQueue.add(keyOf(pod))
      }
    }
    const onClaim = (claim: ResourceClaim) => {
      claimQueue.add(keyOf(claim))
      if (!controllerOf(claim)) queuePods(claim)
    }
    this.#pods.store.addHandler({ onAdd: onPod, onUpdate: onPod, onDelete: onPod })
    this.#claims.store.addHandler({ onAdd: onClaim, onUpdate: onClaim, onDelete: queuePods })
    this.#templates.store.addHandler({ onAdd: queuePods })
    startWorkers(this.#env, podQueue, workers, (key) => this.#syncPod(key))
    startWorkers(this.#env, claimQueue, workers, (key) => this.#syncClaim(key))
  }

  #claimsOf(pod: Pod, entries = pod.spec.resourceClaims ?? []): ResourceClaim[] {
    const keys = entries.map((each) => `${pod.metadata.namespace}/${podClaimName(pod, each) ?? ''}`)
    return keys.flatMap((key) => this.#claims.store.get(key) ?? [])
  }

  *#syncPod(key: string): Task<SyncResult> {
    const pod = this.#pods.store.get(key)
    if (!pod || pod.metadata.deletionTimestamp || isDone(pod)) return synced
    for (const entry of pod.spec.resourceClaims ?? []) {
      if (entry.resourceClaimName || this.#claimsOf(pod, [entry]).length > 0) continue
      this.#env.causes.decide({ saw: 'saw a pod that needed a claim from a template' })
      const claim = yield* this.#findOrCreateClaim(pod, entry)
      if (typeof claim === 'string') {
        const message = `PodResourceClaim ${entry.name}: ${claim}`
        this.#recorder.event(pod, 'Warning', 'FailedResourceClaimCreation', message)
        return { ok: false, error: localError(message) }
      }
      const resourceClaimStatuses = [{ name: entry.name, resourceClaimName: claim.metadata.name }]
      const patch = { metadata: { uid: pod.metadata.uid }, status: { resourceClaimStatuses } }
      const target = { ...pod.metadata, subresource: 'status' }
      const patched = yield* this.#client.patch(PODS, target, 'strategic-merge', patch)
      if (!patched.ok) return patched
    }
    const claim = this.#claimsOf(pod).find((c) => c.status?.allocation && !isReservedFor(c, pod))
    if (!claim || !pod.spec.nodeName) return synced
    this.#env.causes.decide({ saw: 'saw a pod on a node without a reservation of its claim' })
    return yield* this.#client.updateStatus(RESOURCECLAIMS, withReservation(claim, pod))
  }

  /** Returns an error message on failure. */
  *#findOrCreateClaim(pod: Pod, entry: PodResourceClaim): Task<ResourceClaim | string> {
    const { namespace, name, uid } = pod.metadata
    const templateName = entry.resourceClaimTemplateName
    const template = this.#templates.store.get(`${namespace}/${templateName}`)
    if (!template) {
      return `resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`
    }
    // The informer may not have received the claim that an earlier sync created.
    const listed = yield* this.#client.list(RESOURCECLAIMS, { namespace })
    if (!listed.ok) return listed.error.message
    const existing = listed.value.items
      .filter((claim) => controllerOf(claim)?.uid === uid)
      .find(({ metadata }) => metadata.annotations?.[podClaimAnnotation] === entry.name)
    if (existing) return existing
    const { metadata: given, spec } = template.spec ?? {}
    const metadata = {
      namespace,
      generateName: `${name}-${entry.name}-`,
      labels: given?.labels,
      annotations: { ...given?.annotations, [podClaimAnnotation]: entry.name },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid, controller: true }],
    }
    const created = yield* this.#client.create(RESOURCECLAIMS, { metadata, spec })
    return created.ok ? created.value : `create ResourceClaim : ${created.error.message}`
  }

  *#syncClaim(key: string): Task<SyncResult> {
    const claim = this.#claims.store.get(key)
    if (!claim) return synced
    const { namespace, deletionTimestamp, finalizers = [] } = claim.metadata
    const before = claim.status?.reservedFor ?? []
    const reservedFor: ResourceClaimConsumerReference[] = []
    for (const consumer of before) {
      const { name, uid, resource } = consumer
      let pod = this.#pods.store.get(`${namespace}/${name}`)
      if (resource === 'pods' && pod?.metadata.uid !== uid) {
        const live = yield* this.#client.get(PODS, { namespace, name })
        if (!live.ok && !isNotFound(live.error)) return live
        pod = live.ok ? live.value : undefined
      }
      const isRunnable = pod?.metadata.uid === uid && !isDone(pod)
      if (isRunnable || resource !== 'pods') reservedFor.push(consumer)
    }
    this.#env.causes.decide({ saw: 'saw that a pod no longer needed its claim' })
    const canRelease = reservedFor.length === 0 && finalizers.includes(claimFinalizer)
    if (reservedFor.length < before.length || (canRelease && deletionTimestamp)) {
      const status = canRelease ? {} : { ...claim.status, reservedFor }
      const updated = yield* this.#client.updateStatus(RESOURCECLAIMS, { ...claim, status })
      if (!updated.ok || !canRelease) return updated
      const others = finalizers.filter((name) => name !== claimFinalizer)
      const metadata = { ...updated.value.metadata, finalizers: others }
      return yield* this.#client.update(RESOURCECLAIMS, { ...updated.value, metadata })
    }
    // The garbage collector deletes the claims of a pod that is gone.
    const owner = controllerOf(claim)
    const pod = owner?.kind === 'Pod' && this.#pods.store.get(`${namespace}/${owner.name}`)
    if (!pod || !isDone(pod) || reservedFor.length > 0 || deletionTimestamp) return synced
    return yield* this.#client.delete(RESOURCECLAIMS, claim.metadata)
  }
}

/** Starts the controller when the first claim, or pod with claims, appears. */
export const resourceClaimController: Controller = {
  name: 'resourceclaim-controller',
  setup(context) {
    const pods = context.informer(PODS).store
    let hasStarted = false
    const start = () => {
      if (!hasStarted) context.env.spawn(new ResourceClaimController(context).run())
      hasStarted = true
    }
    return () => {
      pods.addHandler({ onAdd: ({ spec }) => spec.resourceClaims && start() })
      // The garbage collector runs this informer anyway.
      context.metadataInformer(RESOURCECLAIMS).store.addHandler({ onAdd: start })
    }
  },
}
