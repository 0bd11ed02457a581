import { createEditor } from '../editor/editor-feature'
import type { Features } from '../session/owners/features'
import type { Page } from '../session/owners/page'

/** The features that the page has in the simulator and on a real cluster. */
export function commonFeatures(page: Page): Features {
  return {
    editor: createEditor(page),
    loadAuthorTools: async () => (await import('../lessons/test/author-tools')).authorTools(page),
  }
}
