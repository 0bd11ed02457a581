import type { KubeObject } from '#engine/api/object'
import { sessionStore } from '../../session/owners/stores'

/** An unsaved YAML edit, with the version of the object that it is based on. */
export interface YamlDraft {
  readonly text: string
  readonly base: KubeObject
}

interface Drafts {
  /** The drafts, keyed by session id and API path. */
  readonly drafts: { readonly [key: string]: YamlDraft }
  save(key: string, draft: YamlDraft): void
  discard(key: string): void
}

/**
 * The store of unsaved YAML edits. A draft survives switching tabs, changing the selection and
 * deleting the object.
 */
export const draftsStore = sessionStore<Drafts>((set, get) => ({
  drafts: {},
  save: (key, draft) => set({ drafts: { ...get().drafts, [key]: draft } }),
  discard: (key) => {
    const { [key]: _dropped, ...drafts } = get().drafts
    set({ drafts })
  },
}))
