import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
} from '../../api/generated/core-v1'
import { type KubeObject, keyOf } from '../../api/object'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../api/resources'
import { isClaimBound, storageAnnotations, withAnnotations } from '../../api/storage/claims'
import { isAccessibleFrom, withClaimRef } from '../../api/storage/matching'
import type { ApiClient } from '../../client/api-client'
import { versionCause } from '../../client/causes'
import { explain, withCause } from '../../client/decisions'
import { mergeCauses } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, minutes, seconds } from '../../sim/time'
import type { InformerListers, Lister } from './listers'
import type { PodInfo } from './node-info'
import { classifyClaims, findPodVolumes } from './pod-volumes'

const { selectedNode } = storageAnnotations
/** The plugin's `bindTimeoutSeconds`. */
const bindTimeout: Micros = minutes(10)
const pollInterval: Micros = seconds(1)

/** The volumes and claims of one pod, as the scheduler is about to write them. */
export interface Reservation {
  readonly pod: Pod
  readonly node: string
  /** The existing volumes, each with a `claimRef` to one of the pod's claims. */
  readonly volumes: readonly PersistentVolume[]
  /** The claims that need a new volume, each with the node in its annotations. */
  readonly claims: readonly PersistentVolumeClaim[]
  /** The keys of all claims that must become bound. */
  readonly claimKeys: readonly string[]
}

interface VolumeBinderOptions {
  readonly client: ApiClient
  readonly listers: InformerListers
  readonly nodes: Lister<Node>
  readonly pods: Lister<Pod>
}

/**
 * Reserve and PreBind of kube-scheduler's VolumeBinding plugin: `AssumePodVolumes` and
 * `BindPodVolumes`. The scheduler only starts a binding. It writes a volume's `claimRef` or a
 * claim's selected node, and then waits for the binder and the provisioner.
 */
export class VolumeBinder {
  readonly #env: ProcessEnv
  readonly #options: VolumeBinderOptions

  constructor(env: ProcessEnv, options: VolumeBinderOptions) {
    this.#env = env
    this.#options = options
  }

  /**
   * Takes the volumes that the filter found on the node, so that the next pod finds them taken.
   * Undefined if all of the pod's claims are bound.
   */
  reserve({ pod, claimKeys }: PodInfo, node: string): Reservation | undefined {
    if (claimKeys.length === 0) return undefined
    const { listers, nodes } = this.#options
    const podClaims = classifyClaims(claimKeys, listers)
    const found = findPodVolumes(podClaims, nodes.get(node) as Node, listers)
    if (typeof found === 'string') throw new Error(`${node} passed the filter, but ${found}`)
    if (podClaims.delayed.length === 0) return undefined
    const volumes = found.bindings.map(({ volume, claim }) => withClaimRef(volume, claim))
    const claims = found.provisions.map((claim) => withAnnotations(claim, { [selectedNode]: node }))
    for (const volume of volumes) listers.volumes.assume(volume)
    for (const claim of claims) listers.claims.assume(claim)
    const keys = podClaims.delayed.map(({ claim }) => keyOf(claim))
    return { pod, node, volumes, claims, claimKeys: keys }
  }

  /** Returns an error, or undefined once all of the pod's claims are bound. */
  *bind(reservation: Reservation): Task<string | undefined> {
    const { causes } = this.#env
    const { pod, node, volumes, claims, claimKeys } = reservation
    const { listers } = this.#options
    const saw = `chose ${node} for ${pod.metadata.name}, whose claim had no volume yet`
    const written = yield* withCause(causes, explain(saw, causes.current), this.#write(reservation))
    const error = typeof written === 'string' ? written : yield* this.#waitUntilBound(written)
    for (const volume of volumes) listers.volumes.restore(volume)
    for (const claim of claims) listers.claims.restore(claim)
    for (const claim of claimKeys.flatMap((key) => listers.claims.get(key) ?? [])) {
      causes.current = mergeCauses(causes.current, versionCause(causes, claim))
    }
    return error
  }

  /** Returns the reservation with the versions that were stored, or an error. */
  *#write(reservation: Reservation): Task<Reservation | string> {
    const { client } = this.#options
    const volumes: PersistentVolume[] = []
    const claims: PersistentVolumeClaim[] = []
    for (const volume of reservation.volumes) {
      const written = yield* client.update(PERSISTENTVOLUMES, volume)
      if (!written.ok) return written.error.message
      volumes.push(written.value)
    }
    for (const claim of reservation.claims) {
      const written = yield* client.update(PERSISTENTVOLUMECLAIMS, claim)
      if (!written.ok) return written.error.message
      claims.push(written.value)
    }
    return { ...reservation, volumes, claims }
  }

  *#waitUntilBound(reservation: Reservation): Task<string | undefined> {
    for (let waited = 0; waited < bindTimeout; waited += pollInterval) {
      yield* wait(this.#env.clock.sleep(pollInterval, 'scheduler.volumes'))
      const state = this.#check(reservation)
      if (state === 'bound') return undefined
      if (state !== 'waiting') return `binding volumes: ${state.error}`
    }
    return 'binding volumes: context deadline exceeded'
  }

  /** Upstream's `checkBindings`. Reads the informers' stores, without assumed objects. */
  #check(reservation: Reservation): 'bound' | 'waiting' | { readonly error: string } {
    const { listers, nodes, pods } = this.#options
    const { pod, node: nodeName } = reservation
    const node = nodes.get(nodeName)
    if (!node) return { error: `failed to get node "${nodeName}": node "${nodeName}" not found` }
    if (pods.get(keyOf(pod))?.metadata.uid !== pod.metadata.uid) {
      return { error: `pod does not exist any more: pod "${pod.metadata.name}" not found` }
    }
    for (const written of reservation.volumes) {
      const { name } = written.metadata
      const volume = listers.volumes.store.get(name)
      if (!volume)
        return { error: `failed to check binding: could not find v1.PersistentVolume "${name}"` }
      if (isOlder(volume, written)) return 'waiting'
      if (!volume.spec.claimRef?.uid) return { error: `ClaimRef got reset for pv "${name}"` }
    }
    for (const key of reservation.claimKeys) {
      const claim = listers.claims.store.get(key)
      const written = reservation.claims.find((other) => keyOf(other) === key)
      if (!claim) {
        const subject = written ? 'provisioning pvc' : 'binding'
        return {
          error: `failed to check ${subject}: could not find v1.PersistentVolumeClaim "${key}"`,
        }
      }
      if (written && isOlder(claim, written)) return 'waiting'
      // A provisioner removes the annotation to make the scheduler choose again.
      if (written && claim.metadata.annotations?.[selectedNode] !== nodeName) {
        return { error: `provisioning failed for PVC "${claim.metadata.name}"` }
      }
      const volume = listers.volumes.store.get(claim.spec.volumeName ?? '')
      if (!volume || !isClaimBound(claim)) return 'waiting'
      if (!isAccessibleFrom(volume, node)) {
        const subject = `pv "${volume.metadata.name}" node affinity`
        return {
          error: `${subject} doesn't match node "${nodeName}": no matching NodeSelectorTerms`,
        }
      }
    }
    return 'bound'
  }
}

const isOlder = (a: KubeObject, b: KubeObject): boolean =>
  Number(a.metadata.resourceVersion) < Number(b.metadata.resourceVersion)
