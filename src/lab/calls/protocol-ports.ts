/** The default port of each protocol other than HTTP, by its URL scheme or its name in a key. */
export const databasePorts: ReadonlyMap<string, number> = new Map(
  Object.entries({
    cassandra: 9042,
    mariadb: 3306,
    memcached: 11211,
    mongo: 27017,
    mongodb: 27017,
    mssql: 1433,
    mysql: 3306,
    oracle: 1521,
    pg: 5432,
    postgres: 5432,
    postgresql: 5432,
    redis: 6379,
    rediss: 6379,
    sqlserver: 1433,
    valkey: 6379,
  }),
)
const brokerPorts: ReadonlyMap<string, number> = new Map(
  Object.entries({ amqp: 5672, kafka: 9092, mqtt: 1883, nats: 4222, rabbitmq: 5672, smtp: 25 }),
)

/** Returns the default port of the database or the broker that the words name. Undefined if none. */
export const usualPort = (words: readonly string[]): number | undefined =>
  words.map((word) => databasePorts.get(word) ?? brokerPorts.get(word)).find(Boolean)

/** Whether a port is that of a database or a broker, which doesn't speak HTTP. */
export const isOtherProtocol = (port: number): boolean =>
  [...databasePorts.values(), ...brokerPorts.values()].includes(port)
