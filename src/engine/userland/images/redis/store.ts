import type { Micros } from '../../../sim/time'
import { globMatcher } from '../../../std/regex/glob'
import type { RedisReply } from './resp'

type Value = string | string[] | Map<string, string> | Set<string> | SortedSet

/** A Redis sorted set: maps each member to its score. */
class SortedSet extends Map<string, number> {}

interface Entry {
  value: Value
  /** The wall-clock time at which the key expires. Undefined if it never expires. */
  until?: Micros | undefined
  /** When a command last named the key. Undefined if none has since it was loaded. */
  usedAt?: Micros
}

const databasesMax = 16
const ok: RedisReply = { ok: 'OK' }
const wrongType: RedisReply = {
  error: 'WRONGTYPE Operation against a key holding the wrong kind of value',
}
const notIntegerError: RedisReply = { error: 'ERR value is not an integer or out of range' }
const syntaxError: RedisReply = { error: 'ERR syntax error' }

class WrongType extends Error {}

type Command = (store: RedisStore, args: readonly string[]) => RedisReply

/** The keyspace of one Redis server, with all its numbered databases. */
export class RedisStore {
  readonly #databases: Map<string, Entry>[] = []
  readonly now: () => Micros
  database = 0
  /** The number of write commands that have run, like Redis's `server.dirty`. */
  changes = 0
  /** Whether the append-only file is being replayed. No key expires meanwhile. */
  isLoading = false
  /** The memory that the data takes. An expired key may count until the next `sweep`. */
  dataBytes = 0

  constructor(now: () => Micros) {
    this.now = now
  }

  get entries(): Map<string, Entry> {
    let entries = this.#databases[this.database]
    if (!entries) {
      entries = new Map()
      this.#databases[this.database] = entries
    }
    return entries
  }

  /**
   * Returns a key's entry in the selected database. Undefined if the key is missing or has expired,
   * in which case it is deleted.
   */
  find(key: string): Entry | undefined {
    const entry = this.entries.get(key)
    if (entry?.until === undefined || entry.until > this.now() || this.isLoading) return entry
    this.entries.delete(key)
    return undefined
  }

  get keys(): string[] {
    return [...this.entries.keys()].filter((key) => this.find(key))
  }

  /**
   * Returns a key's value, and creates an empty one if the key is missing. Throws `WrongType` if
   * the value has another type.
   */
  getOrCreate<T extends Value>(key: string, kind: new () => T): T {
    const entry = this.find(key)
    if (entry && !(entry.value instanceof kind)) throw new WrongType()
    if (entry) return entry.value as T
    const value = new kind()
    this.entries.set(key, { value })
    return value
  }

  getString(key: string): string | undefined {
    const value = this.find(key)?.value
    if (value !== undefined && typeof value !== 'string') throw new WrongType()
    return value
  }

  put(key: string, value: Value, expiresAt?: Micros): void {
    this.entries.set(key, { value, until: expiresAt })
  }

  /** Deletes a key if its list, set or hash is empty, as Redis does. */
  deleteIfEmpty(key: string): void {
    const value = this.entries.get(key)?.value
    const size = Array.isArray(value) ? value.length : typeof value === 'object' ? value.size : 1
    if (size === 0) this.entries.delete(key)
  }

  clear(allDatabases: boolean): void {
    if (allDatabases) this.#databases.length = 0
    else this.entries.clear()
    this.sweep()
  }

  /** Deletes the expired keys of all databases. Measures the others, and returns them. */
  sweep(): (Entry & { readonly database: number; readonly key: string })[] {
    const selected = this.database
    const all = this.#databases.flatMap((entries, database) => {
      this.database = database
      return this.keys.map((key) => ({ ...entries.get(key)!, database, key }))
    })
    this.database = selected
    this.dataBytes = all.reduce((sum, entry) => sum + sizeOf(entry.key, entry), 0)
    return all
  }

  run(name: string, args: readonly string[]): RedisReply {
    const key = name.toLowerCase()
    const definition = Object.hasOwn(commands, key) ? commands[key] : undefined
    if (!definition) {
      const quotedArgs = args.map((arg) => `'${arg}' `).join('')
      return { error: `ERR unknown command '${name}', with args beginning with: ${quotedArgs}` }
    }
    const [minArgs, maxArgs, command, writes] = definition
    if (args.length < minArgs || args.length > maxArgs) {
      return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` }
    }
    try {
      // A command changes only the keys among its arguments, unless it clears a database.
      const keys = writes ? [...new Set(args)] : []
      const measure = () => keys.reduce((sum, key) => sum + sizeOf(key, this.find(key)), 0)
      const bytesBefore = measure()
      const reply = command(this, args)
      for (const entry of args.map((key) => this.find(key))) if (entry) entry.usedAt = this.now()
      if (writes) {
        this.changes++
        this.deleteIfEmpty(args[0] ?? '')
        this.dataBytes += measure() - bytesBefore
      }
      return reply
    } catch (error) {
      if (error instanceof WrongType) return wrongType
      throw error
    }
  }

  /** Serializes all databases as JSON, for the dump file. */
  dump(): string {
    return JSON.stringify(
      this.#databases.map((entries) =>
        [...(entries ?? [])].map(([key, { value, until: expiresAt }]) => {
          const kind = kindOf(value)
          return [key, kind, typeof value === 'string' ? value : [...value], expiresAt ?? 0]
        }),
      ),
    )
  }

  restore(dump: string): void {
    const databases = JSON.parse(dump) as (readonly [string, string, unknown, number])[][]
    databases.forEach((entries, i) => {
      this.#databases[i] = new Map(
        (entries ?? []).map(([key, kind, value, expiresAt]) => {
          return [
            key,
            { value: restoreValue(kind, value), ...(expiresAt ? { until: expiresAt } : {}) },
          ]
        }),
      )
    })
  }
}

/** Returns the memory of a key: its text, 48 bytes, and 32 more for each string in its value. */
function sizeOf(key: string, entry: Entry | undefined): number {
  if (!entry) return 0
  const elements = typeof entry.value === 'string' ? [entry.value] : [...entry.value]
  return elements.reduce((sum, element) => sum + 32 + `${element}`.length, 48 + key.length)
}

function kindOf(value: Value): string {
  if (typeof value === 'string') return 'string'
  if (Array.isArray(value)) return 'list'
  if (value instanceof SortedSet) return 'zset'
  return value instanceof Set ? 'set' : 'hash'
}

function restoreValue(kind: string, value: unknown): Value {
  if (kind === 'hash') return new Map(value as [string, string][])
  if (kind === 'set') return new Set(value as string[])
  if (kind === 'zset') return new SortedSet(value as [string, number][])
  return value as string | string[]
}

class List extends Array<string> {}

function listOf(store: RedisStore, key: string): string[] {
  const value = store.find(key)?.value
  if (value !== undefined && !Array.isArray(value)) throw new WrongType()
  if (value) return value
  const created: string[] = new List()
  store.put(key, created)
  return created
}

function increment(store: RedisStore, key: string, by: number): RedisReply {
  const before = store.getString(key) ?? '0'
  if (!/^-?\d+$/.test(before) || Number.isNaN(by)) return notIntegerError
  const sum = Number(before) + by
  store.put(key, String(sum), store.find(key)?.until)
  return sum
}

/**
 * Returns the elements from index `first` to `last`, inclusive. Negative indexes count from the
 * end.
 */
function sliceInclusive<T>(list: readonly T[], first: string, last: string): T[] {
  const at = (text: string) => (Number(text) < 0 ? list.length + Number(text) : Number(text))
  return list.slice(Math.max(0, at(first)), at(last) + 1)
}

const set: Command = (store, [key = '', value = '', ...options]) => {
  const keywords = options.map((word) => word.toLowerCase())
  const exists = store.find(key) !== undefined
  const before = keywords.includes('get') ? store.getString(key) : undefined
  if ((keywords.includes('nx') && exists) || (keywords.includes('xx') && !exists)) return undefined
  const index = keywords.findIndex((word) => word === 'ex' || word === 'px')
  const time =
    index < 0
      ? undefined
      : Number(keywords[index + 1]) * (keywords[index] === 'ex' ? 1_000_000 : 1_000)
  if (time !== undefined && !(time > 0)) return syntaxError
  store.put(key, value, time === undefined ? undefined : store.now() + time)
  return keywords.includes('get') ? before : ok
}

const pairs = (args: readonly string[]) =>
  Array.from(
    { length: Math.floor(args.length / 2) },
    (_, i) => [args[i * 2], args[i * 2 + 1]] as [string, string],
  )

const unlimited = Number.POSITIVE_INFINITY

export const hasCommand = (name: string): boolean => Object.hasOwn(commands, name.toLowerCase())

/**
 * The Redis data commands, each with its minimum and maximum argument count, its handler, and
 * whether it writes.
 */
const commands: {
  readonly [name: string]: readonly [minArgs: number, maxArgs: number, run: Command, writes?: true]
} = {
  append: [
    2,
    2,
    (s, [k = '', v = '']) => {
      const text = (s.getString(k) ?? '') + v
      s.put(k, text)
      return text.length
    },
    true,
  ],
  dbsize: [0, 0, (s) => s.keys.length],
  decr: [1, 1, (s, [k = '']) => increment(s, k, -1), true],
  decrby: [2, 2, (s, [k = '', n]) => increment(s, k, -Number(n)), true],
  del: [
    1,
    unlimited,
    (s, keys) => keys.filter((k) => s.find(k) && s.entries.delete(k)).length,
    true,
  ],
  echo: [1, 1, (_, [text]) => text],
  exists: [1, unlimited, (s, keys) => keys.filter((k) => s.find(k)).length],
  expire: [
    2,
    3,
    (s, [k = '', n]) => {
      const e = s.find(k)
      if (!e) return 0
      e.until = s.now() + Number(n) * 1_000_000
      return 1
    },
    true,
  ],
  flushall: [
    0,
    1,
    (s) => {
      s.clear(true)
      return ok
    },
    true,
  ],
  flushdb: [
    0,
    1,
    (s) => {
      s.clear(false)
      return ok
    },
    true,
  ],
  get: [1, 1, (s, [k = '']) => s.getString(k)],
  getset: [
    2,
    2,
    (s, [k = '', v = '']) => {
      const before = s.getString(k)
      s.put(k, v)
      return before
    },
    true,
  ],
  hdel: [
    2,
    unlimited,
    (s, [k = '', ...fields]) => {
      const h = s.getOrCreate<Map<string, string>>(k, Map)
      return fields.filter((f) => h.delete(f)).length
    },
    true,
  ],
  hexists: [2, 2, (s, [k = '', f = '']) => (readHash(s, k).has(f) ? 1 : 0)],
  hget: [2, 2, (s, [k = '', f = '']) => readHash(s, k).get(f)],
  hgetall: [1, 1, (s, [k = '']) => [...readHash(s, k)].flat()],
  hincrby: [
    3,
    3,
    (s, [k = '', f = '', n]) => {
      const h = s.getOrCreate<Map<string, string>>(k, Map)
      const sum = Number(h.get(f) ?? 0) + Number(n)
      h.set(f, String(sum))
      return sum
    },
    true,
  ],
  hkeys: [1, 1, (s, [k = '']) => [...readHash(s, k).keys()]],
  hlen: [1, 1, (s, [k = '']) => readHash(s, k).size],
  hmset: [
    3,
    unlimited,
    (s, [k = '', ...rest]) => {
      const h = s.getOrCreate<Map<string, string>>(k, Map)
      for (const [f, v] of pairs(rest)) h.set(f, v)
      return ok
    },
    true,
  ],
  hset: [
    3,
    unlimited,
    (s, [k = '', ...rest]) => {
      const h = s.getOrCreate<Map<string, string>>(k, Map)
      const before = h.size
      for (const [f, v] of pairs(rest)) h.set(f, v)
      return h.size - before
    },
    true,
  ],
  hvals: [1, 1, (s, [k = '']) => [...readHash(s, k).values()]],
  incr: [1, 1, (s, [k = '']) => increment(s, k, 1), true],
  incrby: [2, 2, (s, [k = '', n]) => increment(s, k, Number(n)), true],
  keys: [1, 1, (s, [text = '*']) => s.keys.filter(globMatcher(text))],
  lindex: [2, 2, (s, [k = '', n]) => (s.find(k) ? listOf(s, k).at(Number(n)) : undefined)],
  llen: [1, 1, (s, [k = '']) => (s.find(k) ? listOf(s, k).length : 0)],
  lpop: [1, 2, (s, [k = '']) => listOf(s, k).shift(), true],
  lpush: [
    2,
    unlimited,
    (s, [k = '', ...values]) => {
      const l = listOf(s, k)
      l.unshift(...values.toReversed())
      return l.length
    },
    true,
  ],
  lrange: [
    3,
    3,
    (s, [k = '', a = '0', b = '-1']) => (s.find(k) ? sliceInclusive(listOf(s, k), a, b) : []),
  ],
  mget: [1, unlimited, (s, keys) => keys.map((k) => s.getString(k))],
  mset: [
    2,
    unlimited,
    (s, args) => {
      for (const [k, v] of pairs(args)) s.put(k, v)
      return ok
    },
    true,
  ],
  persist: [
    1,
    1,
    (s, [k = '']) => {
      const e = s.find(k)
      if (e?.until === undefined) return 0
      e.until = undefined
      return 1
    },
    true,
  ],
  publish: [2, 2, () => 0],
  rename: [
    2,
    2,
    (s, [a = '', b = '']) => {
      const e = s.find(a)
      if (!e) return { error: 'ERR no such key' }
      s.entries.delete(a)
      s.entries.set(b, e)
      return ok
    },
    true,
  ],
  rpop: [1, 2, (s, [k = '']) => listOf(s, k).pop(), true],
  rpush: [2, unlimited, (s, [k = '', ...values]) => listOf(s, k).push(...values), true],
  sadd: [
    2,
    unlimited,
    (s, [k = '', ...members]) => {
      const all = s.getOrCreate<Set<string>>(k, Set)
      const before = all.size
      for (const m of members) all.add(m)
      return all.size - before
    },
    true,
  ],
  scan: [1, unlimited, (s) => ['0', s.keys]],
  scard: [1, 1, (s, [k = '']) => (s.find(k) ? s.getOrCreate<Set<string>>(k, Set).size : 0)],
  pexpireat: [
    2,
    3,
    (s, [k = '', n]) => {
      const e = s.find(k)
      if (e) e.until = Number(n) * 1_000
      return e ? 1 : 0
    },
    true,
  ],
  select: [
    1,
    1,
    (s, [n]) => {
      if (!(Number(n) >= 0 && Number(n) < databasesMax))
        return { error: 'ERR DB index is out of range' }
      s.database = Number(n)
      return ok
    },
  ],
  set: [2, unlimited, set, true],
  setex: [3, 3, (s, [k = '', n = '', v = '']) => set(s, [k, v, 'ex', n]), true],
  setnx: [2, 2, (s, [k = '', v = '']) => (set(s, [k, v, 'nx']) === undefined ? 0 : 1), true],
  sismember: [
    2,
    2,
    (s, [k = '', m = '']) => (s.find(k) && s.getOrCreate<Set<string>>(k, Set).has(m) ? 1 : 0),
  ],
  smembers: [1, 1, (s, [k = '']) => (s.find(k) ? [...s.getOrCreate<Set<string>>(k, Set)] : [])],
  srem: [
    2,
    unlimited,
    (s, [k = '', ...members]) =>
      members.filter((m) => s.getOrCreate<Set<string>>(k, Set).delete(m)).length,
    true,
  ],
  strlen: [1, 1, (s, [k = '']) => (s.getString(k) ?? '').length],
  ttl: [
    1,
    1,
    (s, [k = '']) => {
      const e = s.find(k)
      return !e ? -2 : e.until === undefined ? -1 : Math.round((e.until - s.now()) / 1_000_000)
    },
  ],
  type: [
    1,
    1,
    (s, [k = '']) => {
      const e = s.find(k)
      return { ok: e ? kindOf(e.value) : 'none' }
    },
  ],
  zadd: [
    3,
    unlimited,
    (s, [k = '', ...rest]) => {
      const z = s.getOrCreate(k, SortedSet)
      const before = z.size
      for (const [score, m] of pairs(rest)) z.set(m, Number(score))
      return z.size - before
    },
    true,
  ],
  zcard: [1, 1, (s, [k = '']) => (s.find(k) ? s.getOrCreate(k, SortedSet).size : 0)],
  zincrby: [
    3,
    3,
    (s, [k = '', n, m = '']) => {
      const z = s.getOrCreate(k, SortedSet)
      const sum = (z.get(m) ?? 0) + Number(n)
      z.set(m, sum)
      return String(sum)
    },
    true,
  ],
  zrange: [3, 4, (s, args) => rangeByRank(s, args, false)],
  zrevrange: [3, 4, (s, args) => rangeByRank(s, args, true)],
  zscore: [
    2,
    2,
    (s, [k = '', m = '']) => {
      const score = s.find(k) && s.getOrCreate(k, SortedSet).get(m)
      return score === undefined ? undefined : String(score)
    },
  ],
}

const emptyHash: ReadonlyMap<string, string> = new Map()

function readHash(store: RedisStore, key: string): ReadonlyMap<string, string> {
  const value = store.find(key)?.value
  if (value === undefined) return emptyHash
  if (!(value instanceof Map) || value instanceof SortedSet) throw new WrongType()
  return value
}

function rangeByRank(
  store: RedisStore,
  [key = '', first = '0', last = '-1', scores]: readonly string[],
  isReversed: boolean,
): RedisReply {
  if (!store.find(key)) return []
  const members = [...store.getOrCreate(key, SortedSet)].sort(
    ([a, x], [b, y]) => x - y || (a < b ? -1 : 1),
  )
  const selected = sliceInclusive(isReversed ? members.reverse() : members, first, last)
  return selected.flatMap(([member, score]) => (scores ? [member, String(score)] : [member]))
}

export function isWriteCommand(name: string): boolean {
  return commands[name.toLowerCase()]?.[3] === true
}
