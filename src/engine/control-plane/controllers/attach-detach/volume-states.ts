import type { PersistentVolume, Pod } from '../../../api/generated/core-v1'
import { type CsiVolumeId, uniqueVolumeName } from '../../../api/storage/attachments'
import { type EventCause, unknownCause } from '../../../sim/causes'
import type { Micros } from '../../../sim/time'

/** A CSI volume, with what the controller still needs after its PersistentVolume is deleted. */
export interface CsiVolume extends CsiVolumeId {
  /** The name of the PersistentVolume. */
  readonly name: string
  readonly allowsMultiAttach: boolean
}

/** Undefined if the volume has no CSI source. */
export function csiVolumeOf({ metadata, spec }: PersistentVolume): CsiVolume | undefined {
  if (!spec.csi) return undefined
  const { driver, volumeHandle } = spec.csi
  const allowsMultiAttach = (spec.accessModes ?? []).some((mode) => mode.endsWith('Many'))
  return { name: metadata.name, driver, volumeHandle, allowsMultiAttach }
}

export type VolumeOperation = 'attach' | 'detach'

/** The desired and the actual state of one volume on one node. */
export interface VolumeState {
  volume: CsiVolume
  readonly node: string
  /** The pods that need the volume on the node, by key. */
  readonly pods: Map<string, Pod>
  /** `uncertain` lasts from the start of an operation until one succeeds. */
  attachment: 'detached' | 'uncertain' | 'attached'
  /** Whether the node's last known `volumesInUse` has the volume. */
  isInUse: boolean
  running: VolumeOperation | undefined
  /** The last operation, if it failed. Another of its type must wait until `retryAt`. */
  failure: { operation: VolumeOperation; delay: Micros; retryAt: Micros } | undefined
  /** Since when the volume has been attached without a pod that needs it. */
  detachRequestedAt: Micros | undefined
  hasReportedMultiAttach: boolean
  /** The last change of `pods`. */
  cause: EventCause
}

/**
 * The attach/detach controller's `DesiredStateOfWorld` and `ActualStateOfWorld`, in one table. It
 * has an entry while a pod needs a volume on a node, or the volume may be attached there.
 */
export class VolumeStates {
  /** By unique volume name, then by node. */
  readonly #byVolume = new Map<string, Map<string, VolumeState>>()
  readonly #byNode = new Map<string, Set<VolumeState>>()

  ofVolume(uniqueName: string): readonly VolumeState[] {
    return [...(this.#byVolume.get(uniqueName)?.values() ?? [])]
  }

  /** Undefined if the node has no volumes. */
  onNode(node: string): ReadonlySet<VolumeState> | undefined {
    return this.#byNode.get(node)
  }

  getOrAdd(volume: CsiVolume, node: string): VolumeState {
    const name = uniqueVolumeName(volume)
    const nodes = this.#byVolume.get(name) ?? new Map<string, VolumeState>()
    const state = nodes.get(node) ?? newVolumeState(volume, node)
    state.volume = volume
    this.#byVolume.set(name, nodes.set(node, state))
    this.#byNode.set(node, (this.#byNode.get(node) ?? new Set<VolumeState>()).add(state))
    return state
  }

  removeIfUnused(state: VolumeState): void {
    if (state.pods.size > 0 || state.attachment !== 'detached') return
    const name = uniqueVolumeName(state.volume)
    const [nodes, states] = [this.#byVolume.get(name), this.#byNode.get(state.node)]
    nodes?.delete(state.node)
    states?.delete(state)
    if (nodes?.size === 0) this.#byVolume.delete(name)
    if (states?.size === 0) this.#byNode.delete(state.node)
  }
}

export function newVolumeState(volume: CsiVolume, node: string): VolumeState {
  return {
    volume,
    node,
    pods: new Map(),
    attachment: 'detached',
    isInUse: false,
    running: undefined,
    failure: undefined,
    detachRequestedAt: undefined,
    hasReportedMultiAttach: false,
    cause: unknownCause,
  }
}
