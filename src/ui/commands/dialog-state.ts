import type { PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { Page } from '../session/owners/page'
import { sessionStore } from '../session/owners/stores'
import type { ImageForm } from './workloads/describe-image'
import type { Workload } from './workloads/workload'

/** The question before a button deletes data, or all objects of a manifest. */
export interface DeletionQuestion {
  readonly title: string
  readonly submitLabel: string
  /** The sentences that say whose data is lost. */
  readonly losses: readonly string[]
  /** What else the user should know. */
  readonly text?: string
  /** The objects to list. `detail` names what is deleted with each. */
  readonly targets?: readonly { readonly name: string; readonly detail: string }[]
}

/** A dialog that asks for input or confirmation before an action runs. */
export type ActionDialog =
  | { readonly kind: 'scale'; readonly workload: Workload }
  | { readonly kind: 'autoscale'; readonly workload: Workload }
  | { readonly kind: 'slow'; readonly machine: string }
  | { readonly kind: 'revisions'; readonly workload: Workload }
  | { readonly kind: 'set-image'; readonly workload: Workload }
  | { readonly kind: 'expand'; readonly claim: PersistentVolumeClaim }
  /** `from` and `to` are the IDs of the workload and of the suggested Service in the app's graph. */
  | { readonly kind: 'add-call'; readonly from: string; readonly to: string | undefined }
  | {
      readonly kind: 'lines-to-copy'
      readonly title: string
      readonly advice: string
      readonly text: string
    }
  | { readonly kind: 'add-worker' }
  | { readonly kind: 'split' }
  | { readonly kind: 'act-as' }
  | { readonly kind: 'forbidden'; readonly message: string }
  | { readonly kind: 'describe-image'; readonly form: ImageForm }
  | {
      readonly kind: 'build-image'
      /** The suggested image name. */
      readonly image: string
      build(image: string): void
    }
  | { readonly kind: 'reset' }
  | (DeletionQuestion & { readonly kind: 'deletion'; run(): void })
  | {
      readonly kind: 'confirm'
      readonly title: string
      readonly text: string
      readonly submitLabel: string
      run(): void
    }

export const actionDialogStore = sessionStore<{ readonly dialog?: ActionDialog }>(() => ({}))

export function setDialog(page: Page, dialog: ActionDialog | undefined): void {
  actionDialogStore(page.shown).setState({ dialog })
}
