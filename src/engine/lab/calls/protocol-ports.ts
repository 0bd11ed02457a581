import { products, splitWords } from './products'

const portsOf = (rows: typeof products): ReadonlyMap<string, number> =>
  new Map(rows.flatMap(({ schemes, port = 0 }) => splitWords(schemes).map((word) => [word, port])))

/** The default port of each protocol other than HTTP, by its URL scheme or its name in a key. */
export const databasePorts: ReadonlyMap<string, number> = portsOf(
  products.filter(({ role }) => role !== 'broker'),
)
const brokerPorts = portsOf(products.filter(({ role }) => role === 'broker'))

/** Returns the default port of the database or the broker that the words name. Undefined if none. */
export const usualPort = (words: readonly string[]): number | undefined =>
  words.map((word) => databasePorts.get(word) ?? brokerPorts.get(word)).find(Boolean)

/** Whether a port is that of a database or a broker, which doesn't speak HTTP. */
export const isOtherProtocol = (port: number): boolean =>
  [...databasePorts.values(), ...brokerPorts.values()].includes(port)
