import { pageStore } from '../../session/owners/stores'

/**
 * The objects from which the editor takes CustomResourceDefinitions: those of the cluster, followed
 * by the active tab's objects. `monaco.ts` subscribes once it has loaded.
 */
export const editorDefinitionsStore = pageStore<{ readonly objects: readonly unknown[] }>(() => ({
  objects: [],
}))
