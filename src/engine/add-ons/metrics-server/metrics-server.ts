import { authenticationConfigMap } from '../../api/api-service'
import type { Node, Pod } from '../../api/generated/core-v1'
import { requestInfo } from '../../api/machinery/request-info'
import { matchesLabels } from '../../api/machinery/selectors'
import { type Certificate, parseCertificates } from '../../api/pki/certificate'
import { subjectFor } from '../../api/pki/name'
import { selfSignedCertificate } from '../../api/pki/self-signed'
import { CONFIGMAPS, NODES, PODS } from '../../api/resources'
import type { ApiClient } from '../../client/api-client'
import { InformerSet } from '../../client/informer'
import type { Reflector } from '../../client/reflector'
import type { ApiResponse } from '../../client/request'
import { isNotFound } from '../../client/result'
import type { PodProgramContext } from '../../node/runtime/pod-program'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { bytesOf } from '../../std/bytes'
import { lazyReader } from '../../userland/files/lazy-file'
import { queryOf } from '../../userland/images/servers/http'
import { type ReadOnlyServer, readOnlyServerName } from '../../userland/net/host-server'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { inClusterClient } from '../in-cluster/client'
import { Logger } from '../in-cluster/logger'
import { type AuthConfig, DelegatedAuth, trustedCas } from './delegated-auth'
import { type MetricsSources, serveMetricsApi, statusResponse } from './metrics-api'
import { type MetricsOptions, parseOptions } from './options'
import { Scraper } from './scraper'
import { MetricsStorage } from './storage'

const userAgent = 'metrics-server/v0.9.0 (linux/amd64) kubernetes'
/** The exit code of a Go program that panics, as metrics-server does on every startup error. */
const exitPanic = 2

/**
 * metrics-server (kubernetes-sigs/metrics-server): scrapes the kubelets, and serves the latest CPU
 * and memory usage as the aggregated API metrics.k8s.io. `server` is kube-apiserver's address.
 */
export function metricsServer(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => {
    const options = parseOptions(context.args)
    if (typeof options !== 'string') return new MetricsServer(env, context, { ...options, server })
    return { start: () => panic(env, context, options) }
  }
}

function panic(env: ProcessEnv, { print }: PodProgramContext, error: string): void {
  print(`Error: ${error}`)
  print(`panic: ${error}`)
  env.exit(exitPanic)
}

class MetricsServer implements MachineProcess, MetricsSources {
  readonly storage: MetricsStorage
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #options: MetricsOptions & { readonly server: string }
  readonly #client: ApiClient
  readonly #log: Logger
  readonly #informers: InformerSet
  readonly #nodes: Reflector<Node>
  readonly #pods: Reflector<Pod>

  constructor(
    env: ProcessEnv,
    context: PodProgramContext,
    options: MetricsOptions & { readonly server: string },
  ) {
    this.#env = env
    this.#context = context
    this.#options = options
    this.storage = new MetricsStorage(options.resolution)
    this.#client = this.#createClient(env)
    this.#log = new Logger(env, context, 'server.go')
    this.#informers = new InformerSet(env, this.#client, (_, text) => this.#log.errorLine(text))
    this.#nodes = this.#informers.for(NODES).store
    this.#pods = this.#informers.for(PODS, { fieldSelector: 'status.phase=Running' }).store
    this.#pods.addIndex('namespace', ({ metadata }) => metadata.namespace ?? '')
  }

  start(): void {
    this.#env.spawn(this.#run()).onDone((error) => panic(this.#env, this.#context, error))
  }

  nodes(): readonly Node[] {
    const { nodeSelector } = this.#options
    return [...this.#nodes.values()].filter((node) =>
      matchesLabels(nodeSelector, node.metadata.labels),
    )
  }

  pods(namespace: string): readonly Pod[] {
    return namespace === '' ? [...this.#pods.values()] : this.#pods.byIndex('namespace', namespace)
  }

  #createClient(env: ProcessEnv): ApiClient {
    return inClusterClient(env, this.#context, { server: this.#options.server, userAgent })
  }

  /** Starts the server, and scrapes for ever. Returns the error message if the startup fails. */
  *#run(): Task<string> {
    const { securePort, resolution, alwaysAllowedPaths } = this.#options
    const certificate = this.#loadCertificate()
    if (typeof certificate === 'string') return certificate
    const configMap = yield* this.#client.get(CONFIGMAPS, authenticationConfigMap)
    if (!configMap.ok && !isNotFound(configMap.error)) {
      return `unable to load configmap based request-header-client-ca-file: ${configMap.error.message}`
    }
    const cas = trustedCas(configMap.ok ? configMap.value : undefined)
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    if (!this.#listen(certificate, { ...cas, alwaysAllowedPaths })) {
      const address = `0.0.0.0:${securePort}`
      return `failed to create listener: failed to listen on ${address}: listen tcp ${address}: bind: address already in use`
    }
    this.#log.infoLine(`Serving securely on [::]:${securePort}`)
    const { clock } = this.#env
    const scraper = new Scraper(this.#env, this.#context, this.#options)
    for (;;) {
      const tick = clock.sleep(resolution, 'metrics-server.tick')
      this.storage.store(yield* scraper.scrape(this.nodes()))
      yield* wait(tick)
    }
  }

  #loadCertificate(): Certificate | string {
    const { tlsCertFile, certDir } = this.#options
    if (tlsCertFile === '') {
      const files = `${certDir}/apiserver.crt, ${certDir}/apiserver.key`
      this.#log.infoLine(`Generated self-signed cert (${files})`)
      return selfSignedCertificate(subjectFor('localhost'), ['localhost', '127.0.0.1'])
    }
    const pem = lazyReader(this.#context.files)(tlsCertFile)?.toString()
    if (pem === undefined) return `open ${tlsCertFile}: no such file or directory`
    return parseCertificates(pem)[0] ?? 'tls: failed to find any PEM data in certificate input'
  }

  /**
   * Serves the pod network and the mirror. Each has its own review cache, so that the user's reads
   * don't fill the one that the run uses. Returns false if the port is in use.
   */
  #listen(certificate: Certificate, config: AuthConfig): boolean {
    const serverIn = (env: ProcessEnv): ReadOnlyServer => {
      const auth = new DelegatedAuth(env.clock, this.#createClient(env), config)
      const serve = (request: HttpRequest) => this.#serve(env, auth, request)
      return { handle: (request) => env.spawn(serveHttps(request, certificate, serve)) }
    }
    const { network } = this.#context
    const { securePort } = this.#options
    const { handle } = serverIn(this.#env)
    if (!network.listen(securePort, 1, { name: 'metrics-server', http: handle })) return false
    const readOnly = serverIn(this.#env.readOnly)
    for (const address of [network.address, network.address6]) {
      if (address) this.#env.host.provide(readOnlyServerName(address, securePort), readOnly)
    }
    return true
  }

  *#serve(env: ProcessEnv, auth: DelegatedAuth, request: HttpRequest): Task<ApiResponse> {
    const [path = ''] = request.path.split('?')
    const query = Object.fromEntries(queryOf(request))
    const info = requestInfo(request.method, path, query)
    const refusal = yield* auth.check(request, info)
    if (refusal) return statusResponse(refusal)
    if (path === '/livez' || path === '/healthz') return { status: 200, body: 'ok' }
    if (path === '/readyz') return this.#checkReadiness(env)
    const { accept } = request.headers
    return serveMetricsApi(this, { info, query, accept, now: env.clock.wall() })
  }

  #checkReadiness(env: ProcessEnv): ApiResponse {
    if (this.storage.isReady) return { status: 200, body: 'ok' }
    const probe = 'metric-storage-ready'
    if (env === this.#env) this.#log.info('Failed probe', { probe, err: 'no metrics to serve' })
    return { status: 500, body: `[-]${probe} failed: reason withheld\nreadyz check failed\n` }
  }
}

function* serveHttps(
  request: HttpRequest,
  certificate: Certificate,
  serve: (request: HttpRequest) => Task<ApiResponse>,
): Task<HttpResponse> {
  if (request.tls === undefined) {
    return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
  }
  const { status, body } = yield* serve(request)
  const isText = typeof body === 'string'
  const headers = { 'Content-Type': isText ? 'text/plain; charset=utf-8' : 'application/json' }
  return {
    status,
    headers,
    body: bytesOf(isText ? body : `${JSON.stringify(body)}\n`),
    certificate,
  }
}
