import type { ConfigMap, Pod } from '../../../api/generated/core-v1'
import type { Ingress, IngressClass } from '../../../api/generated/networking-v1'
import { parseGoDuration } from '../../../api/machinery/go-duration'
import { goQuote } from '../../../api/machinery/go-text'
import { keyOf } from '../../../api/object'
import { CONFIGMAPS, INGRESSCLASSES, INGRESSES, PODS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import { EventRecorder } from '../../../client/event-recorder'
import { InformerSet } from '../../../client/informer'
import { LeaderElection } from '../../../client/leader-election'
import type { Reflector } from '../../../client/reflector'
import type { PodPlace } from '../../../node/runtime/pod-program'
import type { Process, ProcessEnv, ProcessFactory } from '../../../sim/process'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis, seconds } from '../../../sim/time'
import { textOf } from '../../../userland/files/bytes'
import { klogTime } from '../../../userland/images/servers/times'
import type { HttpResponse, PortService } from '../../../userland/net/network'
import { inClusterClient } from '../in-cluster'
import { Surroundings } from '../surroundings'
import { type ClassRule, classOf, classRuleOf } from './classes'
import { confOf } from './conf'
import { Flags } from './controller-flags'
import { Nginx } from './nginx'
import { passedOver } from './passed-over'
import type { BasicAuth } from './settings'
import { type Site, siteOf } from './site'
import { addresses, publish, type StatusPlace } from './status'
import type { NginxTellerPlace } from './teller'
import { reviewed } from './webhook'

const version = 'v1.15.1'
const confFile = '/etc/nginx/nginx.conf'
/** The minimum time between syncs. It matches ingress-nginx's sync rate limit of 0.3 per second. */
const syncPeriodMin: Micros = millis(3_333)
const startTime: Micros = seconds(1)
const retryDelay: Micros = seconds(2)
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

const noSite: Site = siteOf({
  ingresses: [],
  options: {},
  service: () => undefined,
  slices: () => [],
  certificate: () => undefined,
})

/**
 * ingress-nginx's `NGINXController`: watches the Ingresses of its class, and runs the nginx that
 * serves them.
 */
export function ingressNginx(server: string, place: PodPlace): ProcessFactory {
  return (env) => new IngressNginx(env, place, server)
}

class IngressNginx implements Process {
  readonly #env: ProcessEnv
  readonly #place: PodPlace
  readonly #flags: Flags
  readonly #rule: ClassRule
  readonly #client: ApiClient
  readonly #informers: InformerSet
  readonly #ingresses: Reflector<Ingress>
  readonly #classes: Reflector<IngressClass>
  readonly #options: Reflector<ConfigMap> | undefined
  readonly #surroundings: Surroundings
  readonly #events: EventRecorder
  readonly #nginx: Nginx
  /** The Ingresses that this controller serves, by `namespace/name`. */
  readonly #own = new Map<string, Ingress>()
  #pod: Pod | undefined
  #election: LeaderElection | undefined
  #hasSynced = false
  #isScheduled = false
  #isStopping = false
  #syncedAt: Micros = -syncPeriodMin
  /**
   * The configuration of the last reload, serialized to detect changes that need another reload.
   */
  #loaded = ''
  /**
   * When this replica became the leader; status updates run at fixed intervals from that time.
   * Undefined if it is not the leader.
   */
  #ledSince: Micros | undefined
  #isWaiting = false

  constructor(env: ProcessEnv, place: PodPlace, server: string) {
    this.#env = env
    this.#place = place
    this.#flags = new Flags(place.args)
    this.#rule = classRuleOf(this.#flags)
    const userAgent = `nginx-ingress-controller/${version} (linux/amd64) ingress-nginx`
    this.#client = inClusterClient(env, place, { server, userAgent })
    this.#informers = new InformerSet(env, this.#client)
    this.#ingresses = this.#informers.for<Ingress>(INGRESSES).store
    this.#classes = this.#informers.for<IngressClass>(INGRESSCLASSES).store
    const [namespace = '', name = ''] = this.#flags.text('configmap').split('/')
    const options = { namespace, fieldSelector: `metadata.name=${name}` }
    if (name) this.#options = this.#informers.for<ConfigMap>(CONFIGMAPS, options).store
    this.#surroundings = new Surroundings(this.#informers, () => this.#touch())
    this.#events = new EventRecorder(env, this.#client, 'nginx-ingress-controller')
    const users = (auth: BasicAuth) => this.#users(auth)
    const print = (line: string) => place.print(line)
    const told: NginxTellerPlace = {
      machine: env.self.machine,
      pod: `${place.pod.namespace}/${place.pod.name}`,
      className: this.#rule.annotationValue,
      passedOver: (wanted) => {
        const classNamed = (name: string) => this.#classes.get(name)
        return passedOver(this.#ingresses.values(), this.#rule, classNamed, wanted)
      },
    }
    this.#nginx = new Nginx({ env, network: place.network, print, users, told }, noSite)
  }

  start(): void {
    for (const line of banner.split('\n')) this.#place.print(line)
    if (this.#flags.fault !== undefined) {
      this.#place.print(this.#flags.fault)
      this.#env.exit(2)
      return
    }
    if (this.#flags.is('version')) {
      this.#env.exit(0)
      return
    }
    this.#env.spawn(this.#run())
  }

  inspect(): unknown {
    const servers = [...this.#nginx.site.servers.keys()]
    return { leading: this.#election?.leading === true, servers, ingresses: [...this.#own.keys()] }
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
    const { pod } = this.#place
    this.#info('main.go:205', '"Creating API client" host="https://10.96.0.1:443"')
    for (;;) {
      const { namespace, name } = pod
      const found = yield* this.#client.get<Pod>(PODS, { namespace, name })
      if (found.ok) this.#pod = found.value
      if (found.ok) break
      if (found.error.code >= 400 && found.error.code < 500) {
        const why = `unable to get POD information: ${found.error.message}`
        this.#say('F', 'main.go:118', `Unexpected error obtaining ingress-nginx pod: ${why}`)
        this.#env.exit(255)
        return
      }
      yield* wait(this.#env.clock.sleep(retryDelay, 'ingress.retry'))
    }
    const file = '/etc/ingress-controller/ssl/default-fake-certificate.pem'
    this.#info('main.go:101', `"SSL fake certificate created" file="${file}"`)
    this.#info('nginx.go:273', '"Starting NGINX Ingress controller"')
    this.#informers.start()
    yield* this.#informers.waitForCacheSync()
    this.#wire()
    this.#info('nginx.go:317', '"Starting NGINX process"')
    if (!this.#flags.is('disable-leader-election')) this.#stand()
    this.#hasSynced = true
    this.#sync()
    this.#info('controller.go:244', '"Initial sync, sleeping for 1 second"')
    yield* wait(this.#env.clock.sleep(startTime, 'ingress.start'))
    this.#listen()
  }

  #wire(): void {
    this.#ingresses.addHandler({
      onAdd: (ingress) => this.#see(ingress),
      onUpdate: (ingress) => this.#see(ingress),
      onDelete: (ingress) => this.#drop(keyOf(ingress)),
    })
    const judge = () => this.#judge()
    this.#classes.addHandler({ onAdd: judge, onUpdate: judge, onDelete: judge })
    const touch = () => this.#touch()
    this.#options?.addHandler({ onAdd: touch, onUpdate: touch, onDelete: touch })
  }

  /**
   * Handles an added or updated Ingress: serves it if it has this controller's class, and drops it
   * otherwise.
   */
  #see(ingress: Ingress): void {
    const key = keyOf(ingress)
    const judged = classOf(this.#rule, ingress, (name) => this.#classes.get(name))
    if ('why' in judged) {
      if (this.#own.has(key)) {
        const why = '"removing ingress because of unknown ingressclass"'
        this.#info('store.go:507', `${why} ingress="${key}"`)
      } else {
        const why = '"Ignoring ingress because of error while validating ingress class"'
        this.#info('store.go:431', `${why} ingress="${key}" error=${goQuote(judged.why)}`)
      }
      this.#drop(key)
      return
    }
    if (!this.#own.has(key)) {
      const about = `ingress="${key}" ingressclass="${judged.name}"`
      this.#info('store.go:440', `"Found valid IngressClass" ${about}`)
    }
    this.#own.set(key, ingress)
    if (!this.#flags.is('disable-sync-events')) {
      this.#events.event(ingress, 'Normal', 'Sync', 'Scheduled for sync')
    }
    this.#touch()
    this.#lookAfterAddresses()
  }

  #drop(key: string): void {
    if (this.#own.delete(key)) this.#touch()
  }

  /** Re-evaluates the class of every Ingress after an IngressClass has changed. */
  #judge(): void {
    for (const ingress of this.#ingresses.values()) {
      const judged = classOf(this.#rule, ingress, (name) => this.#classes.get(name))
      if ('name' in judged !== this.#own.has(keyOf(ingress))) this.#see(ingress)
    }
    this.#touch()
  }

  #touch(): void {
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
    const around = this.#surroundings
    around.begin()
    const site = siteOf({
      ingresses: [...this.#own.values()],
      options: [...(this.#options?.values() ?? [])][0]?.data ?? {},
      service: (key) => around.service(key),
      slices: (key) => around.slices(key),
      certificate: (key) => around.certificate(key),
    })
    this.#nginx.site = site
    const loaded = JSON.stringify([...site.servers, ...site.moved])
    if (loaded === this.#loaded) return
    this.#loaded = loaded
    this.#place.files.write(confFile, confOf(site))
    this.#info('controller.go:205', '"Configuration changes detected, backend reload required"')
    this.#info('controller.go:224', '"Backend successfully reloaded"')
    const why = 'NGINX reload triggered due to a change in configuration'
    if (this.#pod) this.#events.event(this.#pod, 'Normal', 'RELOAD', why)
  }

  #listen(): void {
    const { network } = this.#place
    const serve = (isSecure: boolean): PortService => ({
      name: 'nginx',
      http: (request, from) => this.#nginx.answer({ request, from, isSecure }),
    })
    network.listen(this.#flags.number('http-port', 80), nginxPid, serve(false))
    network.listen(this.#flags.number('https-port', 443), nginxPid, serve(true))
    const health = this.#flags.text('health-check-path', '/healthz')
    const answer = (status: number, body: string): HttpResponse => ({ status, body })
    network.listen(this.#flags.number('healthz-port', 10_254), ownPid, {
      name: 'nginx-ingress-controller',
      http: ({ path }) =>
        path.startsWith(health) ? answer(200, 'ok') : answer(404, '404 page not found\n'),
    })
    const [, webhook] = /:(\d+)$/.exec(this.#flags.text('validating-webhook')) ?? []
    if (webhook === undefined) return
    const about = `address=":${webhook}" certPath="/usr/local/certificates/cert"`
    this.#info('nginx.go:337', `"Starting validation webhook" ${about}`)
    const file = this.#place.files.read(this.#flags.text('validating-webhook-certificate'))
    network.listen(Number(webhook), ownPid, {
      name: 'nginx-ingress-controller',
      http: (request) =>
        reviewed(request, file.ok ? textOf(file.value) : '', [...this.#own.values()], this.#rule),
    })
  }

  #stand(): void {
    const { pod } = this.#place
    const name = this.#flags.text('election-id', 'ingress-controller-leader')
    const lock = `${pod.namespace}/${name}`
    this.#info('leaderelection.go:258', `attempting to acquire leader lease ${lock}...`)
    const given = parseGoDuration(this.#flags.text('election-ttl', '30s'))
    const ttl = typeof given === 'string' ? seconds(30) : given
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
        this.#ledSince = this.#env.clock.monotonic()
        this.#lookAfterAddresses()
      },
      onStoppedLeading: () => {
        this.#info('status.go:91', '"I am not the new leader"')
        this.#ledSince = undefined
        this.#stand()
      },
    })
    this.#election.start()
  }

  /**
   * Schedules the next update of Ingress statuses. The leader updates them when it is elected, and
   * then once per `--status-update-interval` while it serves any Ingress.
   */
  #lookAfterAddresses(): void {
    if (this.#ledSince === undefined || this.#isWaiting || this.#own.size === 0) return
    this.#isWaiting = true
    const { clock } = this.#env
    const period = seconds(this.#flags.number('status-update-interval', 60))
    const passed = clock.monotonic() - this.#ledSince
    const delay = (period - (passed % period)) % period
    clock.after(delay, () => this.#env.spawn(this.#updateStatus()), 'ingress.status')
  }

  *#updateStatus(): Task<void> {
    const place = this.#statusPlace
    if (place && this.#ledSince !== undefined && !this.#isStopping) {
      const wanted = yield* addresses(place)
      if (wanted) yield* publish(place, [...this.#own.values()], wanted)
    }
    yield* wait(this.#env.clock.sleep(seconds(1), 'ingress.status'))
    this.#isWaiting = false
    this.#lookAfterAddresses()
  }

  get #statusPlace(): StatusPlace | undefined {
    if (!this.#pod || !this.#flags.is('update-status', true)) return undefined
    const print = (source: string, text: string) => this.#info(source, text)
    return { client: this.#client, flags: this.#flags, pod: this.#pod, print }
  }

  *#shutDown(): Task<void> {
    this.#info('nginx.go:393', '"Shutting down controller queues"')
    const place = this.#statusPlace
    if (
      place &&
      this.#ledSince !== undefined &&
      this.#flags.is('update-status-on-shutdown', true)
    ) {
      yield* this.#takeBackAddresses(place)
    }
    this.#info('nginx.go:409', '"Stopping NGINX process"')
    for (const port of [this.#flags.number('http-port', 80), this.#flags.number('https-port', 443)])
      this.#place.network.close(port)
    yield* wait(this.#env.clock.sleep(startTime, 'ingress.stop'))
    this.#info('nginx.go:422', '"NGINX process has stopped"')
    const delay = this.#flags.number('post-shutdown-grace-period', 10)
    this.#info('sigterm.go:44', `Handled quit, delaying controller exit for ${delay} seconds`)
    yield* wait(this.#env.clock.sleep(seconds(delay), 'ingress.stop'))
    this.#info('sigterm.go:47', '"Exiting" code=0')
    this.#env.exit(0)
  }

  *#takeBackAddresses(place: StatusPlace): Task<void> {
    const { namespace = '', labels = {} } = place.pod.metadata
    const own = Object.entries(labels).filter(([key]) => !/-hash$|-generation$/.test(key))
    const labelSelector = own.map(([key, value]) => `${key}=${value}`).join(',')
    const pods = yield* this.#client.list<Pod>(PODS, { namespace, labelSelector })
    if (!pods.ok || pods.value.items.length > 1) return
    this.#info('status.go:130', '"removing value from ingress status" address=[]')
    yield* publish(place, [...this.#own.values()], [])
  }

  /**
   * Returns the `htpasswd` lines for basic authentication: from the Secret's `auth` key, or one
   * line per key with `auth-map`. Undefined if the Secret is missing.
   */
  #users({ secret, isMap }: BasicAuth): readonly string[] | undefined {
    const data = this.#surroundings.secret(secret)
    if (!data) return undefined
    if (isMap) return Object.entries(data).map(([user, hash]) => `${user}:${hash.trim()}`)
    return (data.auth ?? '').split(/\r?\n/)
  }

  #info(source: string, text: string): void {
    this.#say('I', source, text)
  }

  #say(severity: string, source: string, text: string): void {
    const time = klogTime(this.#env.clock.wall())
    this.#place.print(`${severity}${time} ${String(ownPid).padStart(7)} ${source}] ${text}`)
  }
}
