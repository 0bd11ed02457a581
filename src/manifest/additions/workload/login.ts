// Reads from a database's manifest how a client logs in.
import type { EnvVar } from '../../../api/generated/core-v1'
import { variablesOf } from '../../../lab/calls/settings'
import type { Survey } from '../survey'
import type { Workload } from '../workload'

/** A variable without its name. */
export type Value = Omit<EnvVar, 'name'>

/** A part is undefined if the database doesn't set it. */
export interface Login {
  readonly USER?: Value | undefined
  readonly PASSWORD?: Value | undefined
  readonly NAME?: Value | undefined
}

export function loginOf(survey: Survey, database: Workload): Login {
  const variables = variablesOf(survey.callerOf(database))
  const readOne = (name: string): Value | undefined => {
    const { value, valueFrom } = database.main.env?.findLast((one) => one.name === name) ?? {}
    if (valueFrom) return { valueFrom }
    if (value) return { value }
    const { from } = variables.get(name) ?? {}
    const field = from?.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef'
    return from && { valueFrom: { [field]: { name: from.name, key: from.key } } }
  }
  const read = (...names: readonly string[]) => names.map(readOne).find(Boolean)
  switch (database.store?.family) {
    case 'postgres': {
      const USER = read('POSTGRES_USER', 'POSTGRESQL_USERNAME') ?? { value: 'postgres' }
      const PASSWORD = read('POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD')
      return { USER, PASSWORD, NAME: read('POSTGRES_DB', 'POSTGRESQL_DATABASE') ?? USER }
    }
    case 'mysql': {
      const setting = (name: string) => read(`MYSQL_${name}`, `MARIADB_${name}`)
      const [USER, PASSWORD, NAME] = ['USER', 'PASSWORD', 'DATABASE'].map(setting)
      if (USER && PASSWORD) return { USER, PASSWORD, NAME }
      return { USER: { value: 'root' }, PASSWORD: setting('ROOT_PASSWORD'), NAME }
    }
    case 'mongo':
      return {
        USER: read('MONGO_INITDB_ROOT_USERNAME'),
        PASSWORD: read('MONGO_INITDB_ROOT_PASSWORD'),
      }
    case 'rabbitmq':
      return { USER: read('RABBITMQ_DEFAULT_USER'), PASSWORD: read('RABBITMQ_DEFAULT_PASS') }
    case 'redis':
      return { PASSWORD: read('REDIS_PASSWORD') }
    default:
      return {}
  }
}
