import { splitWords } from '#engine/lab/calls/products'
import { variablesOf } from '#engine/lab/calls/settings'
import { webImageOf, webServerOf } from '#engine/lab/calls/web-servers'
import type { AppIndex } from '../app-index'
import {
  type AdditionEntry,
  append,
  type DraftObject,
  firstFree,
  noted,
  plain,
  tabStop,
} from '../draft'
import { neededLabel } from '../images'
import type { FileWorkload } from '../workload'
import { newService } from './address'
import { editWorkload, needsDatabase } from './edit-workload'
import { loginOf } from './login'

/** Finds or builds the Service for a workload's port. The result's `object` is undefined if the Service exists. */
function serviceFor(appIndex: AppIndex, callee: FileWorkload, isNameTabStop: boolean) {
  const named = callee.main.ports?.find(({ containerPort }) => containerPort === callee.port)?.name
  for (const { metadata, spec } of appIndex.servicesOf(callee)) {
    const found = spec.ports?.find(({ port, targetPort = port }) =>
      [callee.port, named].includes(targetPort),
    )
    // A headless Service maps no port.
    const port = spec.clusterIP === 'None' ? callee.port : found?.port
    if (port) return { name: metadata.name, port, object: undefined }
  }
  return newService(appIndex, callee, { isNameTabStop })
}

/** Returns the first part of the variables' names, such as `DB`. */
function prefixOf(appIndex: AppIndex, caller: FileWorkload, { store }: FileWorkload): string {
  const isSql = store?.family === 'postgres' || store?.family === 'mysql'
  const word = isSql ? 'db' : (store?.family ?? store?.names.split(/[ /-]/)[0] ?? 'api')
  const names = [...variablesOf(appIndex.callerOf(caller)).keys()]
  const isTaken = (prefix: string) => names.some((name) => name.startsWith(`${prefix}_`))
  return firstFree(word.toUpperCase(), isTaken, '')
}

function variablesFor(
  appIndex: AppIndex,
  caller: FileWorkload,
  callee: FileWorkload,
  host: object,
) {
  const needs = webImageOf(caller.main)?.needs
  const prefix = needs?.prefix ?? prefixOf(appIndex, caller, callee)
  const nameOf = (part: string) => (needs ? `${prefix}_${part}` : tabStop(`${prefix}_${part}`))
  const login = Object.entries(loginOf(appIndex, callee)).flatMap(([part, value]) => {
    if (!value) return []
    const variable = { name: nameOf(part), ...value }
    return part === 'PASSWORD'
      ? noted('The same password that the database has', variable)
      : variable
  })
  const note = needs
    ? "The name of the database's Service"
    : "The Service's name. Your code must read it"
  return [noted(note, { name: nameOf(callee.store ? 'HOST' : 'URL'), ...host }), ...login]
}

function draftConnection(
  appIndex: AppIndex,
  caller: FileWorkload,
  callee: FileWorkload,
): DraftObject {
  const suffix = callee.namespace === caller.namespace ? '' : `.${callee.namespace}`
  // The Service's name is a tab stop only if it is the variable's whole value (`db`, not `db:5433`), to edit both.
  const isNameTabStop = !suffix && callee.port === callee.store?.port
  const { name, port, object } = serviceFor(appIndex, callee, isNameTabStop)
  const address = `${plain(name)}${suffix}${port === (callee.store?.port ?? 80) ? '' : `:${port}`}`
  const text = callee.store ? address : `http://${address}`
  const variables = variablesFor(appIndex, caller, callee, {
    value: text === plain(name) ? name : text,
  })
  const own = new Set(caller.main.env?.map((one) => one.name))
  const added = variables.filter((one) => !own.has(plain<{ name: string }>(one).name))
  const edits = append([...caller.mainPath, 'env'], caller.main.env, ...added)
  const noun = `a connection from ${caller.name}`
  return {
    ...editWorkload(appIndex, caller, { noun, edits }),
    objects: object ? [object] : [],
    beginsWithFields: true,
    after: callee.index ?? caller.index,
    summary: `${noun} to ${callee.name}`,
  }
}

/** Returns the workloads whose requests reach a workload, also through others. */
function upstreamOf(appIndex: AppIndex, workload: FileWorkload): ReadonlySet<FileWorkload> {
  const found = new Set([workload])
  for (const one of found) for (const caller of appIndex.callersOf(one)) found.add(caller)
  return found
}

function refusalOf(appIndex: AppIndex, caller: FileWorkload, callee: FileWorkload): string | false {
  if (appIndex.calls(caller, callee)) return 'It is connected already'
  if (Object.keys(callee.selector).length === 0) return `Add an address to ${callee.name} first`
  if (needsDatabase(appIndex, callee)) return `${callee.name} needs its database first`
  const login = loginOf(appIndex, callee)
  if (callee.namespace !== caller.namespace && Object.values(login).some((one) => one?.valueFrom))
    return 'Its password is in another namespace'
  const app = webImageOf(caller.main)
  if (!app?.needs) return false
  if (!needsDatabase(appIndex, caller)) return `${app.label} has its database already`
  if (!login.PASSWORD) return `${callee.name} sets no password`
  return !login.NAME && `${callee.name} sets no ${splitWords(callee.store?.login?.database)[0]}`
}

export function connections(appIndex: AppIndex, caller: FileWorkload): readonly AdditionEntry[] {
  const common = { id: 'connection', term: 'env' }
  const none = (disabled: string) => [
    { ...common, label: 'A connection', disabled, draft: () => ({ summary: '' }) },
  ]
  if (caller.store) return none('A database only answers calls')
  const app = webImageOf(caller.main)
  if (app && !app.needs && webServerOf(caller.main)) return none(`${app.names} calls no database`)
  const callees = appIndex.workloads
    .filter((one) => one !== caller && one.port && !one.isBatch)
    .filter(({ store }) => !app?.needs || store?.family === app.needs.database)
  if (callees.length === 0) return none(`Add ${app?.needs ? neededLabel(app) : 'a database'} first`)
  const upstream = upstreamOf(appIndex, caller)
  return callees.map((callee) => {
    const { name, namespace } = callee
    const variant = namespace === caller.namespace ? name : `${name}.${namespace}`
    return {
      ...common,
      variant,
      label: `A connection to ${variant}`,
      submenu: callees.length > 3 ? 'A connection' : undefined,
      disabled: upstream.has(callee)
        ? 'The calls would go in a circle'
        : refusalOf(appIndex, caller, callee),
      draft: () => draftConnection(appIndex, caller, callee),
    }
  })
}
