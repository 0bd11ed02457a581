import { findServer } from '../../../lab/calls/store-products'
import { controller, passwordVariable, secret } from '../builders'
import { blank, type Draft, type Entry, noted, plain } from '../draft'
import { listening, repositoryOf } from '../images'
import type { Survey } from '../survey'
import { namespaceOfFile, podSpecOf, workloadMetadata } from './new-workload'

const images = [
  { id: 'redis', label: 'Redis', image: 'redis:7.4' },
  { id: 'postgres', label: 'PostgreSQL', image: 'postgres:17' },
  { id: 'mysql', label: 'MySQL', image: 'mysql:8.4' },
  { id: 'mongodb', label: 'MongoDB', image: 'mongo:8.0' },
]

function draftDatabase(survey: Survey, name: string, image: string): Draft {
  const { port, family, requires = {} } = findServer([{ name, image }])?.product ?? {}
  const metadata = workloadMetadata(survey, name)
  const own = plain<string>(metadata.name)
  const password = survey.metadata(`${own}-password`, ['Secret'], namespaceOfFile(survey))
  const required = Object.entries(requires)
    .filter(([, names]) => names.split(' ').includes(repositoryOf({ name, image })))
    .map(([variable]) => passwordVariable(variable, password.name))
  // The other products have a database from their start, or create one on its first use.
  const database = noted('Creates this database at the first start', {
    name: 'MYSQL_DATABASE',
    value: blank('app'),
  })
  const env = family === 'mysql' ? [...required, database] : required
  const container = { name, image, ports: listening(port), env: env.length > 0 ? env : undefined }
  const deployment = controller('Deployment', metadata, { podSpec: podSpecOf(survey, container) })
  return {
    objects: [
      ...required.map(() => noted('The password that the database needs', secret(password))),
      noted('Keeps one pod of the database running', deployment),
    ],
    summary: `the database ${own}`,
  }
}

export const databases = (survey: Survey): readonly Entry[] =>
  images.map(({ id, label, image }) => ({
    id,
    label,
    term: 'Deployment',
    kinds: ['Deployment'],
    submenu: 'A database',
    draft: () => draftDatabase(survey, id, image),
  }))
