import { useValue } from '../session/hooks'
import { MutableSource } from '../session/mutable-source'
import { useSession } from '../session/owners/contexts'

const NO_STATUS = new MutableSource<string | undefined>(undefined)

/** Undefined unless the player shows a moment from the build, and its engine still loads. */
export const useLoadingStatus = () => useValue(useSession().loadingStatus ?? NO_STATUS)
