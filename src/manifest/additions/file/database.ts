import { productNamed, splitWords } from '#engine/lab/calls/products'
import { shortRepository } from '#engine/lab/calls/repository-patterns'
import { controller, passwordVariable, secret } from '../builders'
import { blank, type DraftObject, type AdditionEntry, noted, plain } from '../draft'
import { listening } from '../images'
import type { AppIndex } from '../survey'
import { namespaceOfFile, workloadMetadata } from './new-workload'

function draftDatabase(survey: AppIndex, name: string): DraftObject {
  const { image = name, port, login, requires = {} } = productNamed(name)
  const metadata = workloadMetadata(survey, name)
  const own = plain<string>(metadata.name)
  const password = survey.metadata(`${own}-password`, ['Secret'], namespaceOfFile(survey))
  const required = Object.entries(requires)
    .filter(([, names]) => splitWords(names).includes(shortRepository(image)))
    .map(([variable]) => passwordVariable(variable, password.name))
  // The other products have a database from their start, or create one on its first use.
  const [variable] = login?.hasUserDatabase ? [] : splitWords(login?.database)
  const database = noted('Creates this database at the first start', {
    name: variable,
    value: blank('app'),
  })
  const env = variable ? [...required, database] : required
  const container = { name, image, ports: listening(port), env: env.length > 0 ? env : undefined }
  const deployment = controller('Deployment', metadata, { podSpec: { containers: [container] } })
  return {
    objects: [
      ...required.map(() => noted('The password that the database needs', secret(password))),
      noted('Keeps one pod of the database running', deployment),
    ],
    summary: `the database ${own}`,
  }
}

export const databases = (survey: AppIndex): readonly AdditionEntry[] =>
  ['redis', 'postgres', 'mysql', 'mongodb'].map((id) => ({
    id,
    label: productNamed(id).label ?? id,
    term: 'Deployment',
    kinds: ['Deployment'],
    submenu: 'A database',
    draft: () => draftDatabase(survey, id),
  }))
