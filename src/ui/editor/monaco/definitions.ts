import { pageStore } from '../../base/stores'

/**
 * The objects from which the editor takes CustomResourceDefinitions: those of the cluster, followed
 * by the active tab's objects. `monaco.ts` subscribes once it has loaded.
 */
export const useEditorDefinitions = pageStore<{ readonly objects: readonly unknown[] }>(() => ({
  objects: [],
}))
