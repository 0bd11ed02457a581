import { pageStore } from '../../session/owners/stores'
import { lessonStore } from '../../session/teaching/open-lesson'
import { scriptQueueStore } from '../script-queue'
import type { SlideRequests } from './slides'

export const slideRequestsStore = pageStore<SlideRequests>(
  () => ({}),
  (store, page) => {
    lessonStore(page).subscribe(({ open }, { open: before }) => {
      if (open?.session === before?.session && open?.status.step === before?.status.step) return
      store.setState({}, true)
    })
    // A Run button outside presenter mode starts the step, too.
    scriptQueueStore(page).subscribe(({ moves }) => {
      if (moves.length > 0) store.setState({ hasRun: true })
    })
  },
)
