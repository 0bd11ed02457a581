import {
  type LabCommand,
  slowVisitSeconds,
  type TrafficResponse,
  trafficPerSecondDefault,
} from '../../lab/commands/commands'
import { recentSeconds, type TrafficSecond, type TrafficState } from '../../lab/state'
import { respondingPod } from '../../lab/traffic/hop-text'
import { parseUrl } from '../../node/network/url'
import type { MachineProcess, ProcessEnv, ProcessHandle } from '../../sim/process'
import type { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import { outsideIp, outsideKeyword } from '../addresses'
import { findMachineOff } from './any-worker'
import { type StreamPeriod, sendInterval } from './request-counts'
import { type SendOptions, senderMachine, sendTraffic, type TrafficDeps } from './traffic'
import { summarizeLatencies } from './traffic-latency'
import { type OutageLookups, TrafficSteps } from './traffic-steps'
import { VisitWindow } from './visit-window'

type StartCommand = Extract<LabCommand, { type: 'startTraffic' }>

const streamsMax = 10
/** How many seconds of per-second statistics each stream of test requests keeps. */
const secondsMax = 60
/** How many pods, or HTTP statuses, a stream counts responses for. */
const keysMax = 50
const bodyLengthMax = 1_000
/** It is also the time after which connecting fails, whatever a stream's timeout. */
const defaultTimeout: Micros = seconds(5)

/** A stream's visit or a browser's load that has ended, with a response for each of its URLs. */
export interface EndedVisit {
  /** Its position among the visits of all streams, in the order in which they began. */
  readonly number: number
  readonly startedAt: Micros
  readonly responses: readonly TrafficResponse[]
  /** The first response that failed. Undefined if all succeeded. */
  readonly failure: TrafficResponse | undefined
  /** True for a load of the user's browser. */
  readonly isLoad?: true
}

/** It must only read. */
export type VisitListener = (visit: EndedVisit) => void

/** Runs named streams of HTTP requests until they are stopped, and collects their statistics. */
export class TrafficGenerator {
  readonly #deps: TrafficDeps
  readonly #onVisit: VisitListener
  readonly #streams = new Map<string, ProcessHandle>()
  #list: readonly TrafficState[] = []
  /** The failed requests of the streams that have been stopped. */
  #earlierFailedCount = 0
  #visitCount = 0
  /** Undefined unless the user's browser is loading a page. */
  #load: Pick<EndedVisit, 'number' | 'startedAt'> | undefined

  constructor(deps: TrafficDeps, onVisit: VisitListener) {
    this.#deps = deps
    this.#onVisit = onVisit
  }

  /** When the oldest unfinished visit began. Infinite if there is none. */
  get oldestVisit(): Micros {
    const running = [...this.#streams.values()].filter(({ status }) => status === 'running')
    const starts = running.map(({ program }) => (program as RequestStream).oldestVisit)
    return Math.min(...starts, this.#load?.startedAt ?? Number.POSITIVE_INFINITY)
  }

  /** Numbers a load of the user's browser among the visits. It replaces an unfinished one. */
  beginLoad(): void {
    this.#load = { number: this.#load?.number ?? ++this.#visitCount, startedAt: this.#deps.sim.now }
  }

  /** Publishes the load as a visit. `result` is undefined if the load doesn't count. */
  endLoad(result: Pick<TrafficResponse, 'status' | 'hops'> | undefined): void {
    const [load, { sim, requests }] = [this.#load, this.#deps]
    this.#load = undefined
    if (!load || !result) return
    const response = { ...result, body: '', latencyMicros: sim.now - load.startedAt }
    // As in the browser's own count, an error page is a failure.
    const failure = succeeded(response) && response.status < 400 ? undefined : response
    // A load that fails on the user's computer has no leg.
    if (failure) requests.lastTroubleAt = sim.now
    this.#onVisit({ ...load, responses: [response], failure, isLoad: true })
  }

  /** Ends a load whose port-forward has ended. That is no visit to the app, but needs a new diagnosis. */
  endLostLoad(): void {
    this.#load = undefined
    this.#deps.requests.lastTroubleAt = this.#deps.sim.now
  }

  /**
   * Starts a named stream of HTTP test requests, or changes its rate, or replaces it. Returns an
   * error message on failure.
   */
  start(command: StartCommand): string | undefined {
    const { name = 'traffic', from, url, otherUrls = [] } = command
    const invalid = [url, ...otherUrls].find((one) => !parseUrl(one))
    if (invalid) return `"${invalid}" is no URL of a server, such as "http://web.default"`
    const machine = senderMachine(this.#deps.sim, from)
    if (typeof machine === 'string') return machine
    if (!machine.alive) return `${machine.id} has no power`
    if (!this.#streams.has(name) && this.#streams.size >= streamsMax) {
      return `${streamsMax} streams are there already: stop one first`
    }
    const running = this.#streams.get(name)
    if (running?.status === 'running' && (running.program as RequestStream).changeRate(command))
      return undefined
    this.stop(name)
    const process = `traffic/${name}`
    // The stream runs on the user's computer, so that it outlives a reboot of the sender.
    const handle = this.#deps.sim.machine(outsideIp)!.start(process, (env) => {
      // A diagnosis lists Services and pods, so a stream runs it only for the failure that it shows.
      const deps = { ...this.#deps, diagnose: (response: TrafficResponse) => response }
      return new RequestStream(
        env,
        { ...command, name },
        {
          send: (target, options) => sendTraffic(deps, from, target, options),
          numberVisit: () => ++this.#visitCount,
          onVisit: this.#onVisit,
          diagnose: this.#deps.diagnose,
          findBrokenLink: deps.findBrokenLink,
          findMachineOff: (target) => findMachineOff(deps.sim, target),
        },
      )
    })
    this.#streams.set(name, handle)
    return undefined
  }

  /** Stops the named stream, or all streams if `name` is undefined. */
  stop(name?: string): undefined {
    for (const [key, stream] of this.#streams) {
      if (name !== undefined && key !== name) continue
      const program = stream.program as RequestStream
      program.steps.linkCommand()
      program.endPeriod()
      this.#earlierFailedCount += program.state().failed
      stream.terminate()
      this.#streams.delete(key)
    }
    return undefined
  }

  /** The failed requests of all streams, including stopped ones. */
  get failedCount(): number {
    return this.states().reduce((sum, { failed }) => sum + failed, this.#earlierFailedCount)
  }

  /** The statistics of all streams. Returns the same array as long as nothing has changed. */
  states(): readonly TrafficState[] {
    const states = [...this.#streams.values()].map(({ program }) =>
      (program as RequestStream).state(),
    )
    const isSame =
      states.length === this.#list.length && states.every((state, i) => state === this.#list[i])
    if (!isSame) this.#list = states
    return this.#list
  }
}

interface SecondStats {
  readonly at: Micros
  answered: number
  failed: number
  latencyMicros: number
  /** The latencies of the requests that succeeded or timed out. */
  readonly latencies: Micros[]
  readonly pods: Map<string, number>
  readonly statuses: Map<string, number>
  /** The second as the lab state shows it. Undefined if a request has ended since. */
  summary?: TrafficSecond | undefined
}

function summarize(second: SecondStats): TrafficSecond {
  const { at, answered, failed, latencyMicros, latencies } = second
  second.summary ??= {
    at,
    answered,
    failed,
    latencyMicros: answered === 0 ? 0 : Math.round(latencyMicros / answered),
    p95Micros: summarizeLatencies(latencies)?.p95Micros,
  }
  return second.summary
}

function addResponses(counts: Map<string, number>, key: string, count: number): void {
  if (counts.has(key) || counts.size < keysMax) counts.set(key, (counts.get(key) ?? 0) + count)
}

interface StreamDeps extends OutageLookups {
  readonly onVisit: VisitListener
  numberVisit(): number
  send(url: string, options: SendOptions): Future<TrafficResponse> | string
}

const succeeded = ({ status }: TrafficResponse): boolean => status > 0 && status < 500

/** Sends requests at a fixed rate, without waiting for responses. */
class RequestStream implements MachineProcess {
  readonly steps: TrafficSteps
  readonly #env: ProcessEnv
  #settings: Pick<
    TrafficState,
    'name' | 'from' | 'url' | 'otherUrls' | 'perSecond' | 'timeoutSeconds'
  >
  readonly #timeout: Micros
  readonly #deps: StreamDeps
  readonly #seconds: SecondStats[] = []
  readonly #ended = new VisitWindow()
  readonly #pods = new Map<string, number>()
  readonly #statuses = new Map<string, number>()
  /** When each unfinished request began, by its number. */
  readonly #pending = new Map<number, Micros>()
  #lastSentAt: Micros = 0
  /** Undefined until the first request. */
  #period: StreamPeriod | undefined
  #worker: string | undefined
  #lastBody = ''
  #sent = 0
  #answered = 0
  #failed = 0
  #lastFailure: TrafficState['lastFailure']
  #state: TrafficState | undefined

  constructor(env: ProcessEnv, command: StartCommand, deps: StreamDeps) {
    const { name = '', from, url, otherUrls, perSecond = trafficPerSecondDefault } = command
    const { timeoutSeconds } = command
    const optional = {
      ...(otherUrls?.length && { otherUrls }),
      ...(timeoutSeconds && { timeoutSeconds }),
    }
    this.#env = env
    this.#settings = { name, from, url, ...optional, perSecond }
    this.#timeout = timeoutSeconds ? seconds(timeoutSeconds) : defaultTimeout
    this.#deps = deps
    this.steps = new TrafficSteps(env, deps)
  }

  start(): void {
    this.#next()
  }

  /** Applies a command that differs only in its rate. Returns false for any other command. */
  changeRate(command: StartCommand): boolean {
    const { from, url, otherUrls = [], perSecond = trafficPerSecondDefault } = command
    const old = this.#settings
    if (from !== old.from || url !== old.url || perSecond === old.perSecond) return false
    if (!jsonEqual(otherUrls, old.otherUrls ?? [])) return false
    if (command.timeoutSeconds && seconds(command.timeoutSeconds) !== this.#timeout) return false
    this.#settings = { ...old, perSecond }
    this.#state = undefined
    this.steps.linkCommand()
    return true
  }

  get oldestVisit(): Micros {
    return this.#pending.values().next().value ?? Number.POSITIVE_INFINITY
  }

  endPeriod(): void {
    if (this.#period) this.#period.until = this.#env.clock.monotonic()
  }

  #next(): void {
    const startedAt = this.#env.clock.monotonic()
    this.#sent++
    this.#lastSentAt = startedAt
    this.#state = undefined
    const { name, perSecond } = this.#settings
    if (this.#period?.perSecond !== perSecond) {
      this.endPeriod()
      this.#period = { name, perSecond, since: startedAt }
    }
    this.#send(startedAt, { timeout: this.#timeout, period: this.#period, turn: this.#sent })
    this.#env.clock.after(sendInterval(perSecond), () => this.#next(), 'traffic.next')
  }

  /** Requests all URLs at once. Counts the first of them that failed, or else the main one. */
  #send(startedAt: Micros, options: SendOptions): void {
    const urls = [this.#settings.url, ...(this.#settings.otherUrls ?? [])]
    const responses: TrafficResponse[] = []
    const number = this.#deps.numberVisit()
    this.#pending.set(number, startedAt)
    let pendingCount = urls.length
    for (const [index, url] of urls.entries()) {
      const receive = (response: TrafficResponse) => {
        responses[index] = response
        if (--pendingCount > 0) return
        this.#pending.delete(number)
        const failedIndex = responses.findIndex((one) => !succeeded(one))
        const counted = Math.max(0, failedIndex)
        this.#deps.onVisit({ number, startedAt, responses, failure: responses[failedIndex] })
        const result = responses[counted] as TrafficResponse
        // A visit takes as long as its slowest request.
        const { latencyMicros } = this.#settings.timeoutSeconds ? response : result
        this.#count(startedAt, urls[counted] as string, { ...result, latencyMicros })
      }
      const result = this.#deps.send(url, options)
      // A string means that the sender no longer exists, for example because its pod was replaced.
      if (typeof result === 'string') receive({ ...emptyResponse, error: result })
      else this.#env.whenDone(result, receive)
    }
  }

  #count(startedAt: Micros, url: string, response: TrafficResponse): void {
    const { status, latencyMicros } = response
    const pod = respondingPod(response)
    const isSuccess = succeeded(response)
    const hasTimedOut = latencyMicros >= Math.min(this.#timeout, defaultTimeout)
    // A long request counts for a later second, because its own may no longer be recent.
    const at = startedAt + Math.max(0, Math.min(latencyMicros, this.#timeout) - defaultTimeout)
    const second = this.#secondOf(at)
    this.steps.record(url, response, isSuccess)
    this.#ended.add({ endedAt: this.#env.clock.monotonic(), status, isSuccess })
    this.#state = undefined
    second.summary = undefined
    this.#lastBody = response.body
    if (this.#settings.from === outsideKeyword && !hasTimedOut) {
      this.#worker = response.hops?.find((hop) => hop.type === 'wire')?.to
    }
    addResponses(this.#statuses, String(status), 1)
    addResponses(second.statuses, String(status), 1)
    if (isSuccess || hasTimedOut) second.latencies.push(latencyMicros)
    if (isSuccess) {
      this.#answered++
      second.answered++
      second.latencyMicros += latencyMicros
      if (pod === undefined) return
      this.steps.linkPod(pod)
      addResponses(this.#pods, pod, 1)
      addResponses(second.pods, pod, 1)
      return
    }
    this.#failed++
    second.failed++
    // Later failures of the same second would nearly always have the same explanation.
    if (second.failed > 1 || at < (this.#lastFailure?.at ?? 0)) return
    this.#lastFailure = { at, response: this.#deps.diagnose(response, url) }
  }

  #secondOf(time: Micros): SecondStats {
    const at = Math.floor(time / seconds(1)) * seconds(1)
    const existing = this.#seconds.findLast((second) => second.at === at)
    if (existing) return existing
    const counts = { answered: 0, failed: 0, pods: new Map(), statuses: new Map() }
    const second = { at, ...counts, latencyMicros: 0, latencies: [] }
    this.#seconds.push(second)
    this.#seconds.sort((a, b) => a.at - b.at)
    if (this.#seconds.length > secondsMax) this.#seconds.shift()
    return second
  }

  #recent(): TrafficState['recent'] {
    const pods = new Map<string, number>()
    const statuses = new Map<string, number>()
    let [answered, failed] = [0, 0]
    const recent = this.#seconds.slice(-recentSeconds)
    for (const second of recent) {
      answered += second.answered
      failed += second.failed
      for (const [pod, count] of second.pods) addResponses(pods, pod, count)
      for (const [status, count] of second.statuses) addResponses(statuses, status, count)
    }
    const latency = summarizeLatencies(recent.flatMap(({ latencies }) => latencies))
    const counts = { pods: Object.fromEntries(pods), statuses: Object.fromEntries(statuses) }
    return { answered, failed, ...counts, latency }
  }

  state(): TrafficState {
    if (this.#state) return this.#state
    const slowUntil = this.#lastSentAt - seconds(slowVisitSeconds)
    const waiting = [...this.#pending.values()].filter((at) => at < slowUntil).length
    this.#state = {
      ...this.#settings,
      ...(waiting > 0 && this.#settings.timeoutSeconds && { waiting }),
      ...(this.#worker ? { worker: this.#worker } : {}),
      sent: this.#sent,
      answered: this.#answered,
      failed: this.#failed,
      pods: Object.fromEntries(this.#pods),
      statuses: Object.fromEntries(this.#statuses),
      lastBody: this.#lastBody.slice(0, bodyLengthMax),
      recent: this.#recent(),
      ended: this.#ended.counts(this.#lastSentAt),
      seconds: this.#seconds.map(summarize),
      ...(this.#lastFailure ? { lastFailure: this.#lastFailure } : {}),
    }
    return this.#state
  }
}

const emptyResponse: TrafficResponse = { status: 0, body: '', latencyMicros: 0 }
