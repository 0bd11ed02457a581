// What the name of a variable, a flag or a key says about its value.
import { memoize } from '../../std/memoize'
import { databasePorts, usualPort } from './protocol-ports'

const setOf = (words: string): ReadonlySet<string> => new Set(words.split(/\s+/))

/** The last words of keys whose value is a host. */
const hostWords = setOf(`addr address addresses addrs dsn endpoint endpoints host hostname hosts
  server servers uri uris url urls`)
/** The last words of keys whose value is sometimes a host, and sometimes a driver or a label. */
const weakHostWords =
  setOf(`api backend broker brokers connect h ip location master node nodes seeds service svc
  target upstream`)
/** Words of keys whose address is for browsers, for other programs, or on a list of allowed peers. */
const notCalledWords = setOf(`advertise advertised allow allowed allowlist announce audience bind
  browser callback cookie cors csrf listen listener listeners origin origins public
  react redirect referer return self trusted vite vue whitelist`)
/** The last words of keys whose value is never an address. */
const otherValueWords = setOf('description issuer key pass passwd password pwd secret title token')
/** Words that name the app's own pages, to which a backend only links. */
const siteWords = setOf(`app application base client ext external front frontend home root site ui
  virtual web webapp website`)
/** Words for what a program reports to or registers with. A response doesn't depend on those. */
const telemetryWords = setOf(`alertmanager apm collector datadog dd discovery eureka fluent fluentd
  grafana jaeger log logging logs logstash loki metrics monitoring newrelic opentelemetry otel otlp
  prometheus pushgateway pyroscope scrape sentry seq statsd telemetry tempo trace traces tracing
  zipkin`)

const databaseWords = setOf('database datasource db jdbc sql')

/** Splits `DB_HOST`, `--db-host`, `db.host`, `dbHost` and `DBHOST` into `db` and `host`. */
export const wordsOf = memoize((key: string): readonly string[] =>
  key
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/(?<=[a-z]{2})(host|port|url)$/, ' $1')
    .replace(/(fastcgi|grpc|proxy|uwsgi)_pass$/, 'upstream')
    .replace(/\bhost.?name\b|host_name$/, 'hostname')
    .split(/[^a-z0-9]+/)
    .filter((word) => /[a-z]/.test(word)),
)

export interface KeyMeaning {
  /** Whether a name alone is a host: always, only if a Service has that name, or never. */
  readonly isHost: 'yes' | 'maybe' | 'no'
  /** Whether the program doesn't connect to any address under the key. */
  readonly isNotCalled: boolean
  /** Whether the key names the app's own site, as `FRONTEND_URL` and `HOST` do. */
  readonly isSite: boolean
  /** The key without its last word if that means a host. `DB_HOST` shares it with `DB_PORT`. */
  readonly stem: string
}

export const meaningOf = memoize((key: string): KeyMeaning => {
  const all = wordsOf(key)
  const isServiceName = all.length > 2 && all.slice(-2).join() === 'service,name'
  const words = isServiceName ? all.slice(0, -1) : all
  const last = words.at(-1) ?? ''
  const hasHostBefore = words.includes('host') && !['header', 'name', 'path', 'type'].includes(last)
  const isWeak = weakHostWords.has(last) || hasHostBefore || usualPort([last]) !== undefined
  // `POD_IP` is the program's own address, but `REDIS_IP` is as good as `REDIS_HOST`.
  const isStrong = hostWords.has(last) || (last === 'ip' && isDatabase(words, undefined))
  const isHost = isStrong ? 'yes' : isWeak ? 'maybe' : 'no'
  const stem = hostWords.has(last) || weakHostWords.has(last) ? words.slice(0, -1) : words
  return {
    isHost: isHost === 'maybe' && isTelemetry(words) ? 'no' : isHost,
    isNotCalled:
      otherValueWords.has(last) ||
      words.some((word, at) => notCalledWords.has(word) && words[at + 1] !== 'service') ||
      words.join() === 'no,proxy',
    isSite: isHost !== 'no' && stem.every((word) => siteWords.has(word) || hostWords.has(word)),
    stem: stem.join(' '),
  }
})

export const isTelemetry = (words: readonly string[]): boolean =>
  words.some((word) => telemetryWords.has(word))

export const isDatabase = (words: readonly string[], port: number | undefined): boolean =>
  words.some((word) => databasePorts.has(word) || databaseWords.has(word)) ||
  [...databasePorts.values()].includes(port ?? 0)
