// Derives the health of the connection to a real cluster from its responses and a slow probe.
import { resourcePath } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport, WatchSink } from '#engine/client/transport'
import type { AttachedClient } from '#hosts/worker/attached-client'
import type { Derived } from '../sources/derive'
import { MutableSource } from '../sources/mutable-source'
import { isIntercepted, messageOf, retryAfterMs } from './retry-policy'

export type ConnectionHealth =
  | { readonly state: 'live' }
  | {
      /**
       * - `throttled`: the API server responds with 429. The page is still updated, but late.
       * - `lost`: `kubarium attach` can't reach the API server, or the API server fails.
       * - `intercepted`: something other than the API server responds, such as a sign-in proxy.
       * - `unauthorized`: the API server refuses the credentials, although they were renewed.
       * - `detached`: the page can't reach `kubarium attach`.
       * - `wrongToken`: `kubarium attach` was restarted, and has another link. This is final.
       */
      readonly state:
        | 'throttled'
        | 'lost'
        | 'intercepted'
        | 'unauthorized'
        | 'detached'
        | 'wrongToken'
      /** The cause, in the words of the API server or the operating system. May be empty. */
      readonly message: string
      /** When the trouble began, by the browser's clock, in milliseconds since 1970. */
      readonly sinceMs: number
    }

/** Whether requests reach the API server, so that the page's tables are current. */
export function isConnected({ state }: ConnectionHealth): boolean {
  return state === 'live' || state === 'throttled'
}

const PROBE_PERIOD_MS = 15_000
/** A probe has failed after this long without any message from the API server. */
const PROBE_TIMEOUT_MS = 10_000
const RETRY_FIRST_MS = 250
const RETRY_MAX_MS = 5000
/** After each 401, `kubarium attach` may run a credential plugin. */
const UNAUTHORIZED_RETRY_MAX_MS = 30_000
/** One reset of a reused TCP connection is no outage. */
const FAILED_PROBES_MIN = 2
/** The state `throttled` outlasts `Retry-After` by this much, so that it doesn't flicker. */
const THROTTLED_EXTRA_MS = 5000
/** The `date` header has whole seconds, so a smaller change of the offset is noise. */
const CLOCK_TOLERANCE_MS = 1500

const TIMED_OUT: ApiResponse = { status: 0, body: { message: "the API server doesn't respond" } }

const mayBeOutage = ({ status }: ApiResponse) => status === 0 || status === 401 || status >= 500

type Timer = ReturnType<typeof setTimeout> | undefined

export class ConnectionMonitor {
  readonly #client: AttachedClient
  readonly #health = new MutableSource<ConnectionHealth>({ state: 'live' })
  readonly #clockOffsetMs = new MutableSource(0)
  readonly #unsubscribe: () => void
  #failures = 0
  #lastMessageMs = 0
  /** Identifies the probe in flight. Undefined between probes. */
  #probe: object | undefined
  /** Starts the next probe, or times out the one in flight. */
  #probeTimer: Timer
  #throttledTimer: Timer
  #isClosed = false

  readonly health: Derived<ConnectionHealth> = this.#health
  /** The API server's time minus the browser's. 0 if they differ by about a second or less. */
  readonly clockOffsetMs: Derived<number> = this.#clockOffsetMs

  /** The client's transport, with every response observed. The page must use this one. */
  readonly transport: Transport = {
    send: async <T>(request: ApiRequest, signal?: AbortSignalLike) => {
      const response = await this.#client.transport.send<T>(request, signal)
      if (!signal?.aborted) this.#observe(request, response)
      return response
    },
    watch: <T>(request: ApiRequest, sink: WatchSink<T>) =>
      this.#client.transport.watch<T>(request, {
        ...sink,
        onEvent: (event) => {
          this.#lastMessageMs = Date.now()
          sink.onEvent(event)
        },
        onClose: (end) => {
          this.#observe(request, end)
          sink.onClose(end)
        },
      }),
    connect: (request, onFrame) => this.#client.transport.connect(request, onFrame),
  }

  constructor(client: AttachedClient) {
    this.#client = client
    this.#unsubscribe = client.subscribe(() => this.#handleSocketState())
    this.probe()
  }

  /**
   * Reads a Namespace now, unless a probe is in flight. That is a quorum read, so it fails when
   * etcd does. The API server's own 403 or 404 counts as success.
   */
  probe(): void {
    if (this.#probe || this.#isClosed || this.#client.state() !== 'open') return
    const probe = {}
    this.#probe = probe
    const startedMs = Date.now()
    const finish = (response: ApiResponse) => {
      if (this.#probe === probe) this.#finishProbe(response, startedMs)
    }
    this.#setProbeTimer(PROBE_TIMEOUT_MS, () => {
      // A response can be queued behind large lists.
      const isBusy = this.#lastMessageMs > startedMs && this.#failures === 0
      if (isBusy) this.#scheduleProbe(0)
      else finish(TIMED_OUT)
    })
    const path = resourcePath(NAMESPACES, { name: this.#client.attachment.defaultNamespace })
    void this.#client.transport.send({ method: 'GET', path }).then(finish)
  }

  close(): void {
    this.#isClosed = true
    this.#probe = undefined
    this.#unsubscribe()
    clearTimeout(this.#probeTimer)
    clearTimeout(this.#throttledTimer)
  }

  #finishProbe(response: ApiResponse, startedMs: number): void {
    const { status } = response
    if (!mayBeOutage(response)) {
      this.#failures = 0
      this.#scheduleProbe(Math.max(PROBE_PERIOD_MS, retryAfterMs(response)))
      this.#measureClock(response, startedMs)
      if (status === 429) this.#markThrottled(response)
      else if (!isConnected(this.#health.get())) this.#health.set({ state: 'live' })
      return
    }
    const longest = status === 401 ? UNAUTHORIZED_RETRY_MAX_MS : RETRY_MAX_MS
    this.#scheduleProbe(Math.min(longest, RETRY_FIRST_MS * 2 ** this.#failures))
    this.#failures += 1
    if (this.#failures < FAILED_PROBES_MIN) return
    const outage = isIntercepted(response) ? 'intercepted' : 'lost'
    this.#markDisconnected(status === 401 ? 'unauthorized' : outage, messageOf(response))
  }

  /** Forgets the probe in flight, and schedules the next one. */
  #scheduleProbe(delayMs: number): void {
    this.#probe = undefined
    this.#setProbeTimer(delayMs, () => this.probe())
  }

  #setProbeTimer(delayMs: number, action: () => void): void {
    clearTimeout(this.#probeTimer)
    this.#probeTimer = setTimeout(action, delayMs)
  }

  /** One failed request may be the fault of a kubelet or a webhook, so only a probe decides. */
  #observe({ method }: ApiRequest, response: ApiResponse): void {
    const { status } = response
    if (status !== 0) this.#lastMessageMs = Date.now()
    if (this.#isClosed || this.#failures > 0) return
    if (mayBeOutage(response)) this.probe()
    // An eviction that a PodDisruptionBudget refuses is a 429 too.
    else if (status === 429 && method === 'GET' && isConnected(this.#health.get())) {
      this.#markThrottled(response)
    }
  }

  #handleSocketState(): void {
    const state = this.#client.state()
    this.#probe = undefined
    clearTimeout(this.#probeTimer)
    if (state === 'open') this.probe()
    else this.#markDisconnected(state === 'wrongToken' ? state : 'detached', '')
  }

  #markDisconnected(state: Exclude<ConnectionHealth['state'], 'live'>, message: string): void {
    clearTimeout(this.#throttledTimer)
    const before = this.#health.get()
    const sinceMs = before.state === 'live' || isConnected(before) ? Date.now() : before.sinceMs
    this.#health.set({ state, message, sinceMs })
  }

  #markThrottled(response: ApiResponse): void {
    clearTimeout(this.#throttledTimer)
    this.#throttledTimer = setTimeout(
      () => this.#health.set({ state: 'live' }),
      retryAfterMs(response) + THROTTLED_EXTRA_MS,
    )
    if (this.#health.get().state === 'throttled') return
    this.#health.set({ state: 'throttled', message: messageOf(response), sinceMs: Date.now() })
  }

  /** The API server wrote its `date` between the request and the response, and rounded it down. */
  #measureClock({ headers }: ApiResponse, startedMs: number): void {
    const serverMs = Date.parse(headers?.date ?? '') + 500
    const halfTripMs = (Date.now() - startedMs) / 2
    const offsetMs = Math.round(serverMs - startedMs - halfTripMs)
    const change = Math.abs(offsetMs - this.#clockOffsetMs.get())
    if (change > CLOCK_TOLERANCE_MS + halfTripMs) this.#clockOffsetMs.set(offsetMs)
  }
}
