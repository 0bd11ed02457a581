import { typeOf } from '#engine/explain/references/object-type'
import { namespace } from '../builders'
import { blank, type Entry, noted } from '../draft'
import type { Survey } from '../survey'

export const newNamespace = (survey: Survey): Entry => ({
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
