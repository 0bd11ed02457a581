import type { PersistentVolume } from '../../../api/generated/core-v1'
import type { CsiResult } from '../../../client/csi-node'
import type { StepObject } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type {
  BackendDisk,
  DiskError,
  DiskOperation,
  DiskOperations,
  DiskResult,
  NewDisk,
} from '../backend/api'
import { driverFlavorOf } from '../flavors'
import type { DriverOptions } from '../options'

/** The sidecars' `--timeout` for a call to the driver. The backend's operation continues after it. */
const callTimeout: Micros = seconds(60)

/** The access modes that a disk can't offer, with their names in CSI. */
const multiNodeModes: { readonly [mode: string]: string } = {
  ReadWriteMany: 'MULTI_NODE_MULTI_WRITER',
  ReadOnlyMany: 'MULTI_NODE_READER_ONLY',
}

const grpcCodes: { readonly [code in DiskError['code']]: string } = {
  NotFound: 'NotFound',
  InvalidParameter: 'InvalidArgument',
  InvalidSize: 'OutOfRange',
  VolumeInUse: 'FailedPrecondition',
  LimitExceeded: 'ResourceExhausted',
  RequestLimitExceeded: 'Internal',
  InternalError: 'Internal',
}

/** How a claim or volume is to be used: CSI's `VolumeCapability`. */
interface Capabilities {
  readonly accessModes?: readonly string[] | undefined
}

/** A request to the backend, as the cause record and the driver's errors describe it. */
interface CallDescription {
  readonly object: StepObject
  /** What the backend is to do: `attach the disk to worker-1`. */
  readonly action: string
  /** The start of the error message. */
  readonly failure: string
}

const handleOf = (volume: PersistentVolume): string => volume.spec.csi?.volumeHandle ?? ''
const volumeObject = (name: string) => ({ kind: 'PersistentVolume', namespace: '', name })

/** The driver's CSI `Controller` service, which turns each call into a request to the backend. */
export class ControllerService {
  readonly #env: ProcessEnv
  readonly #options: DriverOptions
  readonly #actor: string

  /** `actor` is the caller's name in the cause record. */
  constructor(env: ProcessEnv, options: DriverOptions, actor: string) {
    this.#env = env
    this.#options = options
    this.#actor = actor
  }

  *createVolume(disk: NewDisk, capabilities: Capabilities): Task<CsiResult<BackendDisk>> {
    const [namespace = '', name = ''] = disk.claim.split('/')
    return (
      this.#validate(capabilities) ??
      (yield* this.#call('createDisk', disk, {
        object: { kind: 'PersistentVolumeClaim', namespace, name },
        action: `create a disk for the claim ${name}${disk.zone ? ` in zone ${disk.zone}` : ''}`,
        failure: `Could not create volume "${disk.name}"`,
      }))
    )
  }

  deleteVolume(volume: PersistentVolume): Task<CsiResult<null>> {
    const params = { id: handleOf(volume) }
    return this.#call('deleteDisk', params, {
      object: volumeObject(volume.metadata.name),
      action: 'delete the disk',
      failure: `Could not delete volume "${params.id}"`,
    })
  }

  *controllerPublishVolume(
    volume: PersistentVolume,
    nodeId: string,
  ): Task<CsiResult<{ readonly devicePath: string }>> {
    const params = { id: handleOf(volume), machine: nodeId }
    return (
      this.#validate(volume.spec) ??
      (yield* this.#call('attachDisk', params, {
        object: volumeObject(volume.metadata.name),
        action: `attach the disk to ${nodeId}`,
        failure: `Could not attach volume "${params.id}" to node "${nodeId}"`,
      }))
    )
  }

  controllerUnpublishVolume(volume: PersistentVolume, nodeId: string): Task<CsiResult<null>> {
    const params = { id: handleOf(volume), machine: nodeId }
    return this.#call('detachDisk', params, {
      object: volumeObject(volume.metadata.name),
      action: `detach the disk from ${nodeId}`,
      failure: `Could not detach volume "${params.id}" from node "${nodeId}"`,
    })
  }

  controllerExpandVolume(
    volume: PersistentVolume,
    sizeBytes: number,
  ): Task<CsiResult<BackendDisk>> {
    const params = { id: handleOf(volume), sizeBytes }
    return this.#call('expandDisk', params, {
      object: volumeObject(volume.metadata.name),
      action: 'expand the disk',
      failure: `Could not resize volume "${params.id}"`,
    })
  }

  /** Returns the error for capabilities that a disk lacks. Undefined if it has them all. */
  #validate({ accessModes = [] }: Capabilities): CsiResult<never> | undefined {
    const [mode] = accessModes.flatMap((each) => multiNodeModes[each] ?? [])
    if (!mode) return undefined
    const message = driverFlavorOf(this.#options.spec).formatAccessModeError(mode)
    return { ok: false, code: 'InvalidArgument', message }
  }

  *#call<O extends DiskOperation>(
    operation: O,
    params: DiskOperations[O]['params'],
    { object, action, failure }: CallDescription,
  ): Task<CsiResult<DiskOperations[O]['result']>> {
    const { causes, network, self } = this.#env
    const { backend, spec } = this.#options
    const callee = spec.provider === 'cloud' ? 'the cloud provider' : 'the storage array'
    const step = { actor: this.#actor, verb: 'callStorage', machine: self.machine, object }
    const request = { operation, params }
    causes.enter({ ...step, text: `asked ${callee} to ${action}`, detail: request })
    const called = yield* wait(network.call(backend, request, callTimeout, 'storage.request'))
    if (!called.ok) {
      return called.error === 'timeout'
        ? { ok: false, code: 'DeadlineExceeded', message: 'context deadline exceeded' }
        : { ok: false, code: 'Unavailable', message: `${failure}: ${backend}: ${called.error}` }
    }
    const result = called.value as DiskResult<DiskOperations[O]['result']>
    if (result.ok) return result
    const { code, message, text = `${code}: ${message}` } = result.error
    return { ok: false, code: grpcCodes[code], message: `${failure}: ${text}` }
  }
}
