// The directives of `redis.conf`, and which values they accept: the table in Redis 7.4's `config.c`.
import { optionNames } from '../../../api/machinery/not-simulated'
import { editDistance } from '../../../std/edit-distance'

const booleans = optionNames(`activedefrag activerehashing always-show-logo aof-disable-auto-gc
  aof-load-truncated aof-rewrite-incremental-fsync aof-timestamp-enabled aof-use-rdb-preamble
  appendonly cluster-allow-pubsubshard-when-down cluster-allow-reads-when-down
  cluster-allow-replica-migration cluster-enabled cluster-replica-no-failover
  cluster-require-full-coverage cluster-slave-no-failover crash-log-enabled crash-memcheck-enabled
  daemonize disable-thp dynamic-hz hide-user-data-from-log io-threads-do-reads jemalloc-bg-thread
  latency-tracking lazyfree-lazy-eviction lazyfree-lazy-expire lazyfree-lazy-server-del
  lazyfree-lazy-user-del lazyfree-lazy-user-flush no-appendfsync-on-rewrite protected-mode
  rdb-del-sync-files rdb-save-incremental-fsync rdbchecksum rdbcompression repl-disable-tcp-nodelay
  repl-diskless-sync replica-announced replica-ignore-disk-write-errors replica-ignore-maxmemory
  replica-lazy-flush replica-read-only replica-serve-stale-data set-proc-title
  slave-ignore-maxmemory slave-lazy-flush slave-read-only slave-serve-stale-data
  stop-writes-on-bgsave-error syslog-enabled tls-cluster tls-prefer-server-ciphers tls-replication
  tls-session-caching use-exit-on-panic`)

/** The other directives that take exactly one value. */
const singles = optionNames(`acl-pubsub-default aclfile acllog-max-len active-defrag-cycle-max
  active-defrag-cycle-min active-defrag-ignore-bytes active-defrag-max-scan-fields
  active-defrag-threshold-lower active-defrag-threshold-upper active-expire-effort
  aof-rewrite-cpulist aof_rewrite_cpulist appenddirname appendfilename appendfsync
  auto-aof-rewrite-min-size auto-aof-rewrite-percentage bgsave-cpulist bgsave_cpulist
  bind-source-addr bio-cpulist bio_cpulist busy-reply-threshold client-default-resp
  client-query-buffer-limit cluster-announce-bus-port cluster-announce-hostname
  cluster-announce-human-nodename cluster-announce-ip cluster-announce-port
  cluster-announce-tls-port cluster-config-file cluster-link-sendbuf-limit cluster-migration-barrier
  cluster-node-timeout cluster-ping-interval cluster-port cluster-preferred-endpoint-type
  cluster-replica-validity-factor cluster-slave-validity-factor databases dbfilename dir
  enable-debug-command enable-module-command enable-protected-configs gopher-enabled
  hash-max-listpack-entries hash-max-listpack-value hash-max-ziplist-entries hash-max-ziplist-value
  hll-sparse-max-bytes hz ignore-warnings io-threads key-load-delay latency-monitor-threshold
  lfu-decay-time lfu-log-factor list-compress-depth list-max-listpack-size list-max-ziplist-entries
  list-max-ziplist-size list-max-ziplist-value loading-process-events-interval-bytes locale-collate
  logfile loglevel lua-replicate-commands lua-time-limit masterauth masteruser
  max-new-connections-per-cycle max-new-tls-connections-per-cycle maxclients maxmemory
  maxmemory-clients maxmemory-eviction-tenacity maxmemory-policy maxmemory-samples
  min-replicas-max-lag min-replicas-to-write min-slaves-max-lag min-slaves-to-write
  notify-keyspace-events oom-score-adj pidfile port proc-title-template propagation-error-behavior
  proto-max-bulk-len rdb-key-save-delay repl-backlog-size repl-backlog-ttl repl-diskless-load
  repl-diskless-sync-delay repl-diskless-sync-max-replicas repl-ping-replica-period
  repl-ping-slave-period repl-timeout replica-announce-ip replica-announce-port replica-priority
  req-res-logfile requirepass sanitize-dump-payload server-cpulist server_cpulist
  set-max-intset-entries set-max-listpack-entries set-max-listpack-value shutdown-timeout
  slave-announce-ip slave-announce-port slave-priority slowlog-log-slower-than slowlog-max-len
  socket-mark-id stream-node-max-bytes stream-node-max-entries supervised syslog-facility
  syslog-ident tcp-backlog tcp-keepalive timeout tls-auth-clients tls-ca-cert-dir tls-ca-cert-file
  tls-cert-file tls-ciphers tls-ciphersuites tls-client-cert-file tls-client-key-file
  tls-client-key-file-pass tls-dh-params-file tls-key-file tls-key-file-pass tls-port tls-protocols
  tls-session-cache-size tls-session-cache-timeout tracking-table-max-keys unixsocket unixsocketperm
  watchdog-period zset-max-listpack-entries zset-max-listpack-value zset-max-ziplist-entries
  zset-max-ziplist-value`)

const lists = optionNames(`bind client-output-buffer-limit latency-tracking-info-percentiles
  oom-score-adj-values replicaof save shutdown-on-sigint shutdown-on-sigterm slaveof`)

/** The directives that aren't settings, with their least and greatest number of values. */
const statements = new Map<string, readonly [number, number]>([
  ['include', [1, 1]],
  ['loadmodule', [1, Infinity]],
  ['rename-command', [2, 2]],
  ['sentinel', [0, Infinity]],
  ['user', [1, Infinity]],
])

const immutables = optionNames(`aclfile always-show-logo aof-rewrite-cpulist aof_rewrite_cpulist
  appenddirname appendfilename bgsave-cpulist bgsave_cpulist bio-cpulist bio_cpulist
  cluster-config-file cluster-enabled cluster-port daemonize databases disable-thp
  enable-debug-command enable-module-command enable-protected-configs io-threads io-threads-do-reads
  logfile pidfile rdbchecksum replicaof server-cpulist server_cpulist set-proc-title slaveof
  socket-mark-id supervised syslog-enabled syslog-facility syslog-ident tcp-backlog unixsocket
  unixsocketperm`)

const intMax = 2 ** 31 - 1
const ranges = new Map<string, readonly [number, number]>([
  ['databases', [1, intMax]],
  ['maxclients', [1, 2 ** 32 - 1]],
  ['port', [0, 65_535]],
  ['tcp-backlog', [0, intMax]],
  ['tcp-keepalive', [0, intMax]],
  ['timeout', [0, intMax]],
])

const choices = new Map([
  ['appendfsync', optionNames('everysec always no')],
  ['loglevel', optionNames('debug verbose notice warning nothing')],
  [
    'maxmemory-policy',
    optionNames(`volatile-lru volatile-lfu volatile-random volatile-ttl allkeys-lru allkeys-lfu
      allkeys-random noeviction`),
  ],
])

export const badDirective = 'Bad directive or wrong number of arguments'
const wrongCount = 'wrong number of arguments'

/** A directive's value as `CONFIG GET` prints it, or Redis's reason to reject it. */
export type ParsedValue = string | { readonly error: string }

/** Validates a directive, whose name is in lower case, for a server of the given version. */
export function parseDirective(
  name: string,
  values: readonly string[],
  version: string,
): ParsedValue {
  if (lists.includes(name))
    return parseList(name, values.length === 1 ? values[0]!.trim().split(/ +/) : values)
  if (booleans.includes(name) || singles.includes(name))
    return values.length === 1 ? parseValue(name, values[0]!) : { error: wrongCount }
  const [least, most] = statements.get(name) ?? [1, mayExist(name, version) ? Infinity : 0]
  return values.length >= least && values.length <= most
    ? values.join(' ')
    : { error: badDirective }
}

/** Returns why `CONFIG SET` may not change a setting. Undefined if it may. */
export function runtimeRefusal(
  name: string,
  settings: ReadonlyMap<string, string>,
  version: string,
): string | undefined {
  if (statements.has(name)) return badDirective
  if (immutables.includes(name)) return "can't set immutable config"
  const protects =
    Number.parseInt(version, 10) >= 7 &&
    !/^(yes|local)$/i.test(settings.get('enable-protected-configs') ?? '')
  return protects && /^(dir|dbfilename)$/.test(name) ? "can't set protected config" : undefined
}

/**
 * Whether a name that the tables lack may be a module's setting, or one that Redis 8 or Valkey has
 * added. A name that is within two edits of a known one counts as misspelled.
 */
function mayExist(name: string, version: string): boolean {
  if (!/^[a-z][\w.-]*$/.test(name)) return false
  if (name.includes('.')) return true
  if (Number.parseInt(version, 10) < 8) return false
  return ![...booleans, ...singles, ...lists].some((known) => editDistance(name, known) <= 2)
}

function parseValue(name: string, value: string): ParsedValue {
  const word = value.toLowerCase()
  if (booleans.includes(name))
    return /^(yes|no)$/.test(word) ? word : { error: "argument must be 'yes' or 'no'" }
  const allowed = choices.get(name)
  if (allowed?.includes(word)) return word
  if (allowed) return { error: `argument(s) must be one of the following: ${allowed.join(', ')}` }
  if (name === 'maxmemory') return toBytes(word) ?? { error: 'argument must be a memory value' }
  if (name === 'dbfilename' && /[/\\]/.test(value))
    return { error: "dbfilename can't be a path, just a filename" }
  if (name === 'unixsocketperm' && !/^[0-7]+$/.test(value))
    return { error: "argument couldn't be parsed as an octal number" }
  const range = ranges.get(name)
  if (!range) return value
  if (!/^(0|-?[1-9]\d*)$/.test(value))
    return { error: "argument couldn't be parsed into an integer" }
  const [least, most] = range
  if (Number(value) >= least && Number(value) <= most) return value
  return { error: `argument must be between ${least} and ${most} inclusive` }
}

function parseList(name: string, values: readonly string[]): ParsedValue {
  const value = values.join(' ')
  if (name === 'save' && !/^(0*[1-9]\d* \d+( |$))*$/.test(value))
    return { error: 'Invalid save parameters' }
  if (name !== 'replicaof' && name !== 'slaveof') return value
  if (values.length !== 2) return { error: wrongCount }
  if (value.toLowerCase() === 'no one') return ''
  const port = values[1]!
  return /^\d*$/.test(port) && Number(port) <= 65_535 ? value : { error: 'Invalid master port' }
}

/** Converts a size to bytes: `2mb` is 2097152, and `2m` is 2000000. Undefined if it is no size. */
function toBytes(value: string): string | undefined {
  const [, number, unit = '', binary] = /^(\d+)([kmg])?(b)?$/.exec(value) ?? []
  const factor = (binary ? 1_024 : 1_000) ** ['', 'k', 'm', 'g'].indexOf(unit)
  return number && `${Number(number) * factor}`
}
