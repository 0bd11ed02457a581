// Reads from a database's manifest how a client logs in.
import type { EnvVar } from '#engine/api/generated/core-v1'
import { splitWords } from '#engine/lab/calls/products'
import { variablesOf } from '#engine/lab/calls/settings'
import type { AppIndex } from '../app-index'
import type { FileWorkload } from '../workload'

export type EnvValue = Omit<EnvVar, 'name'>

/** The values that a client needs to log in. A field is undefined if the database's manifest doesn't set it. */
export interface DatabaseLogin {
  readonly USER?: EnvValue | undefined
  readonly PASSWORD?: EnvValue | undefined
  readonly NAME?: EnvValue | undefined
}

export function loginOf(appIndex: AppIndex, database: FileWorkload): DatabaseLogin {
  const { login } = database.store ?? {}
  if (!login) return {}
  const variables = variablesOf(appIndex.callerOf(database))
  const readOne = (name: string): EnvValue | undefined => {
    const { value, valueFrom } = database.main.env?.findLast((one) => one.name === name) ?? {}
    if (valueFrom) return { valueFrom }
    if (value) return { value }
    const { from } = variables.get(name) ?? {}
    const field = from?.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef'
    return from && { valueFrom: { [field]: { name: from.name, key: from.key } } }
  }
  const read = (names?: string) => splitWords(names).map(readOne).find(Boolean)
  const [user, password, name] = [login.user, login.password, login.database].map(read)
  const isAdmin = login.admin && (!user || (login.adminPassword && !password))
  const USER = isAdmin ? { value: login.admin } : user
  const PASSWORD = isAdmin && login.adminPassword ? read(login.adminPassword) : password
  return { USER, PASSWORD, NAME: name ?? (login.hasUserDatabase && USER) }
}
