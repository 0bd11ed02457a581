import { sha512 } from '@noble/hashes/sha2.js'
import { ApiClient } from '../../client/api-client'
import { systemAccount } from '../../client/service-account'
import type { LineText, PodProgramContext } from '../../node/runtime/pod-program'
import { recordComponentGap } from '../../sim/notices'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, millis, seconds } from '../../sim/time'
import { type DnsMessage, decodeMessages, encodeMessage } from '../../userland/dns/message'
import type {
  HttpRequest,
  HttpResponse,
  NetworkError,
  ProtocolMessage,
} from '../../userland/net/network'
import { ClusterRecords } from './cluster-records'
import { configure, type DnsConfiguration, handlerForPort } from './configuration'
import { parseCorefile, type ServerBlock } from './corefile'
import { knownDirectives } from './directives'
import { Metrics } from './metrics'
import { packetOf } from './packet'
import type { DnsQuery, DnsReply, DnsUpstream, PluginDeps } from './plugin'
import { extraArguments, flagGap } from './support'
import { CorefileError } from './tokens'

const defaultVersion = '1.14.2'
const release = 'linux/amd64, go1.26.1, dd1df4f'
const upstreamTimeout: Micros = seconds(2)
/** How long startup waits for the `kubernetes` plugin's caches to sync before serving anyway. */
const startupTimeout: Micros = seconds(5)
const waitLogInterval: Micros = millis(500)
const exitDelay: Micros = millis(50)
const defaultCorefile = '/Corefile'
const metricsHeaders = { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }

/**
 * The CoreDNS process, which answers DNS queries according to its Corefile. `server` is the API
 * server's address.
 */
export function coreDns(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => new CoreDns(env, context, server)
}

class CoreDns implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #version: string
  readonly #deps: PluginDeps
  readonly #metrics = new Metrics()
  #running: DnsConfiguration | undefined
  /**
   * The canonical form of the Corefile that was last parsed, whether or not it could be applied.
   */
  #canonicalCorefile = ''
  #isReady = false
  #hasFailed = false

  constructor(env: ProcessEnv, context: PodProgramContext, server: string) {
    this.#env = env
    this.#context = context
    this.#version = /:v?(\d[\d.]*)/.exec(context.container.image)?.[1] ?? defaultVersion
    const identity = systemAccount('coredns')
    const userAgent = `CoreDNS/${this.#version} git_commit:dd1df4f (linux/amd64/go1.26.1)`
    const client = new ApiClient(env, { server, identity, userAgent })
    this.#deps = {
      monotonic: () => env.clock.monotonic(),
      wall: () => env.clock.wall(),
      random: (bound) => env.random.below(bound),
      log: (level, text) => this.#print(`[${level}] ${text}`),
      recordGap: (gap) => recordComponentGap(env, gap),
      fail: (text) => this.#fail(`[FATAL] ${text}`, 0),
      read: (path) => this.#read(path),
      addresses: () => [context.network.address, context.network.address6 ?? []].flat(),
      exchange: (server, question) => this.#exchange(server, question),
      cluster: new ClusterRecords(env, client, (_, text) =>
        this.#print(`[ERROR] plugin/kubernetes: ${text}`),
      ),
    }
  }

  start(): void {
    const extra = extraArguments(this.#context.args)
    if (extra.length > 0) {
      this.#fail(`extra command line arguments: [${extra.join(' ')}]`, exitDelay)
      return
    }
    this.#print('maxprocs: Leaving GOMAXPROCS=4: CPU quota undefined')
    const gap = flagGap(this.#context.args)
    if (gap) this.#deps.log('WARNING', this.#deps.recordGap(gap))
    try {
      const blocks = this.#load(knownDirectives)
      this.#canonicalCorefile = canonicalForm(blocks)
      this.#env.spawn(this.#startServers(configure(blocks, this.#deps, this.#defaultPort)))
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      this.#fail(error.message, exitDelay)
    }
  }

  /**
   * Handles SIGTERM. The server goes on answering during the lameduck period, because some nodes
   * still route queries to it.
   */
  stop(): void {
    this.#print('[INFO] SIGTERM: Shutting down servers then terminating')
    const lameduck = this.#running?.health?.lameduck ?? 0
    if (lameduck > 0) {
      this.#print(`[INFO] plugin/health: Going into lameduck mode for ${lameduck / seconds(1)}s`)
    }
    this.#env.clock.after(lameduck, () => this.#env.exit(0), 'coredns.stop')
  }

  inspect(): unknown {
    return { isReady: this.#isReady, ports: [...(this.#running?.servers.keys() ?? [])] }
  }

  #print(line: LineText): void {
    if (!this.#hasFailed) this.#context.print(line)
  }

  #fail(text: string, delay: Micros): void {
    if (this.#hasFailed) return
    this.#print(text)
    this.#hasFailed = true
    this.#env.clock.after(delay, () => this.#env.exit(1), 'coredns.exit')
  }

  #read(path: string): string | undefined {
    const read = this.#context.files.read(path)
    return read.ok ? read.value : undefined
  }

  #flag(name: string): string | undefined {
    const { args } = this.#context
    const index = args.findIndex((arg) => arg.replace(/^--?/, '').replace(/=.*/s, '') === name)
    return /=(.*)/s.exec(args[index] ?? '')?.[1] ?? (index < 0 ? undefined : args[index + 1])
  }

  get #file(): string {
    return this.#flag('conf') ?? defaultCorefile
  }

  get #defaultPort(): number {
    return Number(this.#flag('dns.port') ?? this.#flag('p') ?? 53)
  }

  /**
   * Reads and parses the Corefile. Without `allowedDirectives` any directive is accepted, which is
   * enough to detect a change.
   */
  #load(allowedDirectives?: ReadonlySet<string>): readonly ServerBlock[] {
    const file = this.#file
    const text = this.#read(file)
    if (text === undefined) {
      const reason = `open ${file}: no such file or directory`
      throw new CorefileError(`loading Caddyfile via flag: ${reason}`)
    }
    const { env: variables } = this.#context.container
    const read = (path: string) => this.#read(path)
    return parseCorefile({ file, text, allowedDirectives, variables, read })
  }

  /**
   * Starts the HTTP endpoints at once, and the DNS listeners after the Kubernetes caches have
   * synced or the wait for them has timed out.
   */
  *#startServers(configuration: DnsConfiguration): Task<void> {
    this.#running = configuration
    this.#serveHttp(configuration)
    if (configuration.hasKubernetes) yield* this.#waitForCluster()
    if (!this.#listen(configuration)) return
    for (const [port, zones] of configuration.servers) {
      const lines = zones.map(
        ({ zone, hasPodAddress }) => `${zone}:${port}${hasPodAddress ? '' : ' on 127.0.0.1'}`,
      )
      for (const line of new Set(lines.sort())) this.#print(line)
    }
    this.#watchFile(configuration)
    this.#print(`CoreDNS-${this.#version}`)
    this.#print(release)
    for (const start of configuration.startupHooks) start()
  }

  *#waitForCluster(): Task<void> {
    const { clock } = this.#env
    const synced = this.#deps.cluster.start()
    const until = clock.monotonic() + startupTimeout
    while (!synced.done && clock.monotonic() < until) {
      yield* wait(firstOf(synced, clock.sleep(waitLogInterval, 'coredns.wait')))
      if (!synced.done)
        this.#print('[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server')
    }
    if (!synced.done)
      this.#print('[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API')
  }

  #serveHttp({ health, ready, metrics }: DnsConfiguration): void {
    const isSynced = () => !this.#running?.hasKubernetes || this.#deps.cluster.hasSynced
    const serve = (port: number | undefined, path: string, respond: () => HttpResponse) => {
      if (port === undefined) return
      const http = (request: HttpRequest): HttpResponse =>
        request.path.split('?')[0] === path
          ? respond()
          : { status: 404, body: '404 page not found\n' }
      this.#context.network.listen(port, 1, { name: 'coredns', http })
    }
    serve(health?.port, '/health', () => ({ status: 200, body: 'OK' }))
    serve(ready, '/ready', () => {
      if (isSynced()) return { status: 200, body: 'OK' }
      this.#print('[INFO] plugin/ready: Plugins not ready: "kubernetes"')
      return { status: 503, body: 'kubernetes' }
    })
    serve(metrics, '/metrics', () => {
      return { status: 200, headers: metricsHeaders, body: this.#metrics.text(this.#version) }
    })
  }

  #listen({ servers }: DnsConfiguration): boolean {
    const { network } = this.#context
    for (const [port, zones] of servers) {
      const isLoopbackOnly = !zones.some(({ hasPodAddress }) => hasPodAddress)
      for (const protocol of ['udp', 'tcp'] as const) {
        const onMessage = (received: ProtocolMessage, from: string) =>
          this.#answer(received, from, port, protocol)
        if (network.listen(port, 1, { name: 'coredns', protocol, isLoopbackOnly, onMessage }))
          continue
        this.#fail(`listen ${protocol} :${port}: bind: address already in use`, exitDelay)
        return false
      }
    }
    this.#isReady = true
    return true
  }

  /**
   * Handles the DNS queries in one message. A malformed message gets no response over UDP, and an
   * empty one over TCP.
   */
  #answer({ text }: ProtocolMessage, client: string, port: number, protocol: 'udp' | 'tcp') {
    const questions = decodeMessages(text)
    const result = new Future<string>()
    const servers = this.#running?.servers
    if (!questions || !servers) return protocol === 'tcp' ? '' : result
    const handler = handlerForPort(servers, port)
    const answers: string[] = []
    let pending = questions.length
    questions.forEach((message, index) => {
      const query = queryOf(message, client, protocol)
      const onReply = (reply: DnsReply) => {
        this.#metrics.count(query, reply)
        answers[index] = packetOf(query, reply).text
        if (--pending === 0) result.resolve(answers.join(''))
      }
      const reply = handler(query)
      if (reply instanceof Future) reply.onDone(onReply)
      else onReply(reply)
    })
    return result.done ? (result.value as string) : result
  }

  #exchange(to: DnsUpstream, question: DnsMessage): Future<DnsMessage | string> {
    const result = new Future<DnsMessage | string>()
    const { network } = this.#context
    const { address, port, protocol } = to
    const protocolMessage = {
      protocol: protocol === 'udp' ? 'udp' : 'dns',
      session: `${question.id}`,
      text: encodeMessage(question),
    }
    network.sendMessage(address, port, protocolMessage, upstreamTimeout).onDone((outcome) => {
      const [answer] = outcome.ok ? (decodeMessages(outcome.value) ?? []) : []
      const from = `${network.address}:${clientPort(question.id)}`
      const connection = `${protocol} ${from}->${address}:${port}`
      const failure = outcome.ok ? 'reset' : outcome.fault
      result.resolve(
        answer ?? upstreamErrors[failure](connection, `${protocol} ${address}:${port}`),
      )
    })
    return result
  }

  /**
   * The `reload` plugin: polls the Corefile for changes, such as a ConfigMap update that the
   * kubelet writes after a delay.
   */
  #watchFile({ reload }: DnsConfiguration): void {
    if (!reload) return
    const canonical = this.#canonicalCorefile
    this.#print(
      () => `[INFO] plugin/reload: Running configuration SHA512 = ${sha512Hex(canonical)}`,
    )
    const { random } = this.#env
    const jitter = reload.jitter > 0 ? random.below(reload.jitter) - reload.jitter / 2 : 0
    this.#env.spawn(this.#pollFile(Math.round(reload.interval + jitter)))
  }

  /**
   * Checks the Corefile at each multiple of `interval`, but sleeps through the intervals in which
   * the file was not written.
   */
  *#pollFile(interval: Micros): Task<void> {
    const { clock } = this.#env
    const startedAt = clock.monotonic()
    const file = this.#file
    let previous = this.#read(file)
    for (;;) {
      yield* wait(this.#context.files.nextWrite(file))
      const sinceLastPoll = (clock.monotonic() - startedAt) % interval
      yield* wait(clock.sleep(interval - sinceLastPoll, 'coredns.reload'))
      const text = this.#read(file)
      const isNew = text !== previous && text !== undefined
      previous = text
      if (isNew && this.#reload()) return
    }
  }

  /**
   * Reloads the Corefile if it has changed. Returns true if a new configuration took over; that
   * configuration starts its own polling task.
   */
  #reload(): boolean {
    try {
      const canonical = canonicalForm(this.#load())
      if (canonical === this.#canonicalCorefile) return false
      this.#canonicalCorefile = canonical
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      this.#print(`[WARNING] plugin/reload: Corefile parse failed: ${error.message}`)
      return false
    }
    this.#print('[INFO] Reloading')
    try {
      this.#applyConfiguration(
        configure(this.#load(knownDirectives), this.#deps, this.#defaultPort),
      )
      this.#print('[INFO] Reloading complete')
      return true
    } catch (error) {
      if (!(error instanceof CorefileError)) throw error
      this.#print(`[ERROR] Restart failed: ${error.message}`)
      this.#print(`[ERROR] plugin/reload: Corefile changed but reload failed: ${error.message}`)
      return false
    }
  }

  #applyConfiguration(configuration: DnsConfiguration): void {
    const { network } = this.#context
    const old = this.#running
    for (const port of old?.servers.keys() ?? []) {
      network.close(port, 'udp')
      network.close(port, 'tcp')
    }
    for (const port of [old?.health?.port, old?.ready, old?.metrics]) {
      if (port !== undefined) network.close(port)
    }
    this.#running = configuration
    this.#serveHttp(configuration)
    if (configuration.hasKubernetes) this.#deps.cluster.start()
    if (!this.#listen(configuration)) return
    this.#watchFile(configuration)
    for (const start of configuration.startupHooks) start()
  }
}

/**
 * Derives a client's source port from the query ID, so that a pair of queries (A and AAAA) appears
 * to come from one socket.
 */
const clientPort = (id: number) => 32_768 + (((id >> 1) * 40_503) % 28_000)

function queryOf(message: DnsMessage, client: string, protocol: 'udp' | 'tcp'): DnsQuery {
  const { id, name, type } = message
  const size = encodeMessage(message).length
  return { message, name: name.toLowerCase(), type, client, port: clientPort(id), protocol, size }
}

/** Go's error message for each way in which a query to an upstream server can fail. */
const upstreamErrors: {
  readonly [fault in NetworkError]: (connection: string, to: string) => string
} = {
  timeout: (connection) => `read ${connection}: i/o timeout`,
  refused: (connection) => `read ${connection}: read: connection refused`,
  reset: (connection) => `read ${connection}: read: connection reset by peer`,
  unreachable: (_, to) => `dial ${to}: connect: no route to host`,
  name: (_, to) => `dial ${to}: no such host`,
  again: (_, to) => `dial ${to}: no such host`,
}

/** Returns a canonical form of a parsed Corefile, which comments and whitespace do not affect. */
function canonicalForm(blocks: readonly ServerBlock[]): string {
  const parts = blocks.map(({ keys, directives }) => [
    keys,
    directives.map(({ name, args, block }) => [
      name,
      args,
      block.map((line) => [line.name, ...line.args]),
    ]),
  ])
  return JSON.stringify(parts)
}

function sha512Hex(canonical: string): string {
  const bytes = Uint8Array.from(canonical, (character) => character.charCodeAt(0) & 255)
  return Array.from(sha512(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('')
}
