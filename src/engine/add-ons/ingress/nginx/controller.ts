import type { ConfigMap, Pod } from '../../../api/generated/core-v1'
import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import { isReady } from '../../../api/machinery/conditions'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { keyOf, splitKey } from '../../../api/object'
import { CONFIGMAPS, INGRESSCLASSES, INGRESSES, PODS, SERVICES } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import { LeaderElection } from '../../../client/leader-election'
import type { Reflector } from '../../../client/reflector'
import type { PodProgramContext } from '../../../node/runtime/pod-program'
import { recordComponentGap } from '../../../sim/notices'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { goQuote } from '../../../std/go-text'
import type { Flags } from '../../../std/pflag/flags'
import { type FlagError, parseFlagSet } from '../../../std/pflag/parse'
import { serverCertificate } from '../../../userland/images/servers/certificate'
import { klogTime } from '../../../userland/images/servers/times'
import type { HttpResponse, PortService } from '../../../userland/net/network'
import { inClusterClient } from '../../in-cluster/client'
import { ReferencedObjects } from '../referenced-objects'
import { type ClassConfig, classConfigOf, classOf } from './classes'
import { renderNginxConf } from './conf'
import { buildNginxConfig, type IngressSnapshot, type NginxConfig, parseIngress } from './config'
import { controllerFlags } from './controller-flags'
import type { NginxRecorderOptions } from './hop-recorder'
import { findIgnoredIngress } from './ignored-ingress'
import { Nginx } from './nginx'
import type { BasicAuth } from './settings'
import { publishAddresses, runningAddresses, type StatusDeps } from './status'
import { annotationGap, configMapGap, flagGap } from './support'
import { configWarnings } from './warnings'
import { handleAdmissionReview } from './webhook'

const version = 'v1.15.1'
const confFile = '/etc/nginx/nginx.conf'
/** The minimum time between syncs. It matches ingress-nginx's sync rate limit of 0.3 per second. */
const syncPeriodMin: Micros = millis(3_333)
const startTime: Micros = seconds(1)
const retryDelay: Micros = seconds(2)
/** The source in the log of Kubarium's own notices. */
const noticeSource = 'kubarium.go:1'
const ownPid = 7
const nginxPid = 28

const banner = `-------------------------------------------------------------------------------
NGINX Ingress controller
  Release:       ${version}
  Build:         dbb11b92ddb77bee9c35e462479129354c84f939
  Repository:    https://github.com/kubernetes/ingress-nginx
  nginx version: nginx/1.27.1

-------------------------------------------------------------------------------
`

const emptyConfig: NginxConfig = buildNginxConfig({
  ingresses: [],
  options: {},
  service: () => undefined,
  slices: () => [],
  certificate: () => undefined,
  hasSecret: () => false,
})

/**
 * ingress-nginx's `NGINXController`: watches the Ingresses of its class, and runs the nginx that
 * serves them.
 */
export function ingressNginx(server: string, context: PodProgramContext): ProcessFactory {
  return (env) => new IngressNginx(env, context, server)
}

class IngressNginx implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #context: PodProgramContext
  readonly #flags: Flags
  readonly #flagError: FlagError | undefined
  readonly #classConfig: ClassConfig
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #ingresses: Reflector<Ingress>
  readonly #classes: Reflector<IngressClass>
  readonly #configMap: Reflector<ConfigMap> | undefined
  readonly #references: ReferencedObjects
  readonly #events: EventRecorder
  readonly #nginx: Nginx
  /** The Ingresses that this controller serves, by `namespace/name`. */
  readonly #served = new Map<string, Ingress>()
  #pod: Pod | undefined
  #election: LeaderElection | undefined
  #hasSynced = false
  #isScheduled = false
  #isStopping = false
  #syncedAt: Micros = -syncPeriodMin
  /**
   * The configuration of the last reload, serialized to detect changes that need another reload.
   */
  #loadedConfig = ''
  /**
   * When this replica became the leader; status updates run at fixed intervals from that time.
   * Undefined if it is not the leader.
   */
  #leaderSince: Micros | undefined
  #isStatusUpdateScheduled = false

  constructor(env: ProcessEnv, context: PodProgramContext, server: string) {
    this.#env = env
    this.#context = context
    const { flags, error } = parseFlagSet(controllerFlags, context.args)
    this.#flags = flags
    this.#flagError = error
    this.#classConfig = classConfigOf(this.#flags)
    const userAgent = `nginx-ingress-controller/${version} (linux/amd64) ingress-nginx`
    this.#client = inClusterClient(env, context, { server, userAgent })
    this.#informers = new InformerSet(env, this.#client, (source, text) =>
      this.#log('E', source, text),
    )
    const watched = this.#flags.text('watch-namespace')
    const scope = watched ? { namespace: watched } : {}
    this.#ingresses = this.#informers.for<Ingress>(INGRESSES, scope).store
    this.#classes = this.#informers.for<IngressClass>(INGRESSCLASSES).store
    const [namespace = '', name = ''] = this.#flags.text('configmap').split('/')
    const options = { namespace, fieldSelector: `metadata.name=${name}` }
    if (name) this.#configMap = this.#informers.for<ConfigMap>(CONFIGMAPS, options).store
    this.#references = new ReferencedObjects(this.#informers, () => this.#enqueueSync(), watched)
    this.#events = new EventRecorder(env, this.#client, 'nginx-ingress-controller')
    const users = (auth: BasicAuth) => this.#users(auth)
    const print = (line: string) => context.print(line)
    const recorderOptions: NginxRecorderOptions = {
      machine: env.self.machine,
      pod: `${context.pod.namespace}/${context.pod.name}`,
      className: this.#classConfig.annotationValue,
      findIgnoredIngress: (target) => {
        const getClass = (name: string) => this.#classes.get(name)
        return findIgnoredIngress(this.#ingresses.values(), this.#classConfig, getClass, target)
      },
    }
    this.#nginx = new Nginx(
      { env, network: context.network, print, users, recorderOptions },
      emptyConfig,
    )
  }

  start(): void {
    for (const line of banner.split('\n')) this.#context.print(line)
    if (this.#flagError) {
      this.#context.print(this.#flagError.message)
      this.#env.exit(2)
      return
    }
    if (this.#flags.is('version')) {
      this.#env.exit(0)
      return
    }
    const gap = flagGap(this.#flags.names)
    if (gap) this.#log('W', noticeSource, recordComponentGap(this.#env, gap))
    this.#env.spawn(this.#run())
  }

  inspect(): unknown {
    const servers = [...this.#nginx.config.servers.keys()]
    return {
      leading: this.#election?.leading === true,
      servers,
      ingresses: [...this.#served.keys()],
    }
  }

  /**
   * Handles SIGTERM. If this is the controller's last pod, it removes the addresses from the status
   * of its Ingresses.
   */
  stop(): void {
    if (this.#isStopping) return
    this.#isStopping = true
    this.#info('sigterm.go:36', '"Received SIGTERM, shutting down"')
    this.#env.spawn(this.#shutDown())
  }

  *#run(): Task<void> {
    const { pod } = this.#context
    this.#info('main.go:205', '"Creating API client" host="https://10.96.0.1:443"')
    for (;;) {
      const { namespace, name } = pod
      const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
      if (found.ok) this.#pod = found.value
      if (found.ok) break
      if (found.error.code >= 400 && found.error.code < 500) {
        const message = `unable to get POD information: ${found.error.message}`
        this.#log('F', 'main.go:118', `Unexpected error obtaining ingress-nginx pod: ${message}`)
        this.#env.exit(255)
        return
      }
      yield* wait(this.#env.clock.sleep(retryDelay, 'ingress.retry'))
    }
    if (!(yield* this.#checkDefaultService())) return
    const file = '/etc/ingress-controller/ssl/default-fake-certificate.pem'
    this.#info('main.go:101', `"SSL fake certificate created" file="${file}"`)
    this.#info('nginx.go:273', '"Starting NGINX Ingress controller"')
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    this.#addEventHandlers()
    this.#info('nginx.go:317', '"Starting NGINX process"')
    if (!this.#flags.is('disable-leader-election')) this.#startElection()
    this.#hasSynced = true
    this.#sync()
    this.#info('controller.go:244', '"Initial sync, sleeping for 1 second"')
    yield* wait(this.#env.clock.sleep(startTime, 'ingress.start'))
    this.#listen()
  }

  /** Exits and returns false if the Service of `--default-backend-service` doesn't exist. */
  *#checkDefaultService(): Task<boolean> {
    const key = this.#flags.text('default-backend-service')
    if (key === '') return true
    const { namespace, name } = splitKey(key)
    const found = namespace ? yield* this.#client.get(SERVICES, { namespace, name }) : undefined
    if (found && (found.ok || found.error.code !== 404)) return true
    const message = found
      ? `no service with name ${name} found in namespace ${namespace}: ${found.error.message}`
      : `invalid format (namespace/name) found in '${key}'`
    this.#log('F', 'main.go:80', message)
    this.#env.exit(255)
    return false
  }

  #addEventHandlers(): void {
    this.#ingresses.addHandler({
      onAdd: (ingress) => this.#onIngress(ingress),
      onUpdate: (ingress) => this.#onIngress(ingress),
      onDelete: (ingress) => this.#drop(keyOf(ingress)),
    })
    const onClassChange = () => this.#onIngressClassChange()
    this.#classes.addHandler({
      onAdd: onClassChange,
      onUpdate: onClassChange,
      onDelete: onClassChange,
    })
    const enqueueSync = () => this.#enqueueSync()
    const onConfigMap = ({ data = {} }: ConfigMap) => {
      const gap = configMapGap(data)
      if (gap) this.#log('W', noticeSource, recordComponentGap(this.#env, gap))
      enqueueSync()
    }
    this.#configMap?.addHandler({
      onAdd: onConfigMap,
      onUpdate: onConfigMap,
      onDelete: enqueueSync,
    })
  }

  /**
   * Handles an added or updated Ingress: serves it if it has this controller's class, and drops it
   * otherwise.
   */
  #onIngress(ingress: Ingress): void {
    const key = keyOf(ingress)
    const result = classOf(this.#classConfig, ingress, (name) => this.#classes.get(name))
    if ('why' in result) {
      if (this.#served.has(key)) {
        const message = '"removing ingress because of unknown ingressclass"'
        this.#info('store.go:507', `${message} ingress="${key}"`)
      } else {
        const message = '"Ignoring ingress because of error while validating ingress class"'
        this.#info('store.go:431', `${message} ingress="${key}" error=${goQuote(result.why)}`)
      }
      this.#drop(key)
      return
    }
    if (ingress.spec?.defaultBackend && this.#flags.is('disable-catch-all')) {
      const message = '"Ignoring add for catch-all ingress because of --disable-catch-all"'
      this.#info('store.go:452', `${message} ingress="${key}"`)
      this.#drop(key)
      return
    }
    const previous = this.#served.get(key)
    if (!previous) {
      const details = `ingress="${key}" ingressclass="${result.name}"`
      this.#info('store.go:440', `"Found valid IngressClass" ${details}`)
    }
    this.#served.set(key, ingress)
    if (!semanticEqual(previous?.metadata.annotations, ingress.metadata.annotations)) {
      this.#reportAnnotations(ingress)
    }
    if (!this.#flags.is('disable-sync-events')) {
      this.#events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync')
    }
    this.#enqueueSync()
    this.#scheduleStatusUpdate()
  }

  /** Logs the annotations that have no effect, and records events for the user of the Ingress. */
  #reportAnnotations(ingress: Ingress): void {
    const key = keyOf(ingress)
    const { invalid, denial } = parseIngress(ingress, this.#snapshot).settings
    for (const [name, value] of invalid) {
      const message = `annotation ${name} contains invalid value ${value}`
      this.#log('W', 'validators.go:243', `validation error on ingress ${key}: ${message}`)
    }
    if (denial) {
      const details = `err=${goQuote(denial)} ingress="${key}"`
      this.#log('E', 'annotations.go:216', `"error reading Ingress annotation" ${details}`)
      const message = `Error parsing annotations: ${denial}`
      this.#events.event(ingress, 'Warning', 'AnnotationParsingFailed', message)
    }
    const gap = annotationGap(ingress.metadata.annotations ?? {})
    if (!gap) return
    this.#log('W', noticeSource, `ingress ${key}: ${gap.notice}`)
    if (!this.#election || this.#leaderSince !== undefined) this.#recordNotice(ingress)
  }

  /** Records the event for unsimulated annotations. Only the leader does, so that it appears once. */
  #recordNotice(ingress: Ingress): void {
    const gap = annotationGap(ingress.metadata.annotations ?? {})
    if (gap) this.#events.reportGap(ingress, gap)
  }

  #drop(key: string): void {
    if (this.#served.delete(key)) this.#enqueueSync()
  }

  /** Re-evaluates the class of every Ingress after an IngressClass has changed. */
  #onIngressClassChange(): void {
    for (const ingress of this.#ingresses.values()) {
      const result = classOf(this.#classConfig, ingress, (name) => this.#classes.get(name))
      if ('name' in result !== this.#served.has(keyOf(ingress))) this.#onIngress(ingress)
    }
    this.#enqueueSync()
  }

  #enqueueSync(): void {
    if (!this.#hasSynced || this.#isScheduled) return
    this.#isScheduled = true
    const { clock } = this.#env
    const next = this.#syncedAt + syncPeriodMin - clock.monotonic()
    clock.after(Math.max(0, next), () => this.#sync(), 'ingress.sync')
  }

  /**
   * Rebuilds nginx's configuration, and logs a reload if more than the endpoints changed.
   * ingress-nginx's `syncIngress`.
   */
  #sync(): void {
    this.#isScheduled = false
    this.#syncedAt = this.#env.clock.monotonic()
    this.#references.resetTracking()
    const snapshot = this.#snapshot
    const config = buildNginxConfig(snapshot)
    for (const [source, text] of configWarnings(config, snapshot)) this.#log('W', source, text)
    this.#nginx.config = config
    const serialized = JSON.stringify([...config.servers, ...config.wwwRedirects, config.options])
    if (serialized === this.#loadedConfig) return
    this.#loadedConfig = serialized
    this.#context.files.write(confFile, renderNginxConf(config))
    this.#info('controller.go:205', '"Configuration changes detected, backend reload required"')
    this.#info('controller.go:224', '"Backend successfully reloaded"')
    const message = 'NGINX reload triggered due to a change in configuration'
    if (this.#pod) this.#events.event(this.#pod, 'Normal', 'RELOAD', message)
  }

  get #snapshot(): IngressSnapshot {
    const references = this.#references
    return {
      ingresses: [...this.#served.values()],
      options: this.#options,
      defaultService: this.#flags.text('default-backend-service'),
      defaultSecret: this.#flags.text('default-ssl-certificate'),
      service: (key) => references.service(key),
      slices: (key) => references.slices(key),
      certificate: (key) => references.certificate(key),
      hasSecret: (key) => references.secret(key) !== undefined,
    }
  }

  #listen(): void {
    const { network } = this.#context
    const serve = (isSecure: boolean): PortService => ({
      name: 'nginx',
      http: (request, from) => this.#nginx.handle({ request, from, isSecure }),
    })
    network.listen(this.#flags.number('http-port'), nginxPid, serve(false))
    network.listen(this.#flags.number('https-port'), nginxPid, serve(true))
    const health = this.#flags.text('health-check-path')
    const response = (status: number, body: string): HttpResponse => ({ status, body })
    network.listen(this.#flags.number('healthz-port'), ownPid, {
      name: 'nginx-ingress-controller',
      http: ({ path }) =>
        path.startsWith(health) ? response(200, 'ok') : response(404, '404 page not found\n'),
    })
    this.#listenForAdmission()
  }

  #listenForAdmission(): void {
    const { network, files, pod } = this.#context
    const [, port] = /:(\d+)$/.exec(this.#flags.text('validating-webhook')) ?? []
    if (port === undefined) return
    const path = this.#flags.text('validating-webhook-certificate')
    const keyPath = this.#flags.text('validating-webhook-key')
    const details = `address=":${port}" certPath="${path}" keyPath="${keyPath}"`
    this.#info('nginx.go:337', `"Starting validation webhook" ${details}`)
    network.listen(Number(port), ownPid, {
      name: 'nginx-ingress-controller',
      http: (request) => {
        const response = handleAdmissionReview(request, {
          served: [...this.#served.values()],
          options: this.#options,
          isCatchAllDisabled: this.#flags.is('disable-catch-all'),
          isOwn: (ingress) =>
            ['', ingress.metadata.namespace].includes(this.#flags.text('watch-namespace')) &&
            'name' in classOf(this.#classConfig, ingress, (name) => this.#classes.get(name)),
          log: (severity, source, text) => this.#log(severity, source, text),
        })
        // The controller reloads its certificate when the file changes.
        const file = files.read(path)
        const certificate = serverCertificate(file.ok ? textOf(file.value) : '', pod.name)
        return { ...response, certificate }
      },
    })
  }

  /** The data of the controller's ConfigMap. */
  get #options(): { readonly [name: string]: string } {
    return [...(this.#configMap?.values() ?? [])][0]?.data ?? {}
  }

  #startElection(): void {
    const { pod } = this.#context
    const name = this.#flags.text('election-id')
    const lock = `${pod.namespace}/${name}`
    this.#info('leaderelection.go:258', `attempting to acquire leader lease ${lock}...`)
    const ttl = this.#flags.duration('election-ttl')
    this.#election = new LeaderElection(this.#env, this.#client, {
      namespace: pod.namespace,
      name,
      identity: pod.name,
      leaseDuration: ttl,
      renewDeadline: ttl / 2,
      retryPeriod: ttl / 4,
      onStartedLeading: () => {
        this.#info('leaderelection.go:272', `successfully acquired lease ${lock}`)
        this.#info('status.go:85', `"New leader elected" identity="${pod.name}"`)
        this.#leaderSince = this.#env.clock.monotonic()
        for (const ingress of this.#served.values()) this.#recordNotice(ingress)
        this.#scheduleStatusUpdate()
      },
      onStoppedLeading: () => {
        this.#info('status.go:91', '"I am not the new leader"')
        this.#leaderSince = undefined
        this.#startElection()
      },
    })
    this.#election.start()
  }

  /**
   * Schedules the next update of Ingress statuses. The leader updates them when it is elected, and
   * then once per `--status-update-interval` while it serves any Ingress.
   */
  #scheduleStatusUpdate(): void {
    if (this.#leaderSince === undefined || this.#isStatusUpdateScheduled || this.#served.size === 0)
      return
    this.#isStatusUpdateScheduled = true
    const { clock } = this.#env
    const period = seconds(this.#flags.number('status-update-interval'))
    const elapsed = clock.monotonic() - this.#leaderSince
    const delay = (period - (elapsed % period)) % period
    clock.after(delay, () => this.#env.spawn(this.#updateStatus()), 'ingress.status')
  }

  *#updateStatus(): Task<void> {
    const deps = this.#statusDeps
    if (deps && this.#leaderSince !== undefined && !this.#isStopping) {
      const desired = (yield* this.#hasBeenReady()) ? yield* runningAddresses(deps) : undefined
      if (desired) yield* publishAddresses(deps, [...this.#served.values()], desired)
    }
    yield* wait(this.#env.clock.sleep(seconds(1), 'ingress.status'))
    this.#isStatusUpdateScheduled = false
    this.#scheduleStatusUpdate()
  }

  /**
   * Whether this pod has been Ready. Unlike upstream, the leader waits for that, so that an address
   * answers as soon as an Ingress shows it.
   */
  *#hasBeenReady(): Task<boolean> {
    if (isReady(this.#pod)) return true
    const { namespace, name } = this.#context.pod
    const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
    if (found.ok) this.#pod = found.value
    return isReady(this.#pod)
  }

  get #statusDeps(): StatusDeps | undefined {
    if (!this.#pod || !this.#flags.is('update-status')) return undefined
    const print = (source: string, text: string) => this.#info(source, text)
    return { client: this.#client, flags: this.#flags, pod: this.#pod, print }
  }

  *#shutDown(): Task<void> {
    this.#info('nginx.go:393', '"Shutting down controller queues"')
    const deps = this.#statusDeps
    if (deps && this.#leaderSince !== undefined && this.#flags.is('update-status-on-shutdown')) {
      yield* this.#removeAddresses(deps)
    }
    this.#info('nginx.go:409', '"Stopping NGINX process"')
    for (const port of [this.#flags.number('http-port'), this.#flags.number('https-port')])
      this.#context.network.close(port)
    yield* wait(this.#context.network.drain(nginxPid))
    yield* wait(this.#env.clock.sleep(startTime, 'ingress.stop'))
    this.#info('nginx.go:422', '"NGINX process has stopped"')
    const delay = this.#flags.number('post-shutdown-grace-period')
    this.#info('sigterm.go:44', `Handled quit, delaying controller exit for ${delay} seconds`)
    yield* wait(this.#env.clock.sleep(seconds(delay), 'ingress.stop'))
    this.#info('sigterm.go:47', '"Exiting" code=0')
    this.#env.exit(0)
  }

  *#removeAddresses(deps: StatusDeps): Task<void> {
    const { namespace = '', labels = {} } = deps.pod.metadata
    const selectorLabels = Object.entries(labels).filter(
      ([key]) => !/-hash$|-generation$/.test(key),
    )
    const labelSelector = selectorLabels.map(([key, value]) => `${key}=${value}`).join(',')
    const pods = yield* this.#client.list<Pod>(PODS, { namespace, labelSelector })
    if (!pods.ok || pods.value.items.length > 1) return
    this.#info('status.go:130', '"removing value from ingress status" address=[]')
    yield* publishAddresses(deps, [...this.#served.values()], [])
  }

  /**
   * Returns the `htpasswd` lines for basic authentication: from the Secret's `auth` key, or one
   * line per key with `auth-map`. Undefined if the Secret is missing.
   */
  #users({ secret, isMap }: BasicAuth): readonly string[] | undefined {
    const data = this.#references.secret(secret)
    if (!data) return undefined
    if (isMap) return Object.entries(data).map(([user, hash]) => `${user}:${hash.trim()}`)
    return (data.auth ?? '').split(/\r?\n/)
  }

  #info(source: string, text: string): void {
    this.#log('I', source, text)
  }

  #log(severity: string, source: string, text: string): void {
    const time = klogTime(this.#env.clock.wall())
    this.#context.print(`${severity}${time} ${String(ownPid).padStart(7)} ${source}] ${text}`)
  }
}
