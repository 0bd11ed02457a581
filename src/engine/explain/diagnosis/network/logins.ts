// Why a database has refused a login. It doesn't reveal whether the user or the password is wrong,
// so these rules compare the variables of the client with those of the server.

import type { Pod } from '../../../api/generated/core-v1'
import type { Setting } from '../../../lab/calls/settings'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { editDistance } from '../../../std/closest-word'
import { type PodContainer, podContainers } from '../containers/containers'
import { unexpandedVerdict } from '../containers/unexpanded'
import { variableSource, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { stuck } from '../verdict'
import { isEmpty } from './client-settings'

export interface RefusedLogin {
  readonly host: string
  readonly refusal: string
  /** Undefined if the database's pod isn't known. */
  readonly server: Pod | undefined
}

const userKey = /USER(NAME)?$/i
const passwordKey = /PASS|_PWD|_AUTH/i

export function loginVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  { host, refusal, server }: RefusedLogin,
): Verdict {
  const { pod, spec, path } = container
  const variables = variablesIn(context, container)
  const [, noun, mark, name] = /(user|role|database) (['"])(.*?)\2/s.exec(refusal) ?? []
  const key = noun === 'database' ? /NAME|DATABASE/i : /USER/i
  const named = variables.find((one) => one.value === name && key.test(one.key))
  const password = variables.find((one) => passwordKey.test(one.key))
  const database = server && podContainers(server).find(({ path }) => path[1] === 'containers')
  const accounts = database ? variablesIn(context, database) : []
  const users = accounts.filter(({ key }) => userKey.test(key)).map(({ value }) => value)
  // PostgreSQL puts names in double quotes.
  const superuser = mark === '"' ? 'postgres' : 'root'
  const isKnownUser = name === undefined || [superuser, ...users].includes(name)
  const isKnownPassword = accounts.some(({ value }) => value === password?.value)
  const isUserWrong = noun !== 'database' && !isKnownUser && (!named || isKnownPassword)
  const variable = noun === 'database' || name?.endsWith('\n') || isUserWrong ? named : password
  // A password can contain a dollar sign, so the value must be a variable reference and nothing else.
  const [reference] = /(?<==)\$[({]?\w+[)}]?$/.exec(variable?.line ?? '') ?? []
  const unexpanded = unexpandedVerdict(context, container, reference)
  if (unexpanded) return unexpanded
  const withNewline = variable?.value.endsWith('\n') ? variable.key : undefined
  const lacksUser =
    isUserWrong && !!named?.value && !users[0] && editDistance(named.value, superuser) > 1
  const source =
    (database && !withNewline && variable?.value && serverMistake(context, database, lacksUser)) ||
    (variable
      ? clientSource(context, container, variable)
      : context.podSource(pod, [...path, 'env']))
  const message = refusal.replace(/^\d+ \(\w+\): |@'.*/g, '')
  return stuck({ type: 'loginRefused', container: spec.name, host, message, withNewline }, source)
}

/** Blames the database's `env` if its user or password is empty, or if it doesn't create the client's user. */
function serverMistake(
  context: DiagnosisContext,
  server: PodContainer,
  lacksUser: boolean,
): Source | undefined {
  const empty = variablesIn(context, server).find(
    (one) => (userKey.test(one.key) || passwordKey.test(one.key)) && isEmpty(server, one),
  )
  if (empty) return variableSource(context, server, empty)
  return lacksUser ? context.podSource(server.pod, [...server.path, 'env']) : undefined
}

/** Blames a variable's value, or its name if a letter follows `PASSWORD`, because no client reads that name. */
function clientSource(
  context: DiagnosisContext,
  container: PodContainer,
  variable: Setting,
): Source {
  if (!/PASSWORD[A-Z]$/.test(variable.key)) return variableSource(context, container, variable)
  return context.podSource(container.pod, [...container.path, ...variable.path, 'name'])
}
