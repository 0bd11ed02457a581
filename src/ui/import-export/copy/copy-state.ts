import type { CopyPlan } from '#engine/import-export/copy/plan'
import { sessionStore } from '../../session/owners/stores'

/** The start of the URL fragment with which an attached page opens the simulator for a copy. */
export const COPY_FRAGMENT_PREFIX = '#copy='

export interface PlannedCopy {
  readonly plan: CopyPlan
  /** The kubeconfig context, or the names of the files. */
  readonly source: string
}

/** A copy to build: either the plan itself, or the id under which another tab offers it. */
export type CopyBuildRequest = PlannedCopy | { readonly handoffId: string }

/** `request` is undefined unless a copy is being built. */
export const copyBuildStore = sessionStore<{ readonly request?: CopyBuildRequest | undefined }>(
  () => ({}),
)

/** The part of the browser's `File` that a copy needs. */
export interface SourceFile {
  readonly name: string
  readonly size: number
  arrayBuffer(): Promise<ArrayBuffer>
  slice(start: number, end: number): Pick<Blob, 'arrayBuffer'>
}

interface ChosenFiles {
  /** Undefined until the user has chosen or dropped files. */
  readonly files?: readonly SourceFile[] | undefined
  /** Opens the files in the editor instead. Undefined unless they were dropped on the page. */
  readonly openInEditor?: (() => void) | undefined
}

/** The files in the Copy dialog. */
export const chosenFilesStore = sessionStore<ChosenFiles>(() => ({}))
