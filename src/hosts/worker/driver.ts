import { Cluster } from '#engine/cluster/cluster'
import type { Extras } from '#engine/cluster/extras'
import { ApiProbe } from '#engine/cluster/observe/api-probe'
import type { Auto, AutoSources } from '#engine/explain/auto/auto'
import type { Stories } from '#engine/explain/stories/stories'
import type { AutoRequest } from '#engine/lab/explanations/auto'
import type { UntimedInput } from '#engine/lab/runs/run'
import type { LabState } from '#engine/lab/state'
import type { LazyModule } from '#engine/sim/lazy-module'
import type { Micros } from '#engine/sim/time'
import { assert } from '#engine/std/assert'
import { AutoPacer } from './auto-pacer'
import { CaptionFeed } from './caption-feed'
import { Connections } from './connections'
import { DiagnosisFeed } from './diagnosis-feed'
import { DownloadRunner } from './download/download-runner'
import type { EngineOptions } from './engine-options'
import { Journal } from './journal'
import { createTaskLoop } from './macrotasks'
import { MessageFeed } from './message-feed'
import type { ClockGoal, PacedSimulation, Speed } from './pacer'
import { Rest } from './rest'
import { type Activity, publicActivity, StateFeed } from './state-feed'
import { stoppedResponse } from './stopped-response'
import {
  bootPublishIntervalMs,
  messageSpeedMax,
  publishIntervalMs,
  typingWindowMs,
} from './timeouts'

/**
 * Runs a cluster on the host's event loop, in short slices. Inputs and reads reach the cluster between
 * two slices, and an exception from the cluster stops the driver for good.
 */
export class Driver {
  readonly cluster: Cluster
  readonly apiProbe: ApiProbe
  readonly journal: Journal
  readonly connections: Connections
  readonly states = new StateFeed((mayLag) => this.state(mayLag))
  readonly downloads: DownloadRunner
  readonly messages = new MessageFeed()
  readonly captions = new CaptionFeed(() => this.#extras?.createNarration(this.cluster))
  /** For each API request without a response yet, the callback that fails it if the driver stops. */
  readonly pendingRequests = new Set<() => void>()
  /** Runs the simulation while moments or a learner's waits are recorded. Undefined at other times. */
  recorder: (Pick<PacedSimulation, 'runUntil'> & { flush(): void }) | undefined
  readonly #options: EngineOptions
  readonly #clock: AutoPacer
  readonly #diagnoses = new DiagnosisFeed(() => this.cluster.recentDiagnosis)
  readonly #rest = new Rest()
  readonly #taskLoop = createTaskLoop(() => this.#runSlice())
  /** The inputs that wait for a lazy module, in the order of their arrival. */
  readonly #heldInputs: (() => void)[] = []
  #timer: ReturnType<typeof setTimeout> | undefined
  #isSliceScheduled = false
  #isStopped = false
  #activity: Activity = 'booting'
  #lastTerminalInputMs = Number.NEGATIVE_INFINITY
  /**
   * The lazily loaded part of the engine: container programs, add-ons and shells. Undefined until
   * `loadExtras` has finished.
   */
  #extras: Extras | undefined
  #isLoadingExtras = false
  #stories: Stories | undefined

  /** `onTerminalInput` is called with the id of a connection that has just received input. */
  constructor(options: EngineOptions, onTerminalInput: (connection: number) => void) {
    const { spec, catchesProgramErrors } = options
    this.#options = options
    this.cluster = new Cluster(spec, () => this.extras, { catchesProgramErrors })
    this.apiProbe = new ApiProbe(this.cluster)
    this.downloads = new DownloadRunner(this.cluster, (command) =>
      this.admit(() => this.enter({ command }, () => this.cluster.perform(command))),
    )
    const { sim } = this.cluster
    sim.modules.onMissing = (module, done) =>
      module.import().then(
        () => {
          this.read(done)
          this.#releaseHeldInputs()
        },
        (error) => this.#failToLoad(error),
      )
    this.#clock = new AutoPacer(
      {
        get now() {
          return sim.now
        },
        get nextEventTime() {
          return sim.nextEventTime
        },
        get isWaiting() {
          return sim.modules.isWaiting
        },
        runUntil: (time, eventsMax) => (this.recorder ?? sim).runUntil(time, eventsMax),
      },
      () => performance.now(),
      () => this.downloads.isBusy,
    )
    this.connections = new Connections(
      this.cluster,
      (input, action) => this.enter(input, action),
      (id) => {
        this.#lastTerminalInputMs = performance.now()
        onTerminalInput(id)
      },
    )
    this.journal = new Journal(this.cluster, this.connections)
  }

  get isStopped(): boolean {
    return this.#isStopped
  }

  get extras(): Extras {
    assert(this.#extras, 'the extras were used before they were loaded')
    return this.#extras
  }

  /** Answers the questions of Explain. Undefined until `loadExtras` has finished. */
  get stories(): Stories | undefined {
    this.#stories ??= this.#extras?.createStories(this.cluster)
    return this.#stories
  }

  get speed(): Speed {
    return this.#clock.speed
  }

  /** Changes the speed without recording it in the journal. `recordSpeed` does both. */
  set speed(speed: Speed) {
    this.#clock.speed = speed
    this.updateTap()
  }

  set activity(activity: Activity) {
    this.#activity = activity
    this.#startAuto()
    this.updateTap()
  }

  recordSpeed(speed: Speed): void {
    if (speed !== 0) this.connections.hangUpDetached()
    this.speed = speed
    this.journal.record({ command: { type: 'speed', speed } })
  }

  state(mayLag = false): LabState {
    // The pacer has no speed during the boot, but the clock isn't paused: it will run afterwards.
    const { speed } = this.#activity === 'booting' ? this.#options : this.#clock
    const physical = this.cluster.physicalState()
    const { auto, pacer } = this.#clock
    const { bottlenecks } = this.captions
    const isDiagnosed =
      this.captions.isWritten && this.#activity !== 'booting' && this.#activity !== 'replaying'
    auto?.setTimers(physical)
    const isRunning = speed !== 0 || this.#activity !== 'steady'
    const diagnosis = isDiagnosed && this.#diagnoses.read(mayLag && isRunning)
    const podFacts = isDiagnosed && this.extras.podFacts(this.cluster)
    const { latest } = this.cluster.sim.causes.actions
    return {
      ...physical,
      ...(latest && { latestAction: latest.id }),
      ...(diagnosis && { diagnosis, report: this.cluster.results.report(diagnosis) }),
      ...(podFacts && { podFacts }),
      ...(bottlenecks && { bottlenecks }),
      ...(auto && { auto: auto.state }),
      api: this.#activity === 'replaying' ? undefined : this.apiProbe.health,
      speed,
      ...(pacer.reachedSpeed && { reachedSpeed: pacer.reachedSpeed }),
      activity: publicActivity(this.#activity, speed),
    }
  }

  pace(request: AutoRequest): void {
    this.#clock.request(request)
    this.#startAuto()
    this.wake()
  }

  /** Auto starts before the first input after a boot or a replay, because it must read that input. */
  #startAuto(): void {
    const canStart = this.#activity !== 'booting' && this.#activity !== 'replaying'
    if (canStart && this.#clock.isAwaited && this.#extras) {
      this.#clock.start(this.createAuto(() => this.#diagnoses.read(true)))
    }
  }

  createAuto(diagnose: AutoSources['diagnose']): Auto {
    const commandCount = () => this.journal.runningCommands().length
    return this.extras.createAuto(this.cluster, { diagnose, commandCount })
  }

  /** Publishes the state and the captions without waiting for their interval. */
  publishNow(): void {
    this.states.publish({ force: true })
    this.guard(() => this.captions.publish(this.cluster.sim.now, 0))
  }

  /** Records network messages only if the user wants them and the run is slow enough to follow them. */
  updateTap(): void {
    const { speed } = this.#clock
    const isWatchable = this.#activity === 'steady' || this.#activity === 'stepping'
    const isSlow = speed !== 'max' && speed <= messageSpeedMax
    this.cluster.tap.open = isWatchable && isSlow && this.cluster.observation.messages === true
  }

  /**
   * Loads the lazily loaded part of the engine. Virtual time stands still meanwhile, so the
   * download can't affect a run.
   */
  async loadExtras(): Promise<void> {
    if (this.#extras || this.#isStopped) return
    this.#isLoadingExtras = true
    try {
      this.#extras = (await this.#importExtras()).extras
      // `lab result` must print the same in every replay, whether or not a page shows the run.
      void this.cluster.results
      this.captions.startIfObserved()
    } catch (error) {
      this.#failToLoad(error)
    }
    this.#isLoadingExtras = false
  }

  /** Downloads the extras during the boot, for a lesson's `Start`. `loadExtras` reports a failure. */
  prefetchExtras(): void {
    this.#importExtras().catch(() => {})
  }

  /** Imports modules that an input or a read is about to use. A failure stops the driver. */
  async load(...modules: readonly LazyModule<unknown>[]): Promise<void> {
    const imports = modules.filter(({ exports }) => !exports).map((module) => module.import())
    await Promise.all(imports).catch((error) => this.#failToLoad(error))
  }

  #failToLoad(error: unknown): void {
    if (!this.#isStopped) this.fail(`a part of the engine could not be loaded: ${error}`)
  }

  #importExtras(): Promise<{ readonly extras: Extras }> {
    return this.#options.loadExtras?.() ?? import('#engine/cluster/extras')
  }

  /**
   * Runs the clock as fast as possible for `duration`, or until a condition holds. Resolves to false if
   * the condition never held, or if the run was abandoned.
   */
  runFor(duration: Micros, until?: Pick<ClockGoal, 'reached' | 'every'>): Promise<boolean> {
    if (this.#isStopped) return Promise.resolve(false)
    return new Promise((done) => {
      this.#clock.pacer.runTo({ deadline: this.cluster.sim.now + duration, ...until, done })
      this.wake()
    })
  }

  /** Ends the current `runFor` early, as if its condition had never held. */
  abandon(): void {
    this.#clock.pacer.abandon()
    this.wake()
  }

  /**
   * Calls `submit`, which enters one input, once no lazy module is being imported. Each input takes a
   * microsecond, so enough of them would otherwise move the clock during a download (K30).
   */
  admit(submit: () => void): void {
    const isHeld = this.cluster.sim.modules.isWaiting || this.#heldInputs.length > 0
    if (isHeld && !this.#isStopped) this.#heldInputs.push(submit)
    else submit()
  }

  #releaseHeldInputs(): void {
    const { modules } = this.cluster.sim
    while (this.#heldInputs.length > 0 && (this.#isStopped || !modules.isWaiting)) {
      this.#heldInputs.shift()?.()
    }
  }

  /**
   * Records an input in the journal, then runs `action` in the simulation and returns its result.
   * Recording comes first, so that a crash can be replayed. Undefined if the driver has stopped.
   */
  enter<T>(input: UntimedInput, action: () => T): T | undefined {
    let result: T | undefined
    this.guard(() => {
      this.#clock.pacer.isResting = false
      this.recorder?.flush()
      this.journal.record(input)
      this.cluster.sim.injectInput('command' in input ? 'lab.command' : 'client.request', () => {
        result = action()
      })
    })
    this.wake()
    return result
  }

  /** Performs a read-only action in the read-only loop, outside the run. Undefined if the driver has stopped. */
  read<T>(action: () => T): T | undefined {
    let result: T | undefined
    this.guard(() =>
      this.cluster.sim.runReadOnly(() => {
        result = action()
      }),
    )
    this.wake()
    return result
  }

  /**
   * Runs `action`, which calls into the simulation. An exception stops the driver and is reported
   * as a failure. Returns false if the driver has stopped.
   */
  guard(action: () => void): boolean {
    if (this.#isStopped) return false
    try {
      action()
      return true
    } catch (error) {
      this.fail(error instanceof Error ? error.message : String(error))
      return false
    }
  }

  fail(message: string): void {
    this.stop()
    this.#options.onFailure(message)
  }

  /** Stops the simulation permanently, and fails all pending requests and open connections. */
  stop(): void {
    this.#isStopped = true
    clearTimeout(this.#timer)
    this.#taskLoop.close()
    this.#clock.pacer.abandon()
    this.downloads.use(undefined)
    for (const failRequest of this.pendingRequests) failRequest()
    this.pendingRequests.clear()
    this.connections.end(stoppedResponse)
    this.#releaseHeldInputs()
  }

  /**
   * Schedules the simulation's next time slice immediately, instead of when the next event is due.
   */
  wake(): void {
    clearTimeout(this.#timer)
    if (this.#isSliceScheduled || this.#isStopped) return
    this.#isSliceScheduled = true
    this.#taskLoop.next()
  }

  /** Lets the pacer rest with the cluster. Returns whether this slice needs no update of the state. */
  #updateRest(): boolean {
    const { now, causes } = this.cluster.sim
    const isRealTime = this.#activity === 'steady' && this.#clock.pacer.speed === 1
    const skips = this.#rest.skipsUpdate(now, causes.lastId + this.journal.inputs.length)
    this.#clock.pacer.isResting = isRealTime && this.#rest.isResting
    return isRealTime && skips
  }

  #runSlice(): void {
    this.#isSliceScheduled = false
    if (this.#isLoadingExtras) return
    clearTimeout(this.#timer)
    const isUserWaiting =
      this.pendingRequests.size > 0 ||
      performance.now() - this.#lastTerminalInputMs < typingWindowMs
    let waitMs = 0
    const [steps, auto] = [this.cluster.stepStatuses, this.#clock.auto?.state]
    if (!this.guard(() => (waitMs = this.#clock.slice(isUserWaiting)))) return
    this.downloads.sync()
    this.messages.publish(this.cluster.tap.take())
    const isStarting = this.#activity === 'booting' || this.#activity === 'replaying'
    const intervalMs = isStarting ? bootPublishIntervalMs : publishIntervalMs
    // The clock may pause after this slice, so an auto-pause or a step's status can't wait for the interval.
    const hasNews = steps !== this.cluster.stepStatuses || auto !== this.#clock.auto?.state
    const force = hasNews && this.#activity !== 'replaying'
    if (!this.#updateRest() || force) this.states.publish({ intervalMs, force })
    if (this.#activity !== 'replaying') {
      // Before a sleep there may be no further slice, so the captions can't wait for the interval.
      this.guard(() => this.captions.publish(this.cluster.sim.now, waitMs === 0 ? intervalMs : 0))
    }
    if (waitMs === 0) this.wake()
    else if (waitMs !== Number.POSITIVE_INFINITY) {
      this.#timer = setTimeout(() => this.#runSlice(), waitMs)
    }
  }
}
