import { sha512 } from '@noble/hashes/sha2.js'
import { ApiClient } from '../../client/api-client'
import { systemAccount } from '../../client/service-account'
import type { LineText, PodPlace } from '../../node/runtime/pod-program'
import type { Process, ProcessEnv, ProcessFactory } from '../../sim/process'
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
import { answerAt, type Configuration, configure } from './configuration'
import { parseCorefile, type ServerBlock } from './corefile'
import { knownDirectives } from './directives'
import { Metrics } from './metrics'
import { packetOf } from './packet'
import type { Query, Reply, Surroundings, Upstream } from './plugin'
import { CorefileFault } from './tokens'

const usualVersion = '1.14.2'
const release = 'linux/amd64, go1.26.1, dd1df4f'
const readPatience: Micros = seconds(2)
/** How long startup waits for the `kubernetes` plugin's caches to sync before serving anyway. */
const startPatience: Micros = seconds(5)
const waitingNote: Micros = millis(500)
const failsAfter: Micros = millis(50)
const usualFile = '/Corefile'
const metricsText = { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }

/**
 * The CoreDNS process, which answers DNS queries according to its Corefile. `server` is the API
 * server's address.
 */
export function coreDns(server: string, place: PodPlace): ProcessFactory {
  return (env) => new CoreDns(env, place, server)
}

class CoreDns implements Process {
  readonly #env: ProcessEnv
  readonly #place: PodPlace
  readonly #version: string
  readonly #around: Surroundings
  readonly #metrics = new Metrics()
  #running: Configuration | undefined
  /**
   * The canonical form of the Corefile that was last parsed, whether or not it could be applied.
   */
  #meaning = ''
  #isReady = false
  #isOver = false

  constructor(env: ProcessEnv, place: PodPlace, server: string) {
    this.#env = env
    this.#place = place
    this.#version = /:v?(\d[\d.]*)/.exec(place.container.image)?.[1] ?? usualVersion
    const identity = systemAccount('coredns')
    const userAgent = `CoreDNS/${this.#version} git_commit:dd1df4f (linux/amd64/go1.26.1)`
    const client = new ApiClient(env, { server, identity, userAgent })
    this.#around = {
      monotonic: () => env.clock.monotonic(),
      wall: () => env.clock.wall(),
      random: (bound) => env.random.below(bound),
      say: (level, text) => this.#print(`[${level}] ${text}`),
      fail: (text) => this.#fail(`[FATAL] ${text}`, 0),
      read: (path) => this.#read(path),
      exchange: (server, question) => this.#exchange(server, question),
      cluster: new ClusterRecords(env, client),
    }
  }

  start(): void {
    this.#print('maxprocs: Leaving GOMAXPROCS=4: CPU quota undefined')
    try {
      const blocks = this.#load(knownDirectives)
      this.#meaning = meaningOf(blocks)
      this.#env.spawn(this.#begin(configure(blocks, this.#around, this.#usualPort)))
    } catch (fault) {
      if (!(fault instanceof CorefileFault)) throw fault
      this.#fail(fault.message, failsAfter)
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
    if (!this.#isOver) this.#place.print(line)
  }

  #fail(text: string, after: Micros): void {
    if (this.#isOver) return
    this.#print(text)
    this.#isOver = true
    this.#env.clock.after(after, () => this.#env.exit(1), 'coredns.exit')
  }

  #read(path: string): string | undefined {
    const read = this.#place.files.read(path)
    return read.ok ? read.value : undefined
  }

  #flag(name: string): string | undefined {
    const { args } = this.#place
    const at = args.findIndex((arg) => arg.replace(/^--?/, '').replace(/=.*/s, '') === name)
    return /=(.*)/s.exec(args[at] ?? '')?.[1] ?? (at < 0 ? undefined : args[at + 1])
  }

  get #file(): string {
    return this.#flag('conf') ?? usualFile
  }

  get #usualPort(): number {
    return Number(this.#flag('dns.port') ?? this.#flag('p') ?? 53)
  }

  /**
   * Reads and parses the Corefile. Without `allowedDirectives` any directive is accepted, which is
   * enough to detect a change.
   */
  #load(known?: ReadonlySet<string>): readonly ServerBlock[] {
    const file = this.#file
    const text = this.#read(file)
    if (text === undefined) {
      const why = `open ${file}: no such file or directory`
      throw new CorefileFault(`loading Caddyfile via flag: ${why}`)
    }
    const { env: variables } = this.#place.container
    const read = (path: string) => this.#read(path)
    return parseCorefile({ file, text, known, variables, read })
  }

  /**
   * Starts the HTTP endpoints at once, and the DNS listeners after the Kubernetes caches have
   * synced or the wait for them has timed out.
   */
  *#begin(configuration: Configuration): Task<void> {
    this.#running = configuration
    this.#serveHttp(configuration)
    if (configuration.isForCluster) yield* this.#waitForCluster()
    if (!this.#listen(configuration)) return
    for (const [port, zones] of configuration.servers) {
      for (const zone of [...zones.keys()].sort()) this.#print(`${zone}:${port}`)
    }
    this.#watchFile(configuration)
    this.#print(`CoreDNS-${this.#version}`)
    this.#print(release)
    for (const start of configuration.starts) start()
  }

  *#waitForCluster(): Task<void> {
    const { clock } = this.#env
    const known = this.#around.cluster.start()
    const until = clock.monotonic() + startPatience
    while (!known.done && clock.monotonic() < until) {
      yield* wait(firstOf(known, clock.sleep(waitingNote, 'coredns.wait')))
      if (!known.done)
        this.#print('[INFO] plugin/kubernetes: waiting for Kubernetes API before starting server')
    }
    if (!known.done)
      this.#print('[WARNING] plugin/kubernetes: starting server with unsynced Kubernetes API')
  }

  #serveHttp({ health, ready, metrics }: Configuration): void {
    const isKnown = () => !this.#running?.isForCluster || this.#around.cluster.hasSynced
    const serve = (port: number | undefined, path: string, answer: () => HttpResponse) => {
      if (port === undefined) return
      const http = (request: HttpRequest): HttpResponse =>
        request.path.split('?')[0] === path
          ? answer()
          : { status: 404, body: '404 page not found\n' }
      this.#place.network.listen(port, 1, { name: 'coredns', http })
    }
    serve(health?.port, '/health', () => ({ status: 200, body: 'OK' }))
    serve(ready, '/ready', () => {
      if (isKnown()) return { status: 200, body: 'OK' }
      this.#print('[INFO] plugin/ready: Plugins not ready: "kubernetes"')
      return { status: 503, body: 'kubernetes' }
    })
    serve(metrics, '/metrics', () => {
      return { status: 200, headers: metricsText, body: this.#metrics.text(this.#version) }
    })
  }

  #listen({ servers }: Configuration): boolean {
    const { network } = this.#place
    for (const port of servers.keys()) {
      for (const protocol of ['udp', 'tcp'] as const) {
        const talk = (said: ProtocolMessage, from: string) =>
          this.#answer(said, from, port, protocol)
        if (network.listen(port, 1, { name: 'coredns', protocol, talk })) continue
        this.#fail(`listen ${protocol} :${port}: bind: address already in use`, failsAfter)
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
    const handler = answerAt(servers, port)
    const answers: string[] = []
    let left = questions.length
    questions.forEach((message, at) => {
      const query = queryOf(message, client, protocol)
      const tell = (reply: Reply) => {
        this.#metrics.count(query, reply)
        answers[at] = packetOf(query, reply).text
        if (--left === 0) result.resolve(answers.join(''))
      }
      const reply = handler(query)
      if (reply instanceof Future) reply.onDone(tell)
      else tell(reply)
    })
    return result.done ? (result.value as string) : result
  }

  #exchange(to: Upstream, question: DnsMessage): Future<DnsMessage | string> {
    const result = new Future<DnsMessage | string>()
    const { network } = this.#place
    const { address, port, protocol } = to
    const talk = {
      protocol: protocol === 'udp' ? 'udp' : 'dns',
      session: `${question.id}`,
      text: encodeMessage(question),
    }
    network.talk(address, port, talk, readPatience).onDone((outcome) => {
      const [answer] = outcome.ok ? (decodeMessages(outcome.value) ?? []) : []
      const from = `${network.address}:${clientPort(question.id)}`
      const way = `${protocol} ${from}->${address}:${port}`
      const fault = outcome.ok ? 'reset' : outcome.fault
      result.resolve(answer ?? faults[fault](way, `${protocol} ${address}:${port}`))
    })
    return result
  }

  /**
   * The `reload` plugin: polls the Corefile for changes, such as a ConfigMap update that the
   * kubelet writes after a delay.
   */
  #watchFile({ reload }: Configuration): void {
    if (!reload) return
    const meaning = this.#meaning
    this.#print(() => `[INFO] plugin/reload: Running configuration SHA512 = ${sumOf(meaning)}`)
    const { random } = this.#env
    const jitter = reload.jitter > 0 ? random.below(reload.jitter) - reload.jitter / 2 : 0
    this.#env.spawn(this.#lookAtFile(Math.round(reload.interval + jitter)))
  }

  /**
   * Checks the Corefile at each multiple of `interval`, but sleeps through the intervals in which
   * the file was not written.
   */
  *#lookAtFile(interval: Micros): Task<void> {
    const { clock } = this.#env
    const began = clock.monotonic()
    const file = this.#file
    let seen = this.#read(file)
    for (;;) {
      yield* wait(this.#place.files.nextWrite(file))
      const sinceLook = (clock.monotonic() - began) % interval
      yield* wait(clock.sleep(interval - sinceLook, 'coredns.reload'))
      const text = this.#read(file)
      const isNew = text !== seen && text !== undefined
      seen = text
      if (isNew && this.#reload()) return
    }
  }

  /**
   * Reloads the Corefile if it has changed. Returns true if a new configuration took over; that
   * configuration starts its own polling task.
   */
  #reload(): boolean {
    try {
      const meaning = meaningOf(this.#load())
      if (meaning === this.#meaning) return false
      this.#meaning = meaning
    } catch (fault) {
      if (!(fault instanceof CorefileFault)) throw fault
      this.#print(`[WARNING] plugin/reload: Corefile parse failed: ${fault.message}`)
      return false
    }
    this.#print('[INFO] Reloading')
    try {
      this.#take(configure(this.#load(knownDirectives), this.#around, this.#usualPort))
      this.#print('[INFO] Reloading complete')
      return true
    } catch (fault) {
      if (!(fault instanceof CorefileFault)) throw fault
      this.#print(`[ERROR] Restart failed: ${fault.message}`)
      this.#print(`[ERROR] plugin/reload: Corefile changed but reload failed: ${fault.message}`)
      return false
    }
  }

  #take(configuration: Configuration): void {
    const { network } = this.#place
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
    if (configuration.isForCluster) this.#around.cluster.start()
    if (!this.#listen(configuration)) return
    this.#watchFile(configuration)
    for (const start of configuration.starts) start()
  }
}

/**
 * Derives a client's source port from the query ID, so that a pair of queries (A and AAAA) appears
 * to come from one socket.
 */
const clientPort = (id: number) => 32_768 + (((id >> 1) * 40_503) % 28_000)

function queryOf(message: DnsMessage, client: string, protocol: 'udp' | 'tcp'): Query {
  const { id, name, type } = message
  const size = encodeMessage(message).length
  return { message, name: name.toLowerCase(), type, client, port: clientPort(id), protocol, size }
}

/** Go's error message for each way in which a query to an upstream server can fail. */
const faults: { readonly [fault in NetworkError]: (way: string, to: string) => string } = {
  timeout: (way) => `read ${way}: i/o timeout`,
  refused: (way) => `read ${way}: read: connection refused`,
  reset: (way) => `read ${way}: read: connection reset by peer`,
  unreachable: (_, to) => `dial ${to}: connect: no route to host`,
  name: (_, to) => `dial ${to}: no such host`,
  again: (_, to) => `dial ${to}: no such host`,
}

/** Returns a canonical form of a parsed Corefile, which comments and whitespace do not affect. */
function meaningOf(blocks: readonly ServerBlock[]): string {
  const words = blocks.map(({ keys, directives }) => [
    keys,
    directives.map(({ name, args, block }) => [
      name,
      args,
      block.map((line) => [line.name, ...line.args]),
    ]),
  ])
  return JSON.stringify(words)
}

function sumOf(meaning: string): string {
  const bytes = Uint8Array.from(meaning, (letter) => letter.charCodeAt(0) & 255)
  return Array.from(sha512(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('')
}
