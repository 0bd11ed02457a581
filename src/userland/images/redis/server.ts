import { globMatcher } from '../../../api/regex/glob'
import { Future, type Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../files/bytes'
import type { Process } from '../../shell/process'
import { replaceProcess } from '../servers/execute'
import { Server, simulateStartup } from '../servers/server'
import { dayFirstTime } from '../servers/times'
import { encodeResp, parseRespCommand, type Reply, splitRedisArgs } from './resp'
import { isWriteCommand, RedisStore } from './store'

/**
 * The maximum size in bytes of a buffered, incomplete command. A longer command gets a protocol
 * error.
 */
const commandBytesMax = 1_048_576

const rdbMagic = 'REDIS0012'
const defaultSettings: { readonly [name: string]: string } = {
  appendonly: 'no',
  bind: '* -::*',
  databases: '16',
  dbfilename: 'dump.rdb',
  dir: '/data',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  timeout: '0',
}

/**
 * Reads redis-server's settings from its configuration file and then from its flags, which take
 * precedence. Sizes such as `2mb` are converted to bytes. Returns an error message if the file
 * can't be read.
 */
function readSettings(process: Process): Map<string, string> | string {
  const settings = new Map(Object.entries(defaultSettings))
  const put = ([name = '', ...values]: readonly string[]) => {
    const value = values.join(' ')
    const [, number, unit] = /^(\d+)(k|m|g)b?$/i.exec(value) ?? []
    const factor = { k: 1_024, m: 1_048_576, g: 1_073_741_824 }[unit?.toLowerCase() ?? ''] ?? 1
    const key = { slaveof: 'replicaof' }[name] ?? name
    settings.set(key, number ? String(Number(number) * factor) : value)
  }
  const args = process.args.slice(1)
  if (args[0] !== undefined && !args[0].startsWith('--')) {
    const path = args.shift() as string
    const read = process.files.read(path)
    if (!read.ok) return `Fatal error, can't open config file '${path}': No such file or directory`
    for (const line of textOf(read.value).split('\n')) {
      if (/^\s*[\w-]+\s/.test(line)) put(splitRedisArgs(line))
    }
  }
  for (let index = 0; index < args.length; ) {
    const argv = [(args[index++] as string).replace(/^--/, '')]
    while (index < args.length && !args[index]?.startsWith('--')) argv.push(args[index++] as string)
    put(argv.flatMap((word) => word.split(' ')))
  }
  return settings
}

export function redisServer(version: string) {
  return function* (process: Process): Task<number> {
    if (/^(-v|--version)$/.test(process.args[1] ?? '')) {
      yield* process.print(
        `Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=0\n`,
      )
      return 0
    }
    const settings = readSettings(process)
    const { computer, pid } = process
    const logLine = (level: string, text: string, role = 'M') =>
      `${pid}:${role} ${dayFirstTime(computer.now())} ${level} ${text}\n`
    yield* process.print(logLine('*', 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', 'C'))
    yield* process.print(
      logLine(
        '*',
        `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=${pid}, just started`,
        'C',
      ),
    )
    if (typeof settings === 'string') {
      yield* process.print(logLine('#', settings, 'C'))
      return 1
    }
    yield* process.print(logLine('*', 'Configuration loaded', 'C'))
    yield* simulateStartup(process, 8, 100)
    const server = new Server(process)
    const redis = new Redis(server, settings, version)
    const port = Number(settings.get('port'))
    /** The incomplete RESP command that each client has sent so far, keyed by session. */
    const partialCommands = new Map<string, string>()
    const isBound = server.listen(port, {
      name: 'redis',
      onMessage: ({ protocol, session, text }) => {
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
        logLine(
          '#',
          `Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use`,
        ),
      )
      yield* process.print(logLine('#', `Failed listening on port ${port} (tcp), aborting.`))
      return 1
    }
    yield* process.print(logLine('*', `Running mode=standalone, port=${port}.`))
    yield* process.print(logLine('*', 'Server initialized'))
    redis.load()
    yield* process.print(logLine('*', 'Ready to accept connections tcp'))
    const stop = () => {
      server.print(logLine('*', 'User requested shutdown...'))
      if (settings.get('save') !== '""' && settings.get('save') !== '') {
        server.print(logLine('*', 'Saving the final RDB snapshot before exiting.'))
        if (redis.save()) server.print(logLine('*', 'DB saved on disk'))
      }
      server.print(logLine('#', 'Redis is now ready to exit, bye bye...'))
    }
    redis.onShutdown = () => {
      stop()
      server.exit(0)
    }
    server.exitOnSignal(['TERM', 'INT'], 0, 10, () => {
      server.print(
        `${pid}:signal-handler (${Math.floor(computer.now() / 1_000_000)}) Received SIGTERM scheduling shutdown...\n`,
      )
      stop()
    })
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
  readonly #replicas = new Set<string>()
  onShutdown = () => {}

  constructor(server: Server, settings: Map<string, string>, version: string) {
    const { computer } = server.process
    this.#server = server
    this.#settings = settings
    this.#version = version
    this.#startedAt = computer.now()
    this.#store = new RedisStore(() => computer.now())
  }

  get #file(): string {
    return `${this.#settings.get('dir')}/${this.#settings.get('dbfilename')}`
  }

  load(): void {
    const read = this.#server.process.files.read(this.#file)
    if (read.ok && read.value.startsWith(rdbMagic))
      this.#store.restore(textOf(read.value.slice(rdbMagic.length)))
  }

  save(): boolean {
    return this.#server.process.files.write(this.#file, rdbMagic + this.#store.dump()).ok
  }

  /** Runs a client's command and returns the RESP reply: Redis's `processCommand`. */
  processCommand(session: string, argv: readonly string[]): string | Future<string> {
    const [name = '', ...args] = argv
    if (name === '') return ''
    const client = this.#clients.get(session) ?? { database: 0, isAuthenticated: false }
    if (session !== '') this.#clients.set(session, client)
    if (this.#clients.size > clientsMax) this.#clients.clear()
    const serverReply = this.#runServerCommand(name.toLowerCase(), args, client)
    if (serverReply !== 'none') return encodeResp(serverReply)
    const primary = this.#settings.get('replicaof')
    if (primary && primary !== 'no one') {
      if (isWriteCommand(name))
        return encodeResp({ error: "READONLY You can't write against a read only replica." })
      return this.#readFromPrimary(primary, argv)
    }
    const { changes } = this.#store
    this.#store.database = client.database
    const reply = this.#store.run(name, args)
    client.database = this.#store.database
    if (this.#store.changes !== changes && this.#settings.get('appendonly') === 'yes') this.save()
    return encodeResp(reply)
  }

  /** Forwards a read to the primary. A simulated replica has no copy of the data. */
  #readFromPrimary(primary: string, argv: readonly string[]): Future<string> {
    const [host = '', port] = primary.split(' ')
    const reply = new Future<string>()
    const protocolMessage = { protocol: 'redis', session: '', text: JSON.stringify(argv) }
    const { network } = this.#server.process.computer
    network
      .sendMessage(host, Number(port) || 6379, protocolMessage, seconds(5))
      .onDone((outcome) => {
        const down =
          "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'."
        reply.resolve(outcome.ok ? outcome.value : encodeResp({ error: down }))
      })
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
  ): Reply | 'none' {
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
      case 'ping':
        return args[0] ?? { ok: 'PONG' }
      case 'quit':
        return { ok: 'OK' }
      case 'save':
      case 'bgsave':
        if (!this.save()) return { error: 'ERR' }
        return { ok: name === 'save' ? 'OK' : 'Background saving started' }
      case 'time':
        return [String(Math.floor(this.#store.now() / 1_000_000)), '0']
      case 'shutdown':
        this.onShutdown()
        return { ok: '' }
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
        return 'none'
    }
  }

  #config([verb = '', name = '', value = '']: readonly string[]): Reply {
    if (verb.toLowerCase() === 'set') {
      this.#settings.set(name, value)
      return { ok: 'OK' }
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
    const sections: { readonly [name: string]: readonly string[] } = {
      Server: [
        `redis_version:${this.#version}`,
        'redis_mode:standalone',
        'os:Linux 6.12.0 x86_64',
        `process_id:${this.#server.process.pid}`,
        `tcp_port:${this.#settings.get('port')}`,
        `uptime_in_seconds:${uptime}`,
      ],
      Clients: ['connected_clients:1'],
      Memory: [
        'used_memory:1024000',
        'used_memory_human:1000.00K',
        `maxmemory:${this.#settings.get('maxmemory')}`,
      ],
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

const clientsMax = 1_000

const redisUser = { uid: 999, gid: 999 }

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
  files.changeOwner('.', redisUser.uid, redisUser.gid)
  return yield* replaceProcess(process, command, redisUser)
}
