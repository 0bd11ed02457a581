import { pageStore } from '../../base/stores'
import type { SlideRequests } from './slides'

export const useSlideRequests = pageStore<SlideRequests>(() => ({}))
