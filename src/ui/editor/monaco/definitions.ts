import { homeStore } from '../../session/owners/stores'

/**
 * The objects from which the editor takes CustomResourceDefinitions: those of the cluster, followed
 * by the active tab's objects. The editor in front sets them, and `monaco.ts` subscribes once it has loaded.
 */
export const editorDefinitionsStore = homeStore<{ readonly objects: readonly unknown[] }>(() => ({
  objects: [],
}))
