// What a trial records about a database, and about the loss of its data.

export interface DataStore {
  /** `NAMESPACE/KIND/NAME` */
  readonly workload: string
  readonly role: 'database' | 'broker' | 'cache'
  /** What was written. Undefined for a cache, and if the data can't be checked. */
  readonly record?: 'row' | 'document' | 'key' | 'file'
  /** Why there is no record, or another warning, as a sentence that names the workload. */
  readonly note?: string
  /** The name of the server's container. */
  readonly container?: string
  /** For the record in each pod: the script that prints `value`, and the cause if it no longer does. */
  readonly checks?: readonly {
    readonly script: string
    readonly value: string
    readonly containerId: string | undefined
    readonly loss: DataLoss
  }[]
  /** The data directory, if a second pod could open it too. */
  readonly place?: {
    readonly volume: string
    /** The directory's path in that volume. */
    readonly path: string
    /** The hostPath behind each claim that has one. */
    readonly hostPaths: readonly (readonly [claim: string, path: string])[]
  }
}

export interface DataLoss {
  readonly workload: string
  /** A predicate that follows the workload's name: `keeps its data on an emptyDir`. */
  readonly title: string
  /** A clause: `no volume holds /var/lib/mysql`. */
  readonly reason: string
  /** A sentence that says what would keep the data. */
  readonly advice: string
  /** Set if the files still exist, where the new pod doesn't find them. */
  readonly isLeftBehind?: boolean
}
