import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../api/generated/core-v1'
import type { CSIDriver } from '../../../api/generated/storage-v1'
import { keyOf } from '../../../api/object'
import { CSIDRIVERS, PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES, PODS } from '../../../api/resources'
import { claimKeysOf, claimNameOf, ephemeralOwnerError } from '../../../api/storage/claims'
import { claimKeyOf } from '../../../api/storage/matching'
import type { Reflector } from '../../../client/reflector'
import type { CauseRecord } from '../../../sim/causes'
import type { ControllerContext } from '../context'
import { PodsByClaim } from '../pods-by-claim'
import { needsVolumes } from './plan'
import { type CsiVolume, csiVolumeOf, type VolumeState, type VolumeStates } from './volume-states'

/**
 * Records which scheduled pods need which volumes attached: the attach/detach controller's
 * `ProcessPodVolumes` and `DesiredStateOfWorldPopulator`.
 */
export class Populator {
  readonly #causes: CauseRecord
  readonly #states: VolumeStates
  readonly #onChange: (state: VolumeState) => void
  readonly #claims: Reflector<PersistentVolumeClaim>
  readonly #volumes: Reflector<PersistentVolume>
  readonly #drivers: Reflector<CSIDriver>
  /** The states that have each pod, by the pod's key. */
  readonly #statesByPod = new Map<string, Set<VolumeState>>()

  constructor(
    context: ControllerContext,
    states: VolumeStates,
    onChange: (state: VolumeState) => void,
  ) {
    this.#causes = context.env.causes
    this.#states = states
    this.#onChange = onChange
    this.#claims = context.informer(PERSISTENTVOLUMECLAIMS).store
    this.#volumes = context.informer(PERSISTENTVOLUMES).store
    this.#drivers = context.informer(CSIDRIVERS).store
    const pods = context.informer(PODS).store
    const podsByClaim = new PodsByClaim(pods)
    const syncPod = (pod: Pod) => this.#syncPod(pod)
    const syncClaim = (claim: PersistentVolumeClaim) =>
      podsByClaim.get(keyOf(claim)).forEach(syncPod)
    const syncVolume = (volume: PersistentVolume) =>
      podsByClaim.get(claimKeyOf(volume)).forEach(syncPod)
    const syncAll = () => [...this.#claims.values()].forEach(syncClaim)
    pods.addHandler({ onAdd: syncPod, onUpdate: syncPod, onDelete: (pod) => this.#release(pod) })
    this.#claims.addHandler({ onAdd: syncClaim, onUpdate: syncClaim })
    this.#volumes.addHandler({ onAdd: syncVolume, onUpdate: syncVolume })
    this.#drivers.addHandler({ onAdd: syncAll, onDelete: syncAll })
  }

  /** A volume stays with a pod even if its claim or PersistentVolume is removed by force. */
  #syncPod(pod: Pod): void {
    const { nodeName } = pod.spec
    if (!nodeName || claimKeysOf(pod).length === 0) return
    const isNeeded = needsVolumes(pod)
    this.#release(pod, ({ volume }) => !isNeeded || !this.#requiresAttach(volume))
    if (!isNeeded) return
    const key = keyOf(pod)
    for (const volume of this.#volumesOf(pod)) {
      const state = this.#states.getOrAdd(volume, nodeName)
      if (state.pods.has(key)) continue
      state.pods.set(key, pod)
      state.detachRequestedAt = undefined
      this.#statesByPod.set(key, (this.#statesByPod.get(key) ?? new Set<VolumeState>()).add(state))
      this.#notify(state)
    }
  }

  #release(pod: Pod, shouldRelease: (state: VolumeState) => boolean = () => true): void {
    if (this.#statesByPod.size === 0) return
    const key = keyOf(pod)
    const states = this.#statesByPod.get(key) ?? new Set()
    for (const state of [...states].filter(shouldRelease)) {
      states.delete(state)
      state.pods.delete(key)
      if (state.pods.size === 0) state.hasReportedMultiAttach = false
      this.#notify(state)
    }
    if (states.size === 0) this.#statesByPod.delete(key)
  }

  #notify(state: VolumeState): void {
    state.cause = this.#causes.current
    this.#onChange(state)
  }

  /** Returns the volumes of a pod's bound claims that must be attached. */
  #volumesOf(pod: Pod): CsiVolume[] {
    return (pod.spec.volumes ?? []).flatMap((source) => {
      const claim = this.#claims.get(`${pod.metadata.namespace}/${claimNameOf(pod, source) ?? ''}`)
      if (claim?.status?.phase !== 'Bound') return []
      if (source.ephemeral && ephemeralOwnerError(pod, claim)) return []
      const bound = this.#volumes.get(claim.spec.volumeName ?? '')
      if (!bound || bound.spec.claimRef?.uid !== claim.metadata.uid) return []
      const volume = csiVolumeOf(bound)
      return volume && this.#requiresAttach(volume) ? [volume] : []
    })
  }

  /** A driver without a CSIDriver object does require it. */
  #requiresAttach({ driver }: CsiVolume): boolean {
    return this.#drivers.get(driver)?.spec.attachRequired !== false
  }
}
