// The messages between `TransferClient` and its worker.
import type { KubeObject } from '#engine/api/object'
import type { CopyOptions, CopyPlan } from '#engine/import-export/copy/plan'
import type { NamespaceChoice } from '#engine/import-export/copy/sources'
import type { UserObject } from '#engine/lab/runs/user-objects'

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
