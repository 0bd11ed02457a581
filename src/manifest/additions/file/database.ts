import { productNamed, splitWords } from '#engine/lab/calls/products'
import { shortRepository } from '#engine/lab/calls/repository-patterns'
import type { AppIndex } from '../app-index'
import { controller, passwordVariable, secret } from '../builders'
import { type AdditionEntry, type DraftObject, noted, plain, tabStop } from '../draft'
import { listening } from '../images'
import { namespaceOfFile, workloadMetadata } from './new-workload'

function draftDatabase(appIndex: AppIndex, name: string): DraftObject {
  const { image = name, port, login, requires = {} } = productNamed(name)
  const metadata = workloadMetadata(appIndex, name)
  const own = plain<string>(metadata.name)
  const password = appIndex.metadata(`${own}-password`, ['Secret'], namespaceOfFile(appIndex))
  const required = Object.entries(requires)
    .filter(([, names]) => splitWords(names).includes(shortRepository(image)))
    .map(([variable]) => passwordVariable(variable, password.name))
  // A database name is set only for a product that neither has one from the start nor creates one on first use.
  const [variable] = login?.hasUserDatabase ? [] : splitWords(login?.database)
  const database = noted('Creates this database at the first start', {
    name: variable,
    value: tabStop('app'),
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

export const databases = (appIndex: AppIndex): readonly AdditionEntry[] =>
  ['redis', 'postgres', 'mysql', 'mongodb'].map((id) => ({
    id,
    label: productNamed(id).label ?? id,
    term: 'Deployment',
    kinds: ['Deployment'],
    submenu: 'A database',
    draft: () => draftDatabase(appIndex, id),
  }))
