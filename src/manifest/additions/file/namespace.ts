import { typeOf } from '#engine/explain/references/object-type'
import type { AppIndex } from '../app-index'
import { namespace } from '../builders'
import { type AdditionEntry, noted, tabStop } from '../draft'

export const newNamespace = (appIndex: AppIndex): AdditionEntry => ({
  id: 'namespace',
  label: 'A namespace',
  term: 'Namespace',
  kinds: ['Namespace'],
  draft() {
    const { file } = appIndex.app
    const name = appIndex.freeName('my-project', ['Namespace'])
    const hasOthers = file.some(({ metadata }) => metadata.namespace)
    return {
      objects: [noted('What you add next goes in here', namespace(tabStop(name)))],
      after: file.findLastIndex((object) => typeOf(object) === 'Namespace'),
      summary: `the namespace ${name}`,
      warnings: [hasOthers && "The file's other objects stay in their namespace."],
    }
  },
})
