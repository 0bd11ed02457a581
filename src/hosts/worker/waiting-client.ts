import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport } from '#engine/client/transport'
import type { LabCommand } from '#engine/lab/commands/commands'
import { type CallKind, type LabChannel, labMethods } from '#engine/lab/lab'
import { inspectionKey, type Moment } from '#engine/lab/runs/moment'
import type { LabState } from '#engine/lab/state'
import { jsonEqual } from '#engine/std/json-equal'
import type { EngineClient } from './client'
import { delayTransport, watchAfter } from './delayed-transport'
import type { Downloader } from './download/downloader'
import { forwardCalls, invoke, type LabCall } from './lab-calls'
import type { OnFailure } from './link'

/** How long a moment is shown before a read starts its engine, so that quick steps start none. */
const DWELL_MS = 1000

const ignoreClose = () => {}

/**
 * Responds from a recorded moment until an engine has reached it. Any call that the recording can't
 * serve starts that engine, and waits for it.
 */
export class WaitingClient implements EngineClient {
  readonly moment: Moment
  readonly transport: Transport = this.#createTransport()
  readonly lab: LabChannel = this.#createLab()
  /**
   * Resolves when the engine has reached the moment, and has received the inputs that waited. Rejects
   * if it fails or is closed first.
   */
  readonly whenLive: Promise<EngineClient>
  /** Called whenever a client changes the cluster or runs its clock. */
  onInput: (() => void) | undefined
  /** Called for each input that has to wait for the engine, with its effect if that was recorded. */
  onWait: ((effect: LabState | undefined) => void) | undefined
  readonly #listeners = new Set<(state: LabState) => void>()
  /** The state after the first input. Undefined unless the moment has that input's effect. */
  #effect: LabState | undefined
  readonly #startEngine: () => EngineClient
  readonly #openedMs = performance.now()
  readonly #whenStarted: Promise<EngineClient>
  readonly #whenReached: Promise<EngineClient>
  #onStarted!: (engine: EngineClient) => void
  #onClosed!: (error: Error) => void
  #engine: EngineClient | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  #isLive = false
  #hasInput = false
  #isClosed = false

  /** `startEngine` returns an engine that will be ready at `moment`, with the same clock speed. */
  constructor(moment: Moment, startEngine: () => EngineClient) {
    this.moment = moment
    this.#startEngine = startEngine
    this.#whenStarted = new Promise((resolve, reject) => {
      this.#onStarted = resolve
      this.#onClosed = reject
    })
    this.#whenReached = this.#whenStarted.then(async (engine) => {
      await engine.lab.whenReady()
      return engine
    })
    this.whenLive = this.#whenReached.then(async (engine) => {
      // This call follows the inputs, so the page's lists, renders and downloads can't delay them.
      if (this.#hasInput) await this.#forward({ method: 'whenReady', args: [] })
      this.#isLive = true
      return engine
    })
    // Each waiting call receives the error, and there may be none.
    this.whenLive.catch(ignoreClose)
    if (!this.#isAtMoment) this.#start()
  }

  get isLive(): boolean {
    return this.#isLive
  }

  /** Whether the cluster stays as it was recorded: its clock is paused, and it has had no input. */
  get #isAtMoment(): boolean {
    return this.moment.state.speed === 0 && !this.#hasInput
  }

  /** Starts the engine, once the user has stayed at this moment for a while. */
  prepare(): void {
    this.#timer ??= setTimeout(() => this.#start(), this.#openedMs + DWELL_MS - performance.now())
  }

  onFailure(listener: OnFailure): void {
    this.#whenStarted.then((engine) => engine.onFailure(listener), ignoreClose)
  }

  serveDownloads(downloader: Downloader): void {
    this.#whenStarted.then((engine) => engine.serveDownloads?.(downloader), ignoreClose)
  }

  close(): void {
    this.#isClosed = true
    this.#engine?.close()
    this.#onClosed(new Error('the cluster was closed'))
  }

  #createTransport(): Transport {
    const delayed = delayTransport((kind) =>
      this.#engineFor(kind).then(({ transport }) => transport),
    )
    return {
      ...delayed,
      send: async <T>(request: ApiRequest, signal?: AbortSignalLike) => {
        const recorded =
          request.method === 'GET' && !this.#isLive && this.moment.responses[request.path]
        return recorded ? (recorded as ApiResponse<T>) : delayed.send<T>(request, signal)
      },
    }
  }

  #createLab(): LabChannel {
    // Subscribers have the engine's state before a caller has its result.
    const delayed = forwardCalls((call) => this.#forward(call).finally(() => this.whenLive))
    const subscribe = (open: (lab: LabChannel) => () => void, ready = this.whenLive) =>
      watchAfter(ready, ({ lab }) => ({ close: open(lab) })).close
    return {
      ...delayed,
      state: async () => (this.#isAtMoment ? this.moment.state : delayed.state()),
      moment: async (time) =>
        this.#isAtMoment && time === undefined ? this.moment : delayed.moment(time),
      inspect: async (request) => {
        const { inspections } = this.moment
        const key = inspectionKey(request)
        return !this.#isLive && key in inspections ? inspections[key] : delayed.inspect(request)
      },
      command: async (commands) => {
        if (!this.#isLive && !this.#hasInput) this.#findEffect(commands)
        const isPause = commands.every((command) => command.type === 'speed' && command.speed === 0)
        if (!isPause || !this.#isAtMoment) return delayed.command(commands)
        return commands.map(() => ({ ok: true, time: this.moment.past.time }))
      },
      restoreReport: async () => undefined,
      cancel: () => {
        if (this.#isLive) delayed.cancel()
      },
      observe: (what) => {
        if (what.pods) this.prepare()
        delayed.observe(what)
      },
      subscribe: (listener) => {
        if (!this.#isLive) listener(this.#effect ?? this.moment.state)
        this.#listeners.add(listener)
        const unsubscribe = subscribe((lab) => lab.subscribe(listener))
        return () => {
          this.#listeners.delete(listener)
          unsubscribe()
        }
      },
      subscribeCaptions: (listener) => {
        if (!this.#isLive) listener(this.moment.captions)
        return subscribe((lab) => lab.subscribeCaptions(listener))
      },
      subscribeMessages: (listener) =>
        subscribe((lab) => lab.subscribeMessages(listener), this.#whenReached),
    }
  }

  #findEffect(commands: readonly LabCommand[]): void {
    const { state, effects } = this.moment
    const recorded = effects?.find(({ command }) => jsonEqual([command], commands))
    this.#effect = recorded && { ...state, ...recorded.state }
  }

  /** Both `then`s match those of a request, so the engine receives calls and requests in order. */
  #forward(call: LabCall): Promise<unknown> {
    // Auto must be on before an input that has waited, or it wouldn't pace that input's effects.
    const isAutoSetting = call.method === 'pace' && call.args[0].type === 'configure'
    return (isAutoSetting ? this.#whenStarted : this.#engineFor(labMethods[call.method]))
      .then(({ lab }) => lab)
      .then((lab) => invoke(lab, call))
  }

  /** An input starts the engine at once, a read after a while, and a setting doesn't start it. */
  #engineFor(kind: CallKind): Promise<EngineClient> {
    if (kind === 'read') this.prepare()
    if (kind === 'input' && !this.#isClosed) {
      const effect = this.#hasInput ? undefined : this.#effect
      this.#hasInput = true
      if (effect) for (const listener of this.#listeners) listener(effect)
      if (!this.#isLive) this.onWait?.(effect)
      this.#start()
      this.onInput?.()
    }
    return this.#whenReached
  }

  #start(): void {
    if (this.#engine || this.#isClosed) return
    this.#engine = this.#startEngine()
    this.#onStarted(this.#engine)
  }
}
