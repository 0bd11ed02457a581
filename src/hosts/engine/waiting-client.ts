import type { LabChannel } from '../../lab/lab'
import { inspectionKey, type Moment } from '../../lab/moment'
import type { EngineClient, StartEngine } from './client'
import { failureResponse, type OnFailure } from './link'
import { connectAfter, watchAfter } from './startup-queue'

/** How long a moment is shown before a read starts its engine, so that quick steps start none. */
const DWELL_MS = 1000

/**
 * An engine that is paused at a recorded moment, and responds from the recording. Any other request
 * starts a real engine, and waits until that has replayed the run up to the moment.
 */
export class WaitingClient implements EngineClient {
  /** Called whenever a client changes the cluster or runs its clock. */
  onInput: (() => void) | undefined
  /** Called if the first input has to wait for the replay. */
  onWait: ((replay: Promise<unknown>) => void) | undefined
  readonly #moment: Moment
  readonly #startEngine: StartEngine
  readonly #openedMs = performance.now()
  readonly #failureListeners = new Set<OnFailure>()
  #resolve!: (engine: EngineClient) => void
  #reject!: (error: Error) => void
  /** Rejects if this engine closes first. */
  readonly #caughtUp = new Promise<EngineClient>((resolve, reject) => {
    this.#resolve = resolve
    this.#reject = reject
  })
  /** Resolves once the real engine has caught up, and never if this one closes first. */
  readonly #whenLive = new Promise<EngineClient>((resolve) =>
    this.#caughtUp.then(resolve, () => {}),
  )
  #started: EngineClient | undefined
  #live: EngineClient | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  #hasInput = false
  #isClosed = false

  constructor(moment: Moment, startEngine: StartEngine) {
    this.#moment = moment
    this.#startEngine = startEngine
  }

  get isLive(): boolean {
    return this.#live !== undefined
  }

  /** Starts the real engine, once the user has stayed at this moment for a while. */
  prepare(): void {
    this.#timer ??= setTimeout(() => this.#start(), this.#openedMs + DWELL_MS - performance.now())
  }

  /** Opens a watch once the real engine has caught up. */
  watchWhenLive(open: () => { close(): void }): { close(): void } {
    return watchAfter(this.#whenLive, open)
  }

  readonly transport: EngineClient['transport'] = {
    send: async (request, signal) => {
      const isRead = request.method === 'GET'
      const recorded = isRead && !this.#live && this.#moment.responses.get(request.path)
      if (recorded) return recorded as never
      return (isRead ? this.#forRead() : this.#forInput()).then(
        ({ transport }) => transport.send(request, signal),
        (error: Error) => failureResponse(error.message) as never,
      )
    },
    watch: (request, sink) => {
      this.prepare()
      return this.watchWhenLive(() => this.#live!.transport.watch(request, sink))
    },
    connect: (request, onFrame) => {
      this.#forInput().catch((error: Error) =>
        onFrame({ type: 'done', response: failureResponse(error.message) }),
      )
      return connectAfter(this.#whenLive, () => this.#live!.transport.connect(request, onFrame))
    },
  }

  readonly lab: LabChannel = {
    state: async () => (this.#hasInput ? (await this.#caughtUp).lab.state() : this.#moment.state),
    moment: async (time) =>
      this.#hasInput || time !== undefined
        ? (await this.#forRead()).lab.moment(time)
        : this.#moment,
    inspect: async (request) => {
      const { inspections } = this.#moment
      const key = inspectionKey(request)
      if (!this.#live && inspections.has(key)) return inspections.get(key)
      return (await this.#forRead()).lab.inspect(request)
    },
    command: async (commands) => {
      const isPause = commands.every((command) => command.type === 'speed' && command.speed === 0)
      if (this.#hasInput || !isPause) return (await this.#forInput()).lab.command(commands)
      return commands.map(() => ({ ok: true, time: this.#moment.past.time }))
    },
    nextRow: async (request) => (await this.#forInput()).lab.nextRow(request),
    replayAttempt: async (attempt) => (await this.#forInput()).lab.replayAttempt(attempt),
    run: async (from) => (await this.#forRead()).lab.run(from),
    objects: async (kinds) => (await this.#forRead()).lab.objects(kinds),
    trace: async (from, limit) => (await this.#forRead()).lab.trace(from, limit),
    story: async (request) => (await this.#forRead()).lab.story(request),
    storySteps: async (request) => (await this.#forRead()).lab.storySteps(request),
    stepDetails: async (id) => (await this.#forRead()).lab.stepDetails(id),
    recordedTimes: async () => (await this.#forRead()).lab.recordedTimes(),
    restoreReport: async () => undefined,
    cancel: () => this.#live?.lab.cancel(),
    record: (plan) => void this.#whenLive.then(({ lab }) => lab.record(plan)),
    observe: (what) => {
      if (what.pods) this.prepare()
      void this.#whenLive.then(({ lab }) => lab.observe(what))
    },
    subscribe: (listener) => {
      if (!this.#live) listener(this.#moment.state)
      return this.#subscribe((lab) => lab.subscribe(listener))
    },
    subscribeCaptions: (listener) => {
      if (!this.#live) listener(this.#moment.captions)
      return this.#subscribe((lab) => lab.subscribeCaptions(listener))
    },
    subscribeMessages: (listener) => this.#subscribe((lab) => lab.subscribeMessages(listener)),
  }

  onFailure(listener: OnFailure): void {
    this.#failureListeners.add(listener)
  }

  serveDownloads: EngineClient['serveDownloads'] = (downloader) =>
    void this.#whenLive.then((engine) => engine.serveDownloads?.(downloader))

  close(): void {
    this.#isClosed = true
    this.#started?.close()
    this.#reject(new Error('the cluster was closed'))
  }

  #subscribe(subscribe: (lab: LabChannel) => () => void): () => void {
    return this.watchWhenLive(() => ({ close: subscribe(this.#live!.lab) })).close
  }

  #forRead(): Promise<EngineClient> {
    this.prepare()
    return this.#caughtUp
  }

  #forInput(): Promise<EngineClient> {
    if (this.#isClosed) return this.#caughtUp
    if (!this.#live && !this.#hasInput) this.onWait?.(this.#caughtUp)
    this.#hasInput = true
    this.#start()
    this.onInput?.()
    return this.#caughtUp
  }

  #start(): void {
    if (this.#started || this.#isClosed) return
    const { spec, past } = this.#moment
    const engine = this.#startEngine(spec, { past, speed: 0 })
    this.#started = engine
    engine.onFailure((message, run) => {
      for (const listener of this.#failureListeners) listener(message, run)
    })
    // Commands wait for the end of the replay.
    engine.lab.command([]).then(() => {
      this.#live = engine
      this.#resolve(engine)
    }, this.#reject)
  }
}
