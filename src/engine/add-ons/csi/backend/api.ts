// The API of the storage backend, which the driver's controller calls. In a cloud it is part of the
// provider's API, and shares its outages and rate limits.

/** The name of the machine that represents the storage array of a cluster without a cloud. */
export const storageArrayName = 'storage'
export const storageArrayPort = 443

export interface NewDisk {
  /** The idempotency key: a second request with the same name returns the same disk. */
  readonly name: string
  /** The claim, as `namespace/name`. The backend stores it as a tag. */
  readonly claim: string
  readonly sizeBytes: number
  /** Undefined if the backend has no zones. */
  readonly zone: string | undefined
  /** The id of the disk to copy. Undefined for an empty disk. */
  readonly sourceId: string | undefined
}

export interface BackendDisk {
  readonly id: string
  readonly sizeBytes: number
  readonly zone: string | undefined
}

export interface DiskAttachment {
  readonly id: string
  readonly machine: string
}

/** The backend's operations. Each is idempotent, and responds when it has completed. */
export interface DiskOperations {
  readonly createDisk: { readonly params: NewDisk; readonly result: BackendDisk }
  readonly deleteDisk: { readonly params: { readonly id: string }; readonly result: null }
  readonly attachDisk: {
    readonly params: DiskAttachment
    readonly result: { readonly devicePath: string }
  }
  readonly detachDisk: { readonly params: DiskAttachment; readonly result: null }
  readonly expandDisk: {
    readonly params: { readonly id: string; readonly sizeBytes: number }
    readonly result: BackendDisk
  }
}

export type DiskOperation = keyof DiskOperations

export type DiskRequest = {
  readonly [O in DiskOperation]: {
    readonly operation: O
    readonly params: DiskOperations[O]['params']
  }
}[DiskOperation]

export interface DiskError {
  readonly code:
    | 'NotFound'
    | 'InvalidParameter'
    | 'InvalidSize'
    | 'VolumeInUse'
    | 'LimitExceeded'
    | 'RequestLimitExceeded'
    | 'InternalError'
  readonly message: string
  /** The complete error in a provider's own format. Undefined if it is `code: message`. */
  readonly text?: string
}

export type DiskResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: DiskError }
