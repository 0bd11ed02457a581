import { useSession } from '../owners/contexts'
import { useValue } from '../sources/hooks'
import { MutableSource } from '../sources/mutable-source'

const NO_STATUS = new MutableSource<string | undefined>(undefined)

/** Undefined unless the page shows a moment from the build, and its engine still loads. */
export const useLoadingStatus = () => useValue(useSession().loadingStatus ?? NO_STATUS)
