// The subset of `mongosh` commands that the simulated MongoDB server evaluates.
import { applyUpdate, type Document, type MongoJson, matches, parseShellValues } from './documents'

export type MongoDatabases = { [name: string]: { [collection: string]: Document[] } }

/** The result of a mongosh command: a value to format, a string to print verbatim, or an error.
 * `isUnknown` marks JavaScript that isn't simulated. */
export type MongoResult =
  | { readonly value: MongoJson }
  | { readonly text: string }
  | { readonly error: string }
  | { readonly isUnknown: true }

export interface MongoContext {
  readonly databases: MongoDatabases
  database: string
  /** Generates an ObjectId: 24 hexadecimal digits. */
  readonly newId: () => string
  /** The replica set name from `--replSet`. Undefined if replication is not enabled. */
  readonly replicaSet: string | undefined
  readonly hostname: string
  readonly version: string
}

/** Returns the version that a server reports. `major` is undefined outside the official image. */
export const serverVersion = (major?: number) => (major === 7 ? '7.0.40' : '8.0.15')

const valueResult = (json: MongoJson): MongoResult => ({ value: json })
const unknownResult: MongoResult = { isUnknown: true }
/** The number of documents that mongosh prints for a `find` without a limit. */
const defaultBatchSize = 20

/** Evaluates one line of mongosh input. */
export function runMongoCommand(context: MongoContext, line: string): MongoResult {
  const text = line.trim().replace(/;$/, '')
  const [, sibling, rest] = /^db\.getSiblingDB\(['"]([^'"]+)['"]\)(\..*)$/s.exec(text) ?? []
  if (sibling) return runMongoCommand({ ...context, database: sibling }, `db${rest}`)
  const assigned = /^db ?= ?db\.getSiblingDB\(['"]([^'"]+)['"]\)$/.exec(text)?.[1]
  if (assigned) {
    context.database = assigned
    return { text: `${assigned}\n` }
  }
  const use = /^use\s+(\S+)$/.exec(text)?.[1]
  if (use) {
    context.database = use
    return { text: `switched to db ${use}\n` }
  }
  if (/^show\s+(dbs|databases)$/.test(text)) {
    const names = [
      ...new Set(['admin', 'config', 'local', ...Object.keys(context.databases)]),
    ].sort()
    return { text: names.map((name) => `${name.padEnd(8)} 40.00 KiB\n`).join('') }
  }
  const collections = context.databases[context.database] ?? {}
  if (/^show\s+(collections|tables)$/.test(text)) {
    return {
      text: Object.keys(collections)
        .sort()
        .map((name) => `${name}\n`)
        .join(''),
    }
  }
  if (text === 'db') return { text: `${context.database}\n` }
  if (/^db\.version\(\)$/.test(text)) return { text: `${context.version}\n` }
  const healthCheck = runHealthCheck(text)
  if (healthCheck) return healthCheck
  const [, object, field] = /^((?:db|rs)\..*\))\.(\w+)$/s.exec(text) ?? []
  if (object && field) return fieldOf(runMongoCommand(context, object), field)
  if (/^db\.(runCommand|adminCommand)\(/.test(text)) {
    return /hello|isMaster/i.test(text) ? valueResult(helloReply) : valueResult({ ok: 1 })
  }
  if (/^db\.(createUser|auth|grantRolesToUser|dropUser)\(/.test(text)) return valueResult({ ok: 1 })
  if (/^db\.dropDatabase\(\)$/.test(text)) {
    delete context.databases[context.database]
    return valueResult({ ok: 1, dropped: context.database })
  }
  if (/^rs\./.test(text)) return replicaSet(context, text)
  const created = /^db\.createCollection\(\s*['"]([^'"]+)/.exec(text)?.[1]
  if (created) {
    collectionOf(context, created)
    return valueResult({ ok: 1 })
  }
  const call =
    /^db(?:\.getCollection\(['"]([^'"]+)['"]\)|\.([\w$.-]+?)|\[['"]([^'"]+)['"]\])\.(\w+)\(([\s\S]*?)\)((?:\.\w+\([^()]*\))*)$/.exec(
      text,
    )
  if (call) return runCollectionMethod(context, call)
  const printed = /^print\(\s*(['"])([\s\S]*)\1\s*\)$/.exec(text)?.[2]
  if (printed !== undefined) return { text: `${printed}\n` }
  return /^[a-z_$][\w$]*$/i.test(text)
    ? { error: `ReferenceError: ${text} is not defined` }
    : unknownResult
}

function fieldOf(result: MongoResult, field: string): MongoResult {
  if (!('value' in result)) return result
  const value = Object.entries(result.value ?? {}).find(([name]) => name === field)?.[1]
  if (typeof value === 'string') return { text: `${value}\n` }
  return value === undefined ? unknownResult : valueResult(value as MongoJson)
}

const helloReply: Document = { isWritablePrimary: true, ismaster: true, readOnly: false, ok: 1 }

/**
 * Evaluates what probes ask: `db.hello()`, its fields joined by `||`, or an `if (!(…))` that throws
 * unless one of them is true. Undefined for other input.
 */
function runHealthCheck(text: string): MongoResult | undefined {
  if (/^db\.(hello|isMaster)\(\)$/.test(text)) return valueResult(helloReply)
  const [, condition = text, message] =
    /^if ?\( ?!\(?([\w.()| ]+?)\)?\) ?\{ ?throw new Error\(["']([^"']*)["']\);? ?\}$/.exec(text) ??
    []
  const fields = condition
    .split('||')
    .map((term) => /^db\.(?:hello|isMaster)\(\)\.(\w+)$/.exec(term.trim())?.[1])
  if (!fields.every((field) => field !== undefined)) return undefined
  const value = fields.some((field) => helloReply[field] === true)
  if (message === undefined) return valueResult(value)
  return value ? { text: '' } : { error: `Error: ${message}` }
}

function replicaSet({ replicaSet: name, hostname }: MongoContext, text: string): MongoResult {
  if (!name)
    return { error: 'MongoServerError: This node was not started with replication enabled.' }
  if (text.startsWith('rs.initiate')) return valueResult({ ok: 1 })
  return valueResult({
    set: name,
    members: [{ _id: 0, name: `${hostname}:27017`, stateStr: 'PRIMARY' }],
    myState: 1,
    ok: 1,
  })
}

function collectionOf({ databases, database }: MongoContext, name: string): Document[] {
  const collections = databases[database] ?? {}
  databases[database] = collections
  const documents = collections[name] ?? []
  collections[name] = documents
  return documents
}

function runCollectionMethod(context: MongoContext, call: RegExpExecArray): MongoResult {
  const [, quoted, plain, indexed, verb = '', argText = '', chain = ''] = call
  const name = quoted ?? plain ?? indexed ?? ''
  let args: readonly MongoJson[]
  try {
    args = parseShellValues(argText)
  } catch {
    // The arguments may be any JavaScript, such as `new Date()`.
    return unknownResult
  }
  const [first = {}, second = {}] = args as readonly Document[]
  const findMatches = () =>
    (context.databases[context.database]?.[name] ?? []).filter((document) =>
      matches(document, first),
    )
  const insert = (documents: readonly Document[]) => {
    const inserted = documents.map((document) => ({
      _id: document._id ?? context.newId(),
      ...document,
    }))
    collectionOf(context, name).push(...inserted)
    return inserted
  }
  const replace = (isMany: boolean): MongoResult => {
    const matched = isMany ? findMatches() : findMatches().slice(0, 1)
    const all = collectionOf(context, name)
    for (const document of matched) all[all.indexOf(document)] = applyUpdate(document, second)
    const count = matched.length
    return valueResult({
      acknowledged: true,
      insertedId: null,
      matchedCount: count,
      modifiedCount: count,
      upsertedCount: 0,
    })
  }
  const remove = (isMany: boolean): MongoResult => {
    const matched = isMany ? findMatches() : findMatches().slice(0, 1)
    const all = collectionOf(context, name)
    for (const document of matched) all.splice(all.indexOf(document), 1)
    return valueResult({ acknowledged: true, deletedCount: matched.length })
  }
  switch (verb) {
    case 'insertOne':
      return valueResult({ acknowledged: true, insertedId: insert([first])[0]?._id ?? null })
    case 'insertMany': {
      const inserted = insert(args[0] as unknown as readonly Document[])
      return valueResult({
        acknowledged: true,
        insertedIds: Object.fromEntries(inserted.map((item, i) => [String(i), item._id ?? null])),
      })
    }
    case 'insert':
    case 'save':
      insert(Array.isArray(args[0]) ? (args[0] as unknown as readonly Document[]) : [first])
      return valueResult({ acknowledged: true })
    case 'find': {
      const limit = Number(/\.limit\((\d+)\)/.exec(chain)?.[1] ?? defaultBatchSize)
      if (/\.count\(\)/.test(chain)) return valueResult(findMatches().length)
      const documents = findMatches().slice(0, limit)
      return documents.length === 0 ? { text: '\n' } : valueResult(documents)
    }
    case 'findOne':
      return valueResult(findMatches()[0] ?? null)
    case 'countDocuments':
    case 'estimatedDocumentCount':
    case 'count':
      return valueResult(findMatches().length)
    case 'updateOne':
      return replace(false)
    case 'updateMany':
      return replace(true)
    case 'deleteOne':
      return remove(false)
    case 'deleteMany':
      return remove(true)
    case 'drop':
      delete context.databases[context.database]?.[name]
      return valueResult(true)
    case 'createIndex':
      return { text: `${Object.keys(first).join('_')}_1\n` }
    default:
      return unknownResult
  }
}
