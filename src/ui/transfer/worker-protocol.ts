// The messages between `TransferClient` and its worker.
import type { KubeObject } from '../../api/object'
import type { UserObject } from '../../lab/runs/user-objects'
import type { CopyOptions, CopyPlan } from '../../transfer/copy/plan'
import type { NamespaceChoice } from '../../transfer/copy/sources'

export interface ExportedDocument {
  readonly manifest: KubeObject
  readonly yaml: string
}

/** The argument and the result of each call. The worker keeps the objects of `add` and `addFile`. */
export interface TransferCalls {
  export(objects: readonly UserObject[]): readonly ExportedDocument[]
  add(objects: readonly KubeObject[]): void
  /** Fails with the reason why the file can't be read, as the end of a sentence. */
  addFile(bytes: ArrayBuffer): void
  namespaces(_: undefined): readonly NamespaceChoice[]
  plan(options: CopyOptions): CopyPlan
}

export type CallName = keyof TransferCalls

export interface TransferRequest {
  readonly id: number
  readonly name: CallName
  readonly argument: unknown
}

export type TransferResponse = { readonly id: number } & (
  | { readonly type: 'progress'; readonly fraction: number }
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'error'; readonly message: string }
)
