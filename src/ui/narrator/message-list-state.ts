import { pageStore } from '../session/owners/stores'

/** Whether the list of the narrator's other messages is open. */
export const messageListStore = pageStore(() => ({ isOpen: false }))
