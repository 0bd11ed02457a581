import type { LabCommand, TrafficResponse } from '../lab/commands'
import { answeringPod } from '../lab/hop-text'
import type { TrafficSecond, TrafficState } from '../lab/state'
import { parseUrl } from '../node/network/url'
import type { Process, ProcessEnv, ProcessHandle } from '../sim/process'
import type { Future } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { hostOf, sendTraffic, type TrafficPlace } from './traffic'

type StartCommand = Extract<LabCommand, { type: 'startTraffic' }>

const streamsMax = 10
const perSecondDefault = 10
/** The number of seconds for which a stream keeps per-second statistics. */
const secondsMax = 60
const podsMax = 50
const patience: Micros = seconds(5)

/** Runs named streams of HTTP requests until they are stopped, and collects their statistics. */
export class Traffic {
  readonly #place: TrafficPlace
  readonly #streams = new Map<string, ProcessHandle>()
  #list: readonly TrafficState[] = []

  constructor(place: TrafficPlace) {
    this.#place = place
  }

  /**
   * Starts a stream, replacing any stream with the same name. Returns an error message on failure.
   */
  start(command: StartCommand): string | undefined {
    const { name = 'traffic', from, url } = command
    if (!parseUrl(url)) return `"${url}" is no URL of a server, such as "http://web.default"`
    const machine = hostOf(this.#place.sim, from)
    if (typeof machine === 'string') return machine
    if (!machine.alive) return `${machine.id} has no power`
    if (!this.#streams.has(name) && this.#streams.size >= streamsMax) {
      return `${streamsMax} streams are there already: stop one first`
    }
    this.stop(name)
    const process = `traffic/${name}`
    const handle = machine.start(process, (env) => {
      const send = () => sendTraffic(this.#place, from, url, patience)
      return new RequestStream(env, { ...command, name }, send)
    })
    this.#streams.set(name, handle)
    return undefined
  }

  /** Stops the named stream, or all streams if `name` is undefined. */
  stop(name?: string): undefined {
    for (const [key, stream] of this.#streams) {
      if (name !== undefined && key !== name) continue
      stream.terminate()
      this.#streams.delete(key)
    }
    return undefined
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

interface Second {
  readonly at: Micros
  answered: number
  failed: number
  latencyMicros: number
}

/** Sends requests at a fixed rate, without waiting for responses. */
class RequestStream implements Process {
  readonly #env: ProcessEnv
  readonly #wanted: Required<Omit<StartCommand, 'type'>>
  readonly #send: () => Future<TrafficResponse> | string
  readonly #seconds: Second[] = []
  readonly #pods = new Map<string, number>()
  #sent = 0
  #answered = 0
  #failed = 0
  #lastFailure: TrafficState['lastFailure']
  #state: TrafficState | undefined

  constructor(
    env: ProcessEnv,
    { name = '', from, url, perSecond = perSecondDefault }: StartCommand,
    send: () => Future<TrafficResponse> | string,
  ) {
    this.#env = env
    this.#wanted = { name, from, url, perSecond }
    this.#send = send
  }

  start(): void {
    this.#next()
  }

  #next(): void {
    const began = this.#env.clock.monotonic()
    this.#sent++
    const answer = this.#send()
    // The sender no longer exists, for example because its pod was replaced. Count the request as
    // failed.
    if (typeof answer === 'string') this.#count(began, { ...nothing, error: answer })
    else this.#env.whenDone(answer, (response) => this.#count(began, response))
    const pause = Math.round(seconds(1) / this.#wanted.perSecond)
    this.#env.clock.after(pause, () => this.#next(), 'traffic.next')
  }

  #count(began: Micros, response: TrafficResponse): void {
    const { status, latencyMicros } = response
    const pod = answeringPod(response)
    const isAnswered = status > 0 && status < 500
    const second = this.#secondOf(began)
    this.#state = undefined
    if (isAnswered) {
      this.#answered++
      second.answered++
      second.latencyMicros += latencyMicros
      if (pod !== undefined && (this.#pods.has(pod) || this.#pods.size < podsMax)) {
        this.#pods.set(pod, (this.#pods.get(pod) ?? 0) + 1)
      }
      return
    }
    this.#failed++
    second.failed++
    this.#lastFailure = { at: began, response }
  }

  #secondOf(time: Micros): Second {
    const at = Math.floor(time / seconds(1)) * seconds(1)
    const known = this.#seconds.findLast((second) => second.at === at)
    if (known) return known
    const second = { at, answered: 0, failed: 0, latencyMicros: 0 }
    this.#seconds.push(second)
    this.#seconds.sort((a, b) => a.at - b.at)
    if (this.#seconds.length > secondsMax) this.#seconds.shift()
    return second
  }

  state(): TrafficState {
    this.#state ??= {
      ...this.#wanted,
      sent: this.#sent,
      answered: this.#answered,
      failed: this.#failed,
      pods: Object.fromEntries(this.#pods),
      seconds: this.#seconds.map(
        ({ at, answered, failed, latencyMicros }): TrafficSecond => ({
          at,
          answered,
          failed,
          latencyMicros: answered === 0 ? 0 : Math.round(latencyMicros / answered),
        }),
      ),
      ...(this.#lastFailure ? { lastFailure: this.#lastFailure } : {}),
    }
    return this.#state
  }
}

const nothing: TrafficResponse = { status: 0, body: '', latencyMicros: 0 }
