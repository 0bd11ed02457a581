import { pageStore } from '../base/stores'

/** An action that any part of the page can request from the editor. */
export type EditorAction = 'apply' | 'dry-run' | 'delete' | 'format' | 'focus'

interface Requests {
  /**
   * The queued action, held until the editor has loaded and takes it. Undefined if none is queued.
   */
  readonly request?: EditorAction
  readonly galleryOpen: boolean
  ask(action: EditorAction): void
  take(): EditorAction | undefined
  setGallery(open: boolean): void
}

export const useRequests = pageStore<Requests>((set, get) => ({
  galleryOpen: false,
  ask: (request) => set({ request }),
  take() {
    const { request } = get()
    if (request) set({ request: undefined })
    return request
  },
  setGallery: (galleryOpen) => set({ galleryOpen }),
}))
