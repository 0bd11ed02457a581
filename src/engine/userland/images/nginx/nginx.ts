// The `nginx` binary: its command line, its master process and signals, and its access log.

import { ignoredOptions } from '../../../api/machinery/not-simulated'
import { Future, type Task, wait } from '../../../sim/task'
import { millis, seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { errorNumber, errorText } from '../../files/errno'
import type { UserFiles } from '../../files/file-system'
import { writeAccess } from '../../files/user'
import { defaultTlsVersions, type HttpRequest } from '../../net/network'
import { reportUnsimulated } from '../../shell/options'
import type { Process, Program } from '../../shell/process'
import { serverCertificate } from '../servers/certificate'
import { writeErrorOf } from '../servers/data-files'
import { workerFiles } from '../servers/drop-privileges'
import { nginxSupport, unsimulatedNames } from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'
import { slashTime } from '../servers/times'
import { writeLog } from '../servers/write-log'
import { wordsOf } from './directives'
import { Exchange, type NginxWorker, type PendingResponse } from './exchange'
import { keepaliveRequestsMax } from './keepalive'
import { MatchLimitError, prefixedPattern } from './pcre'
import { handleNginxRequest, matchLimitPage, thenResponse } from './phases'
import { defaultServer, loadSite, resolveNginxPath, type Site, type SiteServer } from './site'
import { type Directive, NginxConfigError } from './syntax'

const defaultConfigPath = '/etc/nginx/nginx.conf'
const pidFile = '/run/nginx.pid'
const defaultTempDirectory = '/var/cache/nginx'
/** The user that nginx's worker processes run as if the master process is root. */
const nginxUser = { uid: 101, gid: 101 }
const bindAttempts = 5

/** The settings that differ between the images that contain nginx. */
export interface NginxVariant {
  readonly version: string
  /**
   * The directory for nginx's temporary files, such as large request bodies. Defaults to
   * `/var/cache/nginx`.
   */
  readonly temporary?: string
  /** The path of the PID file. Defaults to `/run/nginx.pid`. */
  readonly pid?: string
  /** The message of the image's C library for `EADDRINUSE`. Defaults to glibc's message. */
  readonly taken?: string
  /** Whether nginx stays in the foreground even without `daemon off`. */
  readonly isForeground?: boolean
}

export function nginxOf(variant: NginxVariant): Program {
  return function* nginx(process) {
    const { version } = variant
    const flags = parseFlags(process.args.slice(1))
    if (typeof flags === 'string') {
      yield* process.errors.write(`nginx: ${flags}\n`)
      return 1
    }
    if (flags.has('h') || flags.has('?')) yield* process.errors.write(usage(version))
    else if (flags.has('V'))
      yield* process.errors.write(
        `nginx version: nginx/${version}\nbuilt with OpenSSL 3.5.1 1 Jul 2025\nTLS SNI support enabled\n`,
      )
    else if (flags.has('v')) yield* process.errors.write(`nginx version: nginx/${version}\n`)
    else if (flags.has('s')) return yield* signalMaster(process, flags, variant)
    else return yield* start(process, flags, variant)
    return 0
  }
}

function usage(version: string): string {
  return `nginx version: nginx/${version}
Usage: nginx [-?hvVtTq] [-s signal] [-p prefix]
             [-e filename] [-c filename] [-g directives]

Options:
  -?,-h         : this help
  -v            : show version and exit
  -V            : show version and configure options then exit
  -t            : test configuration and exit
  -T            : test configuration, dump it and exit
  -q            : suppress non-error messages during configuration testing
  -s signal     : send signal to a master process: stop, quit, reopen, reload
  -p prefix     : set prefix path (default: /etc/nginx/)
  -e filename   : set error log file (default: /var/log/nginx/error.log)
  -c filename   : set configuration file (default: /etc/nginx/nginx.conf)
  -g directives : set global directives out of configuration file

`
}

/** Parses nginx's command-line flags. Returns an error message if they are invalid. */
function parseFlags(args: readonly string[]): Map<string, string> | string {
  const flags = new Map<string, string>()
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string
    if (!arg.startsWith('-') || arg === '-') return `invalid option: "${arg}"`
    for (let index = 1; index < arg.length; index++) {
      const flag = arg[index] as string
      if ('?hvVtTq'.includes(flag)) {
        flags.set(flag, '')
        continue
      }
      if (!'specg'.includes(flag) || flag === ' ') return `invalid option: "${flag}"`
      const value = arg.slice(index + 1) || args[++i]
      if (value === undefined) return `option "-${flag}" requires ${argumentKinds[flag]}`
      flags.set(flag, value)
      break
    }
  }
  return flags
}

const argumentKinds: { readonly [flag: string]: string } = {
  s: 'parameter',
  p: 'directory name',
  e: 'file name',
  c: 'file name',
  g: 'parameter',
}

const signals = { stop: 'TERM', quit: 'QUIT', reload: 'HUP', reopen: 'USR1' } as const

function* signalMaster(
  process: Process,
  flags: ReadonlyMap<string, string>,
  variant: NginxVariant,
): Task<number> {
  const name = flags.get('s')
  const signal = signals[name as keyof typeof signals]
  if (!signal) {
    yield* process.errors.write(`nginx: invalid option: "-s ${name}"\n`)
    return 1
  }
  const site = yield* load(process, flags.get('c') ?? defaultConfigPath, '')
  if (!site) return 1
  const masters = process.computer.processes.all.filter(
    (other) => other.pid !== process.pid && /(^|\/)nginx$/.test(other.args[0] ?? ''),
  )
  if (!masters[0]) {
    const path = pidFileOf(site, variant)
    yield* log(process, 'error', `open() "${path}" failed (2: No such file or directory)`, true)
    return 1
  }
  yield* log(process, 'notice', 'signal process started')
  masters[0].signal(signal)
  return 0
}

/**
 * Writes an error log line to stderr. With `alsoToConsole`, repeats it as `nginx: [level] …`, as
 * nginx does for startup problems.
 */
function* log(process: Process, level: string, text: string, alsoToConsole = false): Task<void> {
  const { pid, computer } = process
  const line = `${slashTime(computer.now())} [${level}] ${pid}#${pid}: ${text}\n`
  yield* process.errors.write(line + (alsoToConsole ? `nginx: [${level}] ${text}\n` : ''))
}

function* start(
  process: Process,
  flags: ReadonlyMap<string, string>,
  variant: NginxVariant,
): Task<number> {
  const path = flags.get('c') ?? defaultConfigPath
  const isTest = flags.has('t') || flags.has('T')
  yield* reportUnsimulated(
    process,
    ['-e', '-p'].filter((flag) => flags.has(flag.slice(1))),
  )
  const site = yield* load(process, path, flags.get('g') ?? '')
  if (!site) {
    if (isTest) yield* process.errors.write(`nginx: configuration file ${path} test failed\n`)
    return 1
  }
  if (isTest) {
    if (!flags.has('q')) {
      yield* process.errors.write(
        `nginx: the configuration file ${path} syntax is ok\nnginx: configuration file ${path} test is successful\n`,
      )
    }
    if (flags.has('T')) {
      for (const source of site.sources) {
        yield* process.print(`# configuration file ${source.path}:\n${source.text}\n`)
      }
    }
    return 0
  }
  const isForeground =
    variant.isForeground ||
    site.main.some(({ name, args }) => name === 'daemon' && args[0] === 'off')
  const master: Master = {
    site,
    path,
    globals: flags.get('g') ?? '',
    variant,
    *onListening() {
      for (const text of systemLines(variant.version)) yield* log(process, 'notice', text)
    },
  }
  return yield* isForeground ? serve(process, master) : daemonize(process, master)
}

interface Master {
  readonly site: Site
  /** The path of the configuration file, and the directives of `-g`, for a reload. */
  readonly path: string
  readonly globals: string
  readonly variant: NginxVariant
  onListening(): Task<void>
}

/** Starts the master in the background. As nginx forks only once it listens, this waits until then. */
function* daemonize(process: Process, master: Master): Task<number> {
  const { args, variables, files, input, output, errors } = process
  const exitCode = new Future<number>()
  function* onListening(): Task<void> {
    yield* master.onListening()
    exitCode.resolve(0)
  }
  const child = process.computer.processes.start({
    program: (started) => serve(started, { ...master, onListening }),
    args,
    variables,
    files: files.copy(),
    input,
    output,
    errors,
    parent: 1,
  })
  if (!child) return 1
  child.exited.onDone(() => exitCode.resolve(1))
  return yield* wait(exitCode)
}

/**
 * Loads and validates the nginx configuration. Undefined if it is invalid, after logging the error.
 */
function* load(process: Process, path: string, globals: string): Task<Site | undefined> {
  let site: Site
  try {
    site = loadSite(process.files, path, globals)
  } catch (error) {
    if (!(error instanceof NginxConfigError)) throw error
    yield* log(process, 'emerg', error.message, true)
    return undefined
  }
  const user = site.main.find(({ name }) => name === 'user')
  if (user && process.files.user.uid !== 0) {
    const text = `the "user" directive makes sense only if the master process runs with super-user privileges, ignored in ${user.file}:${user.line}`
    yield* log(process, 'warn', text, true)
  }
  const ignored = unsimulatedNames(wordsOf(site.main), nginxSupport)
  const gap = ignoredOptions(ignored, 'directive', 'field')
  if (gap) yield* log(process, 'warn', process.computer.recordGap(gap))
  const addresses = new Map<string, readonly string[]>()
  for (const { host, at } of site.hosts) {
    const found = yield* wait(process.computer.network.resolve(host, seconds(5), { isCheck: true }))
    if (found.ok && found.value.length > 0) {
      addresses.set(host, found.value)
      continue
    }
    const role = at.name === 'resolver' ? 'resolver' : 'upstream'
    const text = `host not found in ${role} "${at.name === 'server' ? at.args[0] : host}" in ${at.file}:${at.line}`
    yield* log(process, 'emerg', text, true)
    return undefined
  }
  for (const { args } of certificates(site)) {
    const file = resolveNginxPath(args[0] as string)
    if (file.includes('$') || process.files.exists(file)) continue
    const text = `cannot load certificate "${file}": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory:calling fopen(${file}, r) error:10000080:BIO routines::no such file)`
    yield* log(process, 'emerg', text, true)
    return undefined
  }
  return { ...site, addresses }
}

function certificates({ http, servers }: Site): readonly Directive[] {
  const all = [http, ...servers.map(({ directives }) => directives)].flat()
  return all.filter(({ name }) => name === 'ssl_certificate')
}

function* serve(process: Process, master: Master): Task<number> {
  const { site: initialSite, path, globals, variant } = master
  const { computer, files, pid } = process
  yield* simulateStartup(process, 4, 40)
  const permissionError = checkWriteAccess(process, initialSite, variant)
  if (permissionError) {
    yield* log(process, 'emerg', permissionError, true)
    return 1
  }
  const server = new Server(process)
  let site = initialSite
  const worker: NginxWorker = {
    version: variant.version,
    get hostname() {
      return computer.hostname
    },
    pid,
    files: workerFilesOf(process, site),
    network: computer.network,
    now: () => computer.now(),
    logError: (text, level) => {
      const line = `${slashTime(computer.now())} [${level}] ${pid + 28}#${pid + 28}: ${text}\n`
      writeLog(server, '/var/log/nginx/error.log', line)
    },
    roundRobinCounters: new Map(),
    keepaliveCaches: new Map(),
    resolverCache: new Map(),
    requestCount: 0,
  }
  const listenOnAllPorts = () =>
    site.ports.find(
      ({ port }) =>
        !server.listen(port, {
          name: 'nginx',
          isLoopbackOnly: site.servers.every(({ listens }) =>
            listens.every((one) => one.port !== port || one.isLoopback),
          ),
          connectionRequestsMax: keepaliveRequestsMax,
          http: (request, from) => respond({ server, worker, site, port }, request, from),
        }),
    )?.port ?? site.streamPorts.find((port) => !server.listen(port, { name: 'nginx' }))
  for (let attempt = 1; ; attempt++) {
    const portInUse = listenOnAllPorts()
    if (!portInUse) break
    server.close()
    const reason = variant.taken ?? 'Address already in use'
    yield* log(process, 'emerg', `bind() to 0.0.0.0:${portInUse} failed (98: ${reason})`, true)
    if (attempt === bindAttempts) {
      yield* log(process, 'emerg', 'still could not bind()', true)
      return 1
    }
    yield* log(process, 'notice', 'try again to bind() after 500ms')
    yield* wait(computer.sleep(millis(500)))
  }
  if (pid !== 1) files.write(pidFileOf(site, variant), `${pid}\n`)
  yield* master.onListening()
  yield* log(process, 'notice', 'start worker processes')
  yield* log(process, 'notice', `start worker process ${pid + 28}`)
  const logNotice = (text: string) => server.enqueue(() => log(process, 'notice', text))
  server.exitOnSignal(['TERM', 'INT'], 0, 30, () =>
    logNotice('signal 15 (SIGTERM) received, exiting'),
  )
  server.finishOnSignal(['QUIT'], 0, 60, () =>
    logNotice('signal 3 (SIGQUIT) received, shutting down'),
  )
  process.handle('USR1', () => logNotice('signal 10 (SIGUSR1) received, reopening logs'))
  process.handle('HUP', () => {
    server.enqueue(function* () {
      yield* log(process, 'notice', 'signal 1 (SIGHUP) received, reconfiguring')
      yield* log(process, 'notice', 'reconfiguring')
      const next = yield* load(process, path, globals)
      if (!next) return
      server.close()
      site = next
      worker.resolverCache.clear()
      worker.files = workerFilesOf(process, site)
      worker.keepaliveCaches.clear()
      listenOnAllPorts()
    })
  })
  return yield* server.run()
}

function systemLines(version: string): readonly string[] {
  return [
    'using the "epoll" event method',
    `nginx/${version}`,
    'OS: Linux 6.12.0',
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
  ]
}

const pidFileOf = ({ main }: Site, variant: NginxVariant): string =>
  resolveNginxPath(main.find(({ name }) => name === 'pid')?.args[0] ?? variant.pid ?? pidFile)

/**
 * Returns nginx's error message if it can't create one of its temporary directories or its PID file.
 * Undefined if it can.
 */
function checkWriteAccess(
  { files }: Process,
  site: Site,
  variant: NginxVariant,
): string | undefined {
  const describeError = (path: string) => {
    const directory = path.replace(/\/[^/]+\/?$/, '') || '/'
    const error = files.exists(directory) ? writeErrorOf(files, directory) : undefined
    return error && `${errorNumber(error)}: ${errorText(error)}`
  }
  const hasHttp = site.main.some(({ name }) => name === 'http')
  for (const use of hasHttp ? ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'] : []) {
    const path =
      site.http.find(({ name }) => name === `${use}_temp_path`)?.args[0] ??
      `${variant.temporary ?? defaultTempDirectory}/${use.replace('_body', '')}_temp`
    const error = !files.exists(path) && describeError(path)
    if (error) return `mkdir() "${path}" failed (${error})`
    if (files.user.uid === 0 && files.user.lacksChown)
      return `chown("${path}", ${nginxUser.uid}) failed (1: Operation not permitted)`
  }
  const pid = pidFileOf(site, variant)
  const pidError = !files.canAccess(pid, writeAccess) && describeError(pid)
  return pidError ? `open() "${pid}" failed (${pidError})` : undefined
}

interface ListenerContext {
  readonly server: Server
  readonly worker: NginxWorker
  readonly site: Site
  readonly port: number
}

function respond(
  { server, worker, site, port }: ListenerContext,
  request: HttpRequest,
  from: string,
) {
  const incoming = { request, from, port }
  // The version is negotiated before the server's name is known.
  const directives =
    request.tls === undefined ? [] : [site.http, defaultServer(site, port).directives]
  const setting = directives.flat().findLast(({ name }) => name === 'ssl_protocols')?.args
  const negotiate =
    request.negotiateTls ?? ((own) => defaultTlsVersions.some((one) => own.includes(one)))
  if (setting && !negotiate(setting)) return { status: 400, body: '', tlsAlert: 'protocol version' }
  let exchange: Exchange
  let response: PendingResponse
  try {
    exchange = new Exchange(
      worker,
      site,
      findServer(site, port, request.headers.host ?? ''),
      incoming,
    )
    response = handleNginxRequest(exchange)
  } catch (error) {
    if (!(error instanceof MatchLimitError)) throw error
    exchange = new Exchange(worker, site, defaultServer(site, port), incoming)
    response = matchLimitPage(exchange, error)
  }
  const listen = exchange.server.listens.find((other) => other.port === port)
  return thenResponse(response, (finalResponse) => {
    logAccess(server, exchange, finalResponse.status, finalResponse.body.length)
    if (!listen?.tls) return finalResponse
    const file = resolveNginxPath(exchange.setting('ssl_certificate')?.[0] ?? '')
    const read = server.process.files.read(file)
    return {
      ...finalResponse,
      certificate: serverCertificate(read.ok ? textOf(read.value) : '', worker.hostname),
    }
  })
}

/**
 * Selects the `server` block for a Host header, like nginx's `ngx_http_find_virtual_server`: an
 * exact name, then a wildcard or regex, then the port's default server.
 */
function findServer(site: Site, port: number, host: string): SiteServer {
  const name = host.replace(/:\d+$/, '').toLowerCase()
  const candidates = site.servers.filter(({ listens }) => listens.some((at) => at.port === port))
  const matches = (pattern: string) =>
    pattern.startsWith('*.')
      ? name.endsWith(pattern.slice(1))
      : prefixedPattern(pattern)?.exec(name)
  return (
    candidates.find(({ names }) => names.includes(name)) ??
    candidates.find(({ names }) => names.some(matches)) ??
    defaultServer(site, port)
  )
}

const combinedFormat =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"'

function logAccess(server: Server, exchange: Exchange, status: number, bytes: number): void {
  const [path = '/var/log/nginx/access.log', name = 'combined'] =
    exchange.setting('access_log') ?? []
  if (path === 'off') return
  const format = exchange.site.http.find((at) => at.name === 'log_format' && at.args[0] === name)
  const parts = format ? partsOf(format) : combinedParts
  let line = ''
  for (let i = 0; i < parts.length; i++) {
    const part = parts[i] as string
    if (i % 2 === 0) line += part
    else if (part === 'status') line += status
    else if (part === 'body_bytes_sent' || part === 'bytes_sent') line += bytes
    else line += exchange.variable(part) || '-'
  }
  writeLog(server, path, `${line}\n`)
}

/** Splits a log format into an array that alternates between literal strings and variable names. */
const splitFormat = (text: string): readonly string[] => text.split(/\$\{?(\w+)\}?/)

const combinedParts = splitFormat(combinedFormat)

/** Splits a `log_format` directive into its literal parts and variables. */
function partsOf(format: Directive): readonly string[] {
  const strings = format.args.slice(1).filter((arg) => !arg.startsWith('escape='))
  return splitFormat(strings.join(''))
}

function workerFilesOf(process: Process, { main }: Site): UserFiles {
  return workerFiles(process, main.find(({ name }) => name === 'user')?.args ?? [], nginxUser)
}
