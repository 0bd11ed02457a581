import { sessionStore } from '../../base/stores'

/**
 * The task or note that the author of a shared link left for its readers. Empty if there is none.
 */
export const useTask = sessionStore<{ readonly note: string }>(() => ({ note: '' }))
