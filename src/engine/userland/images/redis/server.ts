import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { Future, type Task } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { type Gap, refusedGap } from '../../../std/gap'
import { globMatcher } from '../../../std/regex/glob'
import { errorText } from '../../files/errno'
import { isLoopbackList } from '../../net/bind-address'
import type { TcpConnection } from '../../net/connection'
import type { Process } from '../../shell/process'
import { changeOwnerRecursively } from '../servers/data-files'
import { canSwitchUser, dropPrivileges } from '../servers/drop-privileges'
import { replaceProcess } from '../servers/execute'
import { redisSupport, unsimulatedNames } from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'
import { Sessions } from '../servers/sessions'
import { dayFirstTime } from '../servers/times'
import { bindSocket } from '../servers/unix-socket'
import { RedisConfig } from './configuration'
import { badDirective, parseDirective, runtimeRefusal } from './directives'
import { emptyBytes, Memory } from './memory'
import { Persistence } from './persistence'
import { encodeResp, parseRespCommand, type RedisReply, splitRedisArgs } from './resp'
import { hasCommand, isWriteCommand, RedisStore } from './store'

/**
 * The maximum size in bytes of a buffered, incomplete command. A longer command gets a protocol
 * error.
 */
const commandBytesMax = 1_048_576

/** Matches the write commands that can't add data, which run even above `maxmemory`. */
const freeingCommand = /^(h?del|expire|flush(all|db)|[lr]pop|persist|pexpireat|rename|srem)$/i

/** Matches the names of the real server's commands, by family, for those that the store lacks. */
const otherCommands =
  /^(acl|bit\w+|[bl]\w*(pop|move|push)\w*|cluster|copy|debug|discard|dump|eval\w*|exec|fcall|function|geo\w+|[gs]et(bit|ex|del|range|set)|h(incr|rand|scan|set|strlen|mget)\w*|latency|l(insert|pos|rem|set|trim)|memory|migrate|module|monitor|move|msetnx|multi|object|p(expire\w*|f\w+|setex|ttl|ublish|ubsub)|p?(un)?subscribe|randomkey|renamenx|restore|role|script|sentinel|s(diff|inter|union)\w*|s(lowlog|move|ort|pop|randmember|scan)|touch|unlink|(un)?watch|wait|x(ack|add|del|group|info|len|\w*range|read\w*|trim)|z(count|incrby|inter|pop|rank|range|rem|rev|scan|union)\w*)$/i

function settingsGap(settings: readonly (readonly [string, string])[]): Gap | undefined {
  const given = settings.map(([name, value]) => [name, ...value.split(' ')])
  return ignoredOptions(unsimulatedNames(given, redisSupport), 'setting', 'field')
}

function logLine({ pid, computer }: Process, level: string, text: string): string {
  return `${pid}:M ${dayFirstTime(computer.now())} ${level} ${text}\n`
}

/** Creates `redis-server`. */
export function redisServer(version: string) {
  return function* (process: Process): Task<number> {
    if (/^(-v|--version)$/.test(process.args[1] ?? '')) {
      yield* process.print(
        `Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=0\n`,
      )
      return 0
    }
    const formatLog = (level: string, text: string, role = 'M') =>
      logLine(process, level, text).replace(':M', `:${role}`)
    const configuration = new RedisConfig(process, version)
    const failure = configuration.load()
    if (failure) {
      yield* process.print(
        'logged' in failure ? formatLog('#', failure.logged, 'C') : failure.report,
      )
      return 1
    }
    const { settings } = configuration
    yield* process.print(formatLog('*', 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', 'C'))
    yield* process.print(
      formatLog(
        '*',
        `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=${process.pid}, just started`,
        'C',
      ),
    )
    yield* process.print(formatLog('*', 'Configuration loaded', 'C'))
    const gap = settingsGap([...settings])
    if (gap) yield* process.print(formatLog('#', process.computer.recordGap(gap), 'C'))
    yield* simulateStartup(process, 8, 100)
    const server = new Server(process)
    const redis = new Redis(server, settings, version)
    const port = Number(settings.get('port'))
    /** The incomplete RESP command that each client has sent so far, keyed by session. */
    const partialCommands = new Map<string, string>()
    const isBound = server.listen(port, {
      name: 'redis',
      isLoopbackOnly: isLoopbackList(settings.get('bind')),
      // `anetKeepAlive` waits for this time, and then sends three probes within the same time.
      keepaliveTimeout: () =>
        seconds(2 * Number(settings.get('tcp-keepalive'))) || Number.POSITIVE_INFINITY,
      admit: (connection, from) => redis.admit(connection, from),
      onMessage: ({ protocol, session, text, connection }, from) => {
        const error = redis.admit(connection, from)
        if (error) return encodeResp({ error })
        if (protocol === 'redis') return redis.processCommand(session, JSON.parse(text) as string[])
        const buffered = (partialCommands.get(session) ?? '') + text
        partialCommands.delete(session)
        if (!buffered.startsWith('*')) return redis.processCommand(session, splitRedisArgs(text))
        const argv = parseRespCommand(buffered)
        if (argv) return redis.processCommand(session, argv)
        if (buffered.length > commandBytesMax) return '-ERR Protocol error: invalid bulk length\r\n'
        partialCommands.set(session, buffered)
        return ''
      },
    })
    if (!isBound) {
      yield* process.print(
        formatLog(
          '#',
          `Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use`,
        ),
      )
      yield* process.print(formatLog('#', `Failed listening on port ${port} (tcp), aborting.`))
      return 1
    }
    yield* process.print(formatLog('*', `Running mode=standalone, port=${port}.`))
    yield* process.print(formatLog('*', 'Server initialized'))
    if (redis.openSocket(port) && redis.load()) redis.log('*', 'Ready to accept connections tcp')
    else server.exit(1)
    server.process.handle('TERM', () => redis.onSignal('TERM'))
    server.process.handle('INT', () => redis.onSignal('INT'))
    return yield* server.run()
  }
}

/** A Redis server: its data, its settings and the state of each client. */
class Redis {
  readonly #server: Server
  readonly #settings: Map<string, string>
  readonly #version: string
  readonly #store: RedisStore
  readonly #startedAt: number
  /** Each client's selected database and authentication state, keyed by session. */
  readonly #clients = new Map<string, { database: number; isAuthenticated: boolean }>()
  readonly #sessions = new Sessions()
  readonly #replicas = new Set<string>()
  readonly #persistence: Persistence
  readonly #memory: Memory

  constructor(server: Server, settings: Map<string, string>, version: string) {
    const { computer } = server.process
    this.#server = server
    this.#settings = settings
    this.#version = version
    this.#startedAt = computer.now()
    this.#store = new RedisStore(() => computer.now())
    const log = this.log.bind(this)
    const options = { server, store: this.#store, settings, log }
    this.#persistence = new Persistence(options)
    this.#memory = new Memory(options)
  }

  /** Creates the `unixsocket`, if one is set. Returns false if the server can't start. */
  openSocket(port: number): boolean {
    const path = this.#settings.get('unixsocket')
    if (!path) return true
    const mode = Number.parseInt(this.#settings.get('unixsocketperm') ?? '', 8) || 0o755
    const bound = bindSocket(this.#server.process, path, { port, mode })
    if (!bound.ok) this.log('#', `Failed opening Unix socket: bind: ${errorText(bound.error)}`)
    return bound.ok
  }

  /** Loads the data from disk. Returns false if the server can't start. */
  load(): boolean {
    const isLoaded = this.#persistence.load()
    this.#memory.sweep()
    return isLoaded
  }

  /** Counts a client against `maxclients`. Returns the error if the server is full. */
  admit(connection: TcpConnection | undefined, address: string): string | undefined {
    const limit = Number(this.#settings.get('maxclients'))
    const session = this.#sessions.admit(connection, limit, ['default', '0', address])
    return session ? undefined : 'ERR max number of clients reached'
  }

  onSignal(signal: string): void {
    const { pid, computer } = this.#server.process
    const time = Math.floor(computer.now() / 1_000_000)
    this.#server.print(
      `${pid}:signal-handler (${time}) Received SIG${signal} scheduling shutdown...\n`,
    )
    computer.sleep(millis(10)).onDone(() => {
      if (this.#shutDown(this.#persistence.savePoints.length > 0)) return
      this.log('#', 'Errors trying to shut down the server. Check the logs for more information.')
    })
  }

  log(level: '*' | '#', text: string): void {
    this.#server.print(logLine(this.#server.process, level, text))
  }

  /** Exits, unless the final snapshot can't be saved. Redis's `finishShutdown`. */
  #shutDown(saves: boolean): boolean {
    this.log('*', 'User requested shutdown...')
    if (saves) this.log('*', 'Saving the final RDB snapshot before exiting.')
    if (saves && !this.#persistence.save()) {
      this.log('#', "Error trying to save the DB, can't exit.")
      return false
    }
    this.log('#', 'Redis is now ready to exit, bye bye...')
    this.#server.exit(0)
    return true
  }

  /** Runs a client's command and returns the RESP reply: Redis's `processCommand`. */
  processCommand(session: string, argv: readonly string[]): string | Future<string> {
    const [name = '', ...args] = argv
    if (name === '') return ''
    const client = this.#clients.get(session) ?? { database: 0, isAuthenticated: false }
    if (session !== '') this.#clients.set(session, client)
    if (this.#clients.size > clientsMax) this.#clients.clear()
    const serverReply = this.#runServerCommand(name.toLowerCase(), args, client)
    const hasRoom = this.#memory.evict(this.#persistence)
    this.#memory.charge()
    if (serverReply !== 'none') return encodeResp(serverReply)
    const primary = this.#settings.get('replicaof')
    if (primary) {
      if (isWriteCommand(name))
        return encodeResp({ error: "READONLY You can't write against a read only replica." })
      return this.#readFromPrimary(primary, argv)
    }
    if (!hasRoom && isWriteCommand(name) && !freeingCommand.test(name))
      return encodeResp({ error: "OOM command not allowed when used memory > 'maxmemory'." })
    const refusal = isWriteCommand(name) ? this.#persistence.writeRefusal() : undefined
    if (refusal) return encodeResp({ error: refusal })
    const { changes } = this.#store
    this.#store.database = client.database
    if (!hasCommand(name) && otherCommands.test(name)) {
      const gap = refusedGap('program', `redis-cli ${name}`, `Kubarium doesn't simulate ${name}`)
      return encodeResp({ error: `ERR ${this.#server.process.computer.recordGap(gap)}` })
    }
    const reply = this.#store.run(name, args)
    client.database = this.#store.database
    const error = this.#store.changes === changes ? undefined : this.#persistence.recordWrite(argv)
    this.#memory.charge(this.#store.find(args[0] ?? '')?.until)
    return encodeResp(error ? { error } : reply)
  }

  /** Forwards a read to the primary. A simulated replica has no copy of the data. */
  #readFromPrimary(primary: string, argv: readonly string[]): Future<string> {
    const [host = '', port] = primary.split(' ')
    const reply = new Future<string>()
    const { network, hostname } = this.#server.process.computer
    const password = this.#settings.get('masterauth')
    const session = password ? `replica-${hostname}` : ''
    const send = (command: readonly string[], onReply: (text: string) => void) => {
      const message = { protocol: 'redis', session, text: JSON.stringify(command) }
      network.sendMessage(host, Number(port) || 6379, message, seconds(5)).onDone((outcome) => {
        if (outcome.ok && !/^-(NOAUTH|WRONGPASS)/.test(outcome.value)) onReply(outcome.value)
        else reply.resolve(encodeResp({ error: primaryDownError }))
      })
    }
    const read = () => send(argv, (text) => reply.resolve(text))
    if (password) send(['auth', password], read)
    else read()
    return reply
  }

  /**
   * Runs a command that concerns the server or the connection, such as `AUTH` or `INFO`. Returns
   * `none` for data commands.
   */
  #runServerCommand(
    name: string,
    args: readonly string[],
    client: { isAuthenticated: boolean },
  ): RedisReply | 'none' {
    const password = this.#settings.get('requirepass')
    if (name === 'auth') {
      if (!password) {
        return {
          error:
            'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
        }
      }
      client.isAuthenticated = args.at(-1) === password
      return client.isAuthenticated
        ? { ok: 'OK' }
        : { error: 'WRONGPASS invalid username-password pair or user is disabled.' }
    }
    if (password && !client.isAuthenticated) return { error: 'NOAUTH Authentication required.' }
    switch (name) {
      case 'ping': {
        const error = this.#persistence.writeRefusal()
        return error ? { error } : (args[0] ?? { ok: 'PONG' })
      }
      case 'quit':
        return { ok: 'OK' }
      case 'time':
        return [String(Math.floor(this.#store.now() / 1_000_000)), '0']
      case 'info':
        return this.#info(args[0]?.toLowerCase())
      case 'role':
        return this.#settings.get('replicaof') ? ['slave'] : ['master', 0, []]
      case 'replconf':
        this.#replicas.add(args.join(' '))
        return { ok: 'OK' }
      case 'replicaof':
      case 'slaveof':
        this.#settings.set(
          'replicaof',
          args.join(' ').toLowerCase() === 'no one' ? '' : args.join(' '),
        )
        return { ok: 'OK' }
      case 'config':
        return this.#config(args)
      default:
        return this.#runPersistenceCommand(name, args[0]?.toLowerCase())
    }
  }

  #runPersistenceCommand(name: string, option: string | undefined): RedisReply | 'none' {
    const persistence = this.#persistence
    switch (name) {
      case 'save':
        return persistence.save() ? { ok: 'OK' } : { error: 'ERR' }
      case 'bgsave':
        persistence.saveInBackground()
        return { ok: 'Background saving started' }
      case 'bgrewriteaof':
        persistence.rewriteAof()
        return { ok: 'Background append only file rewriting started' }
      case 'lastsave':
        return Math.floor(persistence.lastSaveAt / 1_000_000)
      case 'shutdown': {
        const saves =
          option === 'save' || (option !== 'nosave' && persistence.savePoints.length > 0)
        return this.#shutDown(saves)
          ? { ok: '' }
          : { error: 'ERR Errors trying to SHUTDOWN. Check logs.' }
      }
      default:
        return 'none'
    }
  }

  #config([verb = '', name = '', value = '', ...rest]: readonly string[]): RedisReply {
    if (verb.toLowerCase() === 'set') {
      const refusal = runtimeRefusal(name.toLowerCase(), this.#settings, this.#version)
      if (refusal) return { error: configSetError(name, refusal) }
      const parsed = parseDirective(name.toLowerCase(), [value], this.#version)
      if (typeof parsed !== 'string') return { error: configSetError(name, parsed.error) }
      this.#settings.set(name, parsed)
      const gap = settingsGap([[name, value]])
      if (gap) this.log('#', this.#server.process.computer.recordGap(gap))
      if (name === 'appendonly' && value === 'yes') this.#persistence.rewriteAof()
      if (name === 'save') this.#persistence.scheduleSave()
      return rest.length > 0 ? this.#config([verb, ...rest]) : { ok: 'OK' }
    }
    const matches = globMatcher(name)
    return [...this.#settings].filter(([key]) => matches(key)).flat()
  }

  #info(section: string | undefined): string {
    const primary = this.#settings.get('replicaof')?.split(' ')
    const uptime = Math.floor((this.#store.now() - this.#startedAt) / 1_000_000)
    const replication = primary?.[0]
      ? [
          'role:slave',
          `master_host:${primary[0]}`,
          `master_port:${primary[1]}`,
          'master_link_status:up',
        ]
      : [
          'role:master',
          `connected_slaves:${this.#replicas.size}`,
          'master_failover_state:no-failover',
          'master_repl_offset:0',
        ]
    const usedBytes = emptyBytes + this.#store.dataBytes
    const sections: { readonly [name: string]: readonly string[] } = {
      Server: [
        `redis_version:${this.#version}`,
        'redis_mode:standalone',
        'os:Linux 6.12.0 x86_64',
        `process_id:${this.#server.process.pid}`,
        `tcp_port:${this.#settings.get('port')}`,
        `uptime_in_seconds:${uptime}`,
      ],
      Clients: [`connected_clients:${Math.max(1, this.#sessions.size)}`],
      Memory: [
        `used_memory:${usedBytes}`,
        `used_memory_human:${(usedBytes / 1_048_576).toFixed(2)}M`,
        `maxmemory:${this.#settings.get('maxmemory')}`,
      ],
      Persistence: this.#persistence.info(),
      Replication: replication,
      Keyspace:
        this.#store.keys.length > 0
          ? [`db0:keys=${this.#store.keys.length},expires=0,avg_ttl=0`]
          : [],
    }
    return Object.entries(sections)
      .filter(
        ([name]) => section === undefined || section === name.toLowerCase() || section === 'all',
      )
      .map(([name, lines]) => [`# ${name}`, ...lines, ''].join('\r\n'))
      .join('\r\n')
  }
}

function configSetError(name: string, reason: string): string {
  return reason === badDirective
    ? `ERR Unknown option or number of arguments for CONFIG SET - '${name}'`
    : `ERR CONFIG SET failed (possibly related to argument '${name}') - ${reason}`
}

const clientsMax = 1_000
const primaryDownError =
  "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."

const redisUser = { name: 'redis', uid: 999, gid: 999 }

/**
 * The redis image's `docker-entrypoint.sh`: passes flags or a `.conf` file to `redis-server`, and
 * switches from root to the `redis` user.
 */
export function* redisEntrypoint(process: Process): Task<number> {
  const { args, files } = process
  const commandArgs = args.slice(1)
  const isServerArgs =
    commandArgs[0]?.startsWith('-') || commandArgs[0]?.endsWith('.conf') || commandArgs.length === 0
  const command = isServerArgs ? ['redis-server', ...commandArgs] : commandArgs
  if (command[0] !== 'redis-server' || files.user.uid !== 0)
    return yield* replaceProcess(process, command)
  // From version 8 on, the script stays root if it can't switch users, and ignores a failed chown.
  if (Number.parseInt(process.variables.get('REDIS_VERSION') ?? '', 10) < 8)
    return yield* dropPrivileges(process, command, { user: redisUser, directory: '.' })
  if (!canSwitchUser(process)) return yield* replaceProcess(process, command)
  changeOwnerRecursively(files, '.', redisUser)
  return yield* replaceProcess(process, command, redisUser)
}
