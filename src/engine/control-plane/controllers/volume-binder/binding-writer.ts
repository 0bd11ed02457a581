import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeClaimStatus,
} from '../../../api/generated/core-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES } from '../../../api/resources'
import { hasAnnotation, storageAnnotations, withAnnotations } from '../../../api/storage/claims'
import { withClaimRef } from '../../../api/storage/matching'
import type { ApiClient } from '../../../client/api-client'
import { AssumeCache } from '../../../client/assume-cache'
import type { EventRecorder } from '../../../client/event-recorder'
import type { Result } from '../../../client/request'
import type { Task } from '../../../sim/task'
import type { ControllerContext } from '../context'
import type { BinderEvent } from './plan-claim'

const { bindCompleted, boundByController } = storageAnnotations

/**
 * The binder's writes: upstream's `bind`, `unbindVolume`, `updateVolumePhase` and
 * `updateClaimStatus`. Each skips what is already written, so a sync can resume after any failure.
 * The results go into the caches at once, so that the next claim doesn't choose the same volume.
 */
export class BindingWriter {
  readonly client: ApiClient
  readonly volumes: AssumeCache<PersistentVolume>
  readonly claims: AssumeCache<PersistentVolumeClaim>
  readonly #recorder: EventRecorder

  constructor(context: ControllerContext) {
    this.client = context.client('persistent-volume-binder')
    this.#recorder = context.recorder(this.client, 'persistentvolume-controller')
    this.volumes = new AssumeCache(context.informer(PERSISTENTVOLUMES).store)
    this.claims = new AssumeCache(context.informer(PERSISTENTVOLUMECLAIMS).store)
  }

  recordEvent(object: PersistentVolume | PersistentVolumeClaim, event: BinderEvent): void {
    this.#recorder.event(object, event.type, event.reason, event.message)
  }

  /** Binds in four writes. The volume's comes first, and fails if another claim has taken it. */
  *bind(volume: PersistentVolume, claim: PersistentVolumeClaim): Task<Result<unknown>> {
    const reserved = yield* this.#updateVolume(volume, withClaimRef(volume, claim))
    if (!reserved.ok) return reserved
    const bound = yield* this.setVolumePhase(reserved.value, 'Bound')
    if (!bound.ok) return bound
    const named = yield* this.updateClaim(claim, withVolumeName(claim, volume.metadata.name))
    if (!named.ok) return named
    return yield* this.#setClaimStatus(named.value, boundStatus(named.value, bound.value))
  }

  /** Makes a volume Available again. It stays reserved if the user wrote its `claimRef`. */
  *unbind(volume: PersistentVolume): Task<Result<unknown>> {
    const { [boundByController]: mark, ...annotations } = volume.metadata.annotations ?? {}
    const claimRef = mark === undefined ? { ...volume.spec.claimRef, uid: undefined } : undefined
    const metadata = { ...volume.metadata, annotations }
    const unbound = { ...volume, metadata, spec: { ...volume.spec, claimRef } }
    const written = yield* this.#updateVolume(volume, unbound)
    return written.ok ? yield* this.setVolumePhase(written.value, 'Available') : written
  }

  /** Changes a volume's phase. The event is recorded, and is the message, only if it changes. */
  *setVolumePhase(
    volume: PersistentVolume,
    phase: string,
    event?: BinderEvent,
  ): Task<Result<PersistentVolume>> {
    if (volume.status?.phase === phase) return { ok: true, value: volume }
    const status = { ...volume.status, phase, message: event?.message }
    const written = yield* this.#updateVolume(volume, { ...volume, status }, 'status')
    if (written.ok && event) this.recordEvent(written.value, event)
    return written
  }

  /** Marks a claim as having no volume. */
  setClaimPhase(claim: PersistentVolumeClaim, phase: 'Pending' | 'Lost'): Task<Result<unknown>> {
    const { accessModes, capacity, currentVolumeAttributesClassName, ...rest } = claim.status ?? {}
    return this.#setClaimStatus(claim, { ...rest, phase })
  }

  *updateClaim(
    old: PersistentVolumeClaim,
    claim: PersistentVolumeClaim,
    subresource?: string,
  ): Task<Result<PersistentVolumeClaim>> {
    if (claim === old) return { ok: true, value: old }
    const written = yield* this.client.update(PERSISTENTVOLUMECLAIMS, claim, subresource)
    if (written.ok) this.claims.assume(written.value)
    return written
  }

  #setClaimStatus(
    claim: PersistentVolumeClaim,
    status: PersistentVolumeClaimStatus,
  ): Task<Result<unknown>> {
    const next = semanticEqual(claim.status, status) ? claim : { ...claim, status }
    return this.updateClaim(claim, next, 'status')
  }

  *#updateVolume(
    old: PersistentVolume,
    volume: PersistentVolume,
    subresource?: string,
  ): Task<Result<PersistentVolume>> {
    if (volume === old) return { ok: true, value: old }
    const written = yield* this.client.update(PERSISTENTVOLUMES, volume, subresource)
    if (written.ok) this.volumes.assume(written.value)
    return written
  }
}

function withVolumeName(claim: PersistentVolumeClaim, volumeName: string): PersistentVolumeClaim {
  if (claim.spec.volumeName !== volumeName) {
    const named = { ...claim, spec: { ...claim.spec, volumeName } }
    return withAnnotations(named, { [bindCompleted]: 'yes', [boundByController]: 'yes' })
  }
  if (hasAnnotation(claim, bindCompleted)) return claim
  return withAnnotations(claim, { [bindCompleted]: 'yes' })
}

/** Copies the capacity only at binding, because during an expansion the volume grows first. */
function boundStatus(
  { status }: PersistentVolumeClaim,
  { spec }: PersistentVolume,
): PersistentVolumeClaimStatus {
  const { accessModes, capacity, volumeAttributesClassName } = spec
  if (status?.phase === 'Bound') return { ...status, accessModes }
  const bound = { ...status, phase: 'Bound', accessModes, capacity }
  if (status?.phase !== 'Pending') return bound
  return { ...bound, currentVolumeAttributesClassName: volumeAttributesClassName }
}
