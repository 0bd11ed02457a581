// The subset of `mongosh` commands that the simulated MongoDB server evaluates.
import { changed, type Document, type Json, matches, readValues } from './documents'

export type Databases = { [name: string]: { [collection: string]: Document[] } }

/** The result of a mongosh command: a value to format, a string to print verbatim, or an error. */
export type Answer =
  | { readonly value: Json }
  | { readonly text: string }
  | { readonly error: string }

export interface Place {
  readonly databases: Databases
  database: string
  /** Generates an ObjectId: 24 hexadecimal digits. */
  readonly newId: () => string
  /** The replica set name from `--replSet`. Undefined if replication is not enabled. */
  readonly replicaSet: string | undefined
  readonly hostname: string
}

const value = (given: Json): Answer => ({ value: given })
/** The number of documents that mongosh prints for a `find` without a limit. */
const manyShown = 20

/** Evaluates one line of mongosh input. */
export function run(place: Place, line: string): Answer {
  const text = line.trim().replace(/;$/, '')
  const use = /^use\s+(\S+)$/.exec(text)?.[1]
  if (use) {
    place.database = use
    return { text: `switched to db ${use}\n` }
  }
  if (/^show\s+(dbs|databases)$/.test(text)) {
    const names = [...new Set(['admin', 'config', 'local', ...Object.keys(place.databases)])].sort()
    return { text: names.map((name) => `${name.padEnd(8)} 40.00 KiB\n`).join('') }
  }
  const own = place.databases[place.database] ?? {}
  if (/^show\s+(collections|tables)$/.test(text)) {
    return {
      text: Object.keys(own)
        .sort()
        .map((name) => `${name}\n`)
        .join(''),
    }
  }
  if (text === 'db') return { text: `${place.database}\n` }
  if (/^db\.version\(\)$/.test(text)) return { text: '8.0.15\n' }
  if (/^db\.(runCommand|adminCommand)\(/.test(text)) {
    return /hello|isMaster/i.test(text)
      ? value({ isWritablePrimary: true, ok: 1 })
      : value({ ok: 1 })
  }
  if (/^db\.(createUser|auth|grantRolesToUser|dropUser)\(/.test(text)) return value({ ok: 1 })
  if (/^db\.dropDatabase\(\)$/.test(text)) {
    delete place.databases[place.database]
    return value({ ok: 1, dropped: place.database })
  }
  if (/^rs\./.test(text)) return replicaSet(place, text)
  const created = /^db\.createCollection\(\s*['"]([^'"]+)/.exec(text)?.[1]
  if (created) {
    collectionOf(place, created)
    return value({ ok: 1 })
  }
  const call =
    /^db(?:\.getCollection\(['"]([^'"]+)['"]\)|\.([\w$.-]+?)|\[['"]([^'"]+)['"]\])\.(\w+)\(([\s\S]*?)\)((?:\.\w+\([^()]*\))*)$/.exec(
      text,
    )
  if (call) return inCollection(place, call)
  const printed = /^print\(\s*(['"])([\s\S]*)\1\s*\)$/.exec(text)?.[2]
  if (printed !== undefined) return { text: `${printed}\n` }
  if (/^[\d\s+*/().-]+$/.test(text)) return { error: 'simulated: sums are not worked out here' }
  const name = /^[\w$]+/.exec(text)?.[0]
  return {
    error: name ? `ReferenceError: ${name} is not defined` : 'SyntaxError: Unexpected token',
  }
}

function replicaSet({ replicaSet: name, hostname }: Place, text: string): Answer {
  if (!name)
    return { error: 'MongoServerError: This node was not started with replication enabled.' }
  if (text.startsWith('rs.initiate')) return value({ ok: 1 })
  return value({
    set: name,
    members: [{ _id: 0, name: `${hostname}:27017`, stateStr: 'PRIMARY' }],
    ok: 1,
  })
}

function collectionOf({ databases, database }: Place, name: string): Document[] {
  const own = databases[database] ?? {}
  databases[database] = own
  const documents = own[name] ?? []
  own[name] = documents
  return documents
}

function inCollection(place: Place, call: RegExpExecArray): Answer {
  const [, quoted, plain, indexed, verb = '', argText = '', chain = ''] = call
  const name = quoted ?? plain ?? indexed ?? ''
  let args: readonly Json[]
  try {
    args = readValues(argText)
  } catch (fault) {
    return { error: `SyntaxError: ${(fault as Error).message}` }
  }
  const [first = {}, second = {}] = args as readonly Document[]
  const found = () =>
    (place.databases[place.database]?.[name] ?? []).filter((one) => matches(one, first))
  const insert = (documents: readonly Document[]) => {
    const made = documents.map((one) => ({ _id: one._id ?? place.newId(), ...one }))
    collectionOf(place, name).push(...made)
    return made
  }
  const replace = (isMany: boolean): Answer => {
    const meant = isMany ? found() : found().slice(0, 1)
    const all = collectionOf(place, name)
    for (const one of meant) all[all.indexOf(one)] = changed(one, second)
    const count = meant.length
    return value({
      acknowledged: true,
      insertedId: null,
      matchedCount: count,
      modifiedCount: count,
      upsertedCount: 0,
    })
  }
  const remove = (isMany: boolean): Answer => {
    const meant = isMany ? found() : found().slice(0, 1)
    const all = collectionOf(place, name)
    for (const one of meant) all.splice(all.indexOf(one), 1)
    return value({ acknowledged: true, deletedCount: meant.length })
  }
  switch (verb) {
    case 'insertOne':
      return value({ acknowledged: true, insertedId: insert([first])[0]?._id ?? null })
    case 'insertMany': {
      const made = insert(args[0] as unknown as readonly Document[])
      return value({
        acknowledged: true,
        insertedIds: Object.fromEntries(made.map((one, i) => [String(i), one._id ?? null])),
      })
    }
    case 'insert':
    case 'save':
      insert(Array.isArray(args[0]) ? (args[0] as unknown as readonly Document[]) : [first])
      return value({ acknowledged: true })
    case 'find': {
      const limit = Number(/\.limit\((\d+)\)/.exec(chain)?.[1] ?? manyShown)
      if (/\.count\(\)/.test(chain)) return value(found().length)
      const documents = found().slice(0, limit)
      return documents.length === 0 ? { text: '\n' } : value(documents)
    }
    case 'findOne':
      return value(found()[0] ?? null)
    case 'countDocuments':
    case 'estimatedDocumentCount':
    case 'count':
      return value(found().length)
    case 'updateOne':
      return replace(false)
    case 'updateMany':
      return replace(true)
    case 'deleteOne':
      return remove(false)
    case 'deleteMany':
      return remove(true)
    case 'drop':
      delete place.databases[place.database]?.[name]
      return value(true)
    case 'createIndex':
      return { text: `${Object.keys(first).join('_')}_1\n` }
    default:
      return { error: `TypeError: db.${name}.${verb} is not a function` }
  }
}
