import { typeOf } from '#engine/explain/references/object-type'
import { namespace } from '../builders'
import { blank, type AdditionEntry, noted } from '../draft'
import type { AppIndex } from '../survey'

export const newNamespace = (survey: AppIndex): AdditionEntry => ({
  id: 'namespace',
  label: 'A namespace',
  term: 'Namespace',
  kinds: ['Namespace'],
  draft() {
    const { file } = survey.app
    const name = survey.freeName('my-project', ['Namespace'])
    const hasOthers = file.some(({ metadata }) => metadata.namespace)
    return {
      objects: [noted('What you add next goes in here', namespace(blank(name)))],
      after: file.findLastIndex((object) => typeOf(object) === 'Namespace'),
      summary: `the namespace ${name}`,
      warnings: [hasOthers && "The file's other objects stay in their namespace."],
    }
  },
})
