import type { Cluster } from '#engine/cluster/cluster'
import { checksModule } from '#engine/cluster/lesson-checks/checks-module'
import type {
  CommandResult,
  LabCommand,
  StepTarget,
  TypedLine,
  TypedLineResult,
} from '#engine/lab/commands/commands'
import { durationMax, parseDuration } from '#engine/lab/commands/duration'
import { parseCommand } from '#engine/lab/commands/parse-command'
import type { NextRowRequest, NextRowResult } from '#engine/lab/explanations/story'
import type { Attempt } from '#engine/lab/runs/run'
import type { ActionId, ActionMark } from '#engine/sim/actions'
import type { CauseStep } from '#engine/sim/causes'
import type { Future } from '#engine/sim/task'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { shellModules } from '#engine/terminal-tools/workstation/shell-modules'
import type { Driver } from './driver'
import { runToNextRow } from './next-row'
import type { WaitCondition } from './pacer'
import { playerOf } from './player'
import { attemptModule } from './restore/restore-module'
import { storedDownloader } from './restore/stored-downloads'
import { stoppedResponse } from './stopped-response'
import {
  apiWriteTimeout,
  buildTimeout,
  captionTimeout,
  captionWatchDelay,
  defaultSettleTimeout,
  idleCaptionTimeout,
  pausedShellTimeout,
  resultPollInterval,
  settlePollInterval,
  stepPollInterval,
  trafficRequestTimeout,
  typedLineTimeout,
} from './timeouts'
import { isUnderWay } from './under-way'

type LineWait = Pick<TypedLine, 'session' | 'within' | 'endsWithStep'>
type ClockActivity = 'advancing' | 'settling' | 'stepping'

/** Runs lab commands one at a time, in the order in which they arrive. */
export class CommandRunner {
  readonly #driver: Driver
  readonly #cluster: Cluster
  /** The result of each session's latest `typeLine`. */
  readonly #latestLines = new Map<string, Future<TypedLineResult>>()
  #queue: Promise<unknown>
  /** Whether a lab command is advancing virtual time. Only such a command can be cancelled. */
  #isUsingClock = false
  #isCancelled = false

  /** Lab commands are queued until the `ready` promise resolves. */
  constructor(driver: Driver, ready: Promise<unknown> | undefined) {
    this.#driver = driver
    this.#cluster = driver.cluster
    this.#queue = Promise.resolve(ready)
  }

  run(commands: readonly LabCommand[]): Promise<readonly CommandResult[]> {
    const driver = this.#driver
    return this.#enqueue(async () => {
      const results: CommandResult[] = []
      for (const command of commands) {
        const previous = results.at(-1)
        results.push(await this.#perform(command, previous?.ok && previous.action ? 'same' : 'new'))
        driver.messages.publish(this.#cluster.tap.take())
        driver.wake()
      }
      driver.publishNow()
      return results
    })
  }

  /** Runs the clock until a followed story has another row, after the queued commands. */
  nextRow(request: NextRowRequest): Promise<NextRowResult> {
    const driver = this.#driver
    return this.#enqueue(async () => {
      const isCancelled = () => this.#isCancelled || driver.isStopped
      const result = await this.#withClock('stepping', () =>
        runToNextRow(driver, request, isCancelled),
      )
      driver.messages.publish(this.#cluster.tap.take())
      driver.publishNow()
      return result
    })
  }

  /** Replays a learner's attempt, after the queued commands. */
  replayAttempt(attempt: Attempt): Promise<string | undefined> {
    const driver = this.#driver
    return this.#enqueue(async () => {
      await driver.load(attemptModule, checksModule, ...shellModules)
      const liveDownloader = driver.downloads.use(storedDownloader(attempt.inputs))
      const divergence = await this.#withClock('advancing', () =>
        attemptModule.require().replayAttempt(playerOf(driver), attempt, driver.journal.inputs),
      )
      driver.downloads.use(liveDownloader)
      driver.publishNow()
      return divergence
    })
  }

  /** Ends the command that is running the clock, if any. Queued commands still run. */
  cancel(): void {
    if (!this.#isUsingClock) return
    this.#isCancelled = true
    this.#driver.abandon()
  }

  /** While the clock is paused, gives a terminal's shell a little virtual time to handle its input. */
  letShellRespond(connection: number): void {
    const driver = this.#driver
    const reached = () => driver.connections.isWaiting(connection)
    if (driver.speed !== 0 || reached()) return
    void this.#enqueue(() =>
      driver.runFor(pausedShellTimeout, { reached, every: resultPollInterval }),
    )
  }

  #enqueue<T>(job: () => Promise<T>): Promise<T> {
    const result = this.#queue.then(job)
    this.#queue = result.catch(() => {})
    return result
  }

  async #perform(command: LabCommand, mark: ActionMark): Promise<CommandResult> {
    if (command.type === 'beginStep') await this.#driver.load(checksModule)
    if (command.type === 'typeLine') await this.#driver.load(checksModule, ...shellModules)
    await new Promise<void>((resolve) => this.#driver.admit(resolve))
    if (this.#driver.isStopped) return this.#failure(stoppedResponse.body.message)
    // Validate the command with the run file's parser, so that the journal can always be saved and
    // read back.
    const parsed = parseCommand(command)
    if (!parsed.ok) return this.#failure(parsed.error)
    switch (command.type) {
      case 'speed':
        this.#driver.recordSpeed(command.speed)
        return this.#success()
      case 'advance':
        return this.#runClock('advancing', parseDuration(command.by) ?? 0)
      case 'advanceTo': {
        const by = Math.max(0, command.time - this.#cluster.sim.now)
        if (by > durationMax) return this.#failure('that moment is more than 30 days away')
        return this.#runClock('advancing', by)
      }
      case 'settle':
        return this.#settle(command.within)
      case 'step':
        return this.#step(command.to ?? 'event')
      case 'awaitStep':
        return this.#awaitStep(command.within)
      case 'request':
        return this.#request(command)
      case 'typeLine':
        return this.#typeLine(command)
      case 'awaitLine':
        return this.#awaitLine(command)
      case 'buildImage':
        return this.#build(command)
      case 'openPage':
      case 'pressBrowser':
        return this.#browse(command, mark)
      default:
        return this.#change(command, mark)
    }
  }

  #change(command: LabCommand, mark: ActionMark): CommandResult {
    const { causes } = this.#cluster.sim
    let action: ActionId | undefined
    const error = this.#driver.enter({ command, action: mark }, () => {
      const stepId = causes.lastId + 1
      const failure = this.#cluster.perform(command, mark)
      action = causes.step(stepId)?.action?.id
      return failure
    })
    return error ? this.#failure(error) : { ...this.#success(), ...(action && { action }) }
  }

  /** While the clock is paused, a page gets as much time to load as a shell gets for a line. */
  async #browse(command: LabCommand, mark: ActionMark): Promise<CommandResult> {
    const result = this.#change(command, mark)
    const reached = () => !this.#cluster.laptop.browser.isLoading
    if (result.ok && this.#driver.speed === 0 && !reached())
      await this.#driver.runFor(pausedShellTimeout, { reached, every: resultPollInterval })
    return result
  }

  #settle(within = ''): Promise<CommandResult> {
    const limit = parseDuration(within) ?? defaultSettleTimeout
    const detector = this.#cluster.createSettleDetector()
    return this.#runClock('settling', limit, {
      reached: () => detector.settled(),
      every: settlePollInterval,
      timeoutError: `not settled within ${limit / seconds(1)} s`,
    })
  }

  #awaitStep(within: string): CommandResult | Promise<CommandResult> {
    if (!this.#cluster.stepStatuses) return this.#failure('no step of a lesson has begun')
    if (this.#isStepDone()) return this.#success()
    return this.#runClock('advancing', parseDuration(within) ?? 0, {
      reached: () => this.#isStepDone(),
      every: stepPollInterval,
      timeoutError: `the step isn't done after ${within}`,
    })
  }

  #isStepDone(): boolean {
    return this.#cluster.stepStatuses?.at(-1)?.doneAt !== undefined
  }

  #step(to: StepTarget): CommandResult | Promise<CommandResult> {
    if (to === 'event') {
      return this.#driver.guard(() => this.#cluster.sim.step())
        ? this.#success()
        : this.#failure(stoppedResponse.body.message)
    }
    if (to === 'caption') return this.#stepToCaption()
    return to === 'apiWrite' ? this.#stepToWrite() : this.#stepToObjectWrite()
  }

  async #stepToObjectWrite(): Promise<CommandResult> {
    const { describeWrites, isObjectWrite } = this.#driver.extras
    const writes: CauseStep[] = []
    const unsubscribe = this.#cluster.sim.causes.subscribe((step) => {
      if (isObjectWrite(step)) writes.push(step)
    })
    const result = await this.#runClock('stepping', apiWriteTimeout, {
      reached: () => writes.length > 0,
      every: 'event',
      timeoutError: `no object was written within ${apiWriteTimeout / seconds(1)} s`,
    })
    unsubscribe()
    return result.ok ? { ...result, summary: describeWrites(writes) } : result
  }

  async #stepToCaption(): Promise<CommandResult> {
    const countNews = () => this.#driver.captions.countNews(this.#cluster.sim.now)
    const before = countNews()
    for (let waited = idleCaptionTimeout; ; waited += idleCaptionTimeout) {
      const timeoutError = `nothing happened within ${waited / minutes(1)} min`
      const reached = () => countNews() > before
      const condition = { reached, every: 'event', timeoutError } as const
      const result = await this.#runClock('stepping', idleCaptionTimeout, condition)
      if (result.ok) return this.#runClock('stepping', captionWatchDelay)
      const mayGoOn = result.error === timeoutError && waited < captionTimeout
      if (!mayGoOn || !isUnderWay(this.#driver.state())) return result
    }
  }

  async #stepToWrite(): Promise<CommandResult> {
    const before = this.#cluster.revision
    const result = await this.#runClock('stepping', apiWriteTimeout, {
      reached: () => this.#cluster.revision > before,
      every: 'event',
      timeoutError: `nothing was written within ${apiWriteTimeout / seconds(1)} s`,
    })
    return result.ok ? { ...result, written: this.#cluster.writtenSince(before) } : result
  }

  async #request(command: Extract<LabCommand, { type: 'request' }>): Promise<CommandResult> {
    const { from, url } = command
    const pending = this.#driver.enter({ command }, () => this.#cluster.request(from, url))
    if (!pending) return this.#failure(stoppedResponse.body.message)
    if (typeof pending === 'string') return this.#failure(pending)
    await this.#driver.runFor(trafficRequestTimeout, {
      reached: () => pending.done,
      every: resultPollInterval,
    })
    const response = pending.value
    return response ? { ...this.#success(), response } : this.#failure('no answer')
  }

  async #typeLine(command: Extract<LabCommand, { type: 'typeLine' }>): Promise<CommandResult> {
    const pending = this.#driver.enter({ command }, () => this.#cluster.type(command))
    if (!pending) return this.#failure(stoppedResponse.body.message)
    if (typeof pending === 'string') return this.#failure(pending)
    this.#latestLines.set(command.session, pending)
    return this.#awaitLine(command)
  }

  async #awaitLine({ session, within, endsWithStep = false }: LineWait): Promise<CommandResult> {
    const pending = this.#latestLines.get(session)
    if (!pending) return this.#failure(`no line was typed in the session "${session}"`)
    if (pending.value) return { ...this.#success(), typed: pending.value }
    const limit = parseDuration(within ?? '') ?? typedLineTimeout
    const limitText = within ?? `${typedLineTimeout / minutes(1)} minutes`
    const result = await this.#runClock('advancing', limit, {
      reached: () => pending.done || (endsWithStep && this.#isStepDone()),
      every: resultPollInterval,
      timeoutError: `the line still runs after ${limitText}: Ctrl+C ends it`,
    })
    const typed = pending.value
    return result.ok && typed ? { ...result, typed } : result
  }

  async #build(command: Extract<LabCommand, { type: 'buildImage' }>): Promise<CommandResult> {
    const report = this.#driver.enter({ command }, () => this.#cluster.build(command))
    if (!report) return this.#failure(stoppedResponse.body.message)
    const result = await this.#runClock('advancing', buildTimeout, {
      reached: () => report.done,
      every: resultPollInterval,
      timeoutError: `the build still runs after ${buildTimeout / minutes(1)} minutes`,
    })
    if (!result.ok || !report.value) return result
    const { fault, notes = [] } = report.value
    if (!fault) return { ...result, notes }
    const error = `Dockerfile, line ${fault.line}: ${fault.text}`
    return { ok: false, time: this.#cluster.sim.now, error, line: fault.line }
  }

  /**
   * Advances virtual time for a lab command until `condition` holds, `duration` has passed, or the
   * user cancels.
   */
  async #runClock(
    activity: ClockActivity,
    duration: Micros,
    condition?: WaitCondition,
  ): Promise<CommandResult> {
    const driver = this.#driver
    const inTime = await this.#withClock(activity, () => driver.runFor(duration, condition))
    if (driver.isStopped) return this.#failure(stoppedResponse.body.message)
    if (this.#isCancelled) return this.#failure('cancelled')
    return inTime ? this.#success() : this.#failure(condition?.timeoutError ?? 'cancelled')
  }

  /** Runs a job that advances virtual time, and that `cancel` can end. */
  async #withClock<T>(activity: ClockActivity, job: () => Promise<T>): Promise<T> {
    this.#driver.activity = activity
    this.#isUsingClock = true
    this.#isCancelled = false
    const result = await job()
    this.#isUsingClock = false
    this.#driver.activity = 'steady'
    return result
  }

  #success(): CommandResult & { ok: true } {
    return { ok: true, time: this.#cluster.sim.now }
  }

  #failure(error: string): CommandResult {
    return { ok: false, time: this.#cluster.sim.now, error }
  }
}
