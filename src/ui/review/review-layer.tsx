import { Suspense } from 'react'
import type { Attachment } from '#engine/lab/host/attachment'
import { lazyComponent } from '../base/loading/lazy-component'
import { reviewStore } from '../commands/review/review-state'

const ReviewDialog = lazyComponent(() => import('./review-dialog'))

/** Renders the review of the pending write to a real cluster, if there is one. */
export function ReviewLayer({ attachment }: { readonly attachment: Attachment }) {
  const review = reviewStore.use((state) => state.review)
  return <Suspense>{review && <ReviewDialog review={review} attachment={attachment} />}</Suspense>
}
