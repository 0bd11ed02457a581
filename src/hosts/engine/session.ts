import type { KubeObject } from '../../api/object'
import type { Connection, ConnectionFrame } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { Transport, WatchHandle, WatchSink } from '../../client/transport'
import { Cluster } from '../../cluster/cluster'
import type { Extras } from '../../cluster/extras'
import { isLook } from '../../cluster/looks'
import type { CommandResult, LabCommand } from '../../lab/commands'
import { durationMax, parseDuration } from '../../lab/duration'
import type { Inspection, InspectRequest, Observation, WireMessage } from '../../lab/inspection'
import type { LabChannel } from '../../lab/lab'
import type { RestoreReport } from '../../lab/outcome'
import { parseCommand } from '../../lab/parse-command'
import { type Action, hasBooted, isSpeed, type Past, type Run } from '../../lab/run'
import type { LabState, TraceRecord } from '../../lab/state'
import { assert } from '../../sim/assert'
import { type Micros, minutes, seconds } from '../../sim/time'
import { connectAfter, watchAfter } from './after'
import { Connections } from './connections'
import { Journal } from './journal'
import { createTaskLoop } from './macrotasks'
import { MessageFeed } from './message-feed'
import { type Goal, Pacer, type Speed, type Towards } from './pacer'
import {
  answerEvery,
  answerPausedMax,
  apiWriteMax,
  attentiveMs,
  bootCheckEvery,
  bootMax,
  buildMax,
  checkEvery,
  messageSpeedMax,
  requestMax,
  settleDefault,
  typedMax,
} from './patience'
import { type Player, replayExactly } from './player'
import { restore } from './restore/restore'
import type { SessionOptions } from './session-options'
import { type Activity, StateFeed, shownAs } from './state-feed'
import { stopped } from './stopped'

/**
 * A cluster, its clock and its log of commands, for any host: the page's worker and Node. All that
 * comes from outside enters between two events, at the virtual time it came.
 */
export class Session implements LabChannel {
  readonly cluster: Cluster
  readonly transport: Transport
  readonly #pacer: Pacer
  readonly #options: SessionOptions
  readonly #feed = new StateFeed(() => this.#state())
  readonly #messages = new MessageFeed()
  readonly #turns = createTaskLoop(() => this.#work())
  #timer: ReturnType<typeof setTimeout> | undefined
  #queue: Promise<unknown> = Promise.resolve()
  #activity: Activity = 'booting'
  #typedMs = Number.NEGATIVE_INFINITY
  #stopped = false
  #asked = false
  /** A command lets time run now: `cancel` may end it. */
  #running = false
  #cancelled = false
  #isAlone = false
  /** While it rests. */
  #speedBefore: Speed | undefined
  /** Answers of the API that are still to come. */
  readonly #unanswered = new Set<() => void>()
  readonly #journal: Journal
  readonly #connections: Connections
  #restoreReport: RestoreReport | undefined
  /** While the past is lived through again; who has something to ask waits for its end. */
  #replay: Promise<void> | undefined
  #extras: Extras | undefined
  #isLoading = false
  /** It has all that it begins with. */
  #isComplete = false

  /** Resolves when all machines are Ready and add-ons installed. False: not within ten virtual minutes. */
  readonly booted: Promise<boolean>

  constructor(options: SessionOptions) {
    this.#options = options
    const { catchesProgramErrors } = options
    const extras = () => {
      assert(this.#extras, 'the extras were used before they were loaded')
      return this.#extras
    }
    this.cluster = new Cluster(options.spec, extras, { catchesProgramErrors })
    this.#pacer = new Pacer(this.cluster.sim, () => performance.now())
    this.transport = {
      send: <T>(request: ApiRequest) => this.#send<T>(request),
      watch: <T>(request: ApiRequest, sink: WatchSink<T>) => this.#watch(request, sink),
      connect: (request, hear) => this.#connect(request, hear),
    }
    this.#connections = new Connections(
      this.cluster,
      (entry, action) => this.#enter(entry, action),
      (id) => this.#letAnswer(id),
    )
    this.#journal = new Journal(this.cluster, this.#connections)
    this.booted = this.#begin(options)
    this.#wake()
  }

  async #begin({ past, speed }: SessionOptions): Promise<boolean> {
    if (past) {
      this.#replay = this.#relive(past)
      await this.#replay
      this.#replay = undefined
    }
    const inTime = hasBooted(this.#journal) || (await this.#boot(speed))
    this.#activity = 'steady'
    this.#setSpeed(speed)
    this.#isComplete = true
    this.#feed.tell('anew')
    this.#wake()
    return inTime
  }

  /** It is shown as soon as its machines are up; all that it begins with comes before anybody's input. */
  async #boot(speed: Speed): Promise<boolean> {
    const every = bootCheckEvery
    this.#activity = 'booting'
    const { cluster } = this
    const deadline = cluster.sim.now + bootMax
    await this.#runTo(bootMax, { reached: () => cluster.ready() || cluster.needsExtras(), every })
    if (!cluster.ready()) {
      await this.#loadExtras()
      await this.#runTo(deadline - cluster.sim.now, { reached: () => cluster.ready(), every })
    }
    const inTime = cluster.ready()
    this.#activity = 'steady'
    this.#pacer.speed = speed
    this.#feed.tell('anew')
    await this.#loadExtras()
    const reached = () => this.cluster.hasAddOns()
    if (!reached()) await this.#runTo(bootMax, { reached, every })
    return inTime
  }

  /** Virtual time stands still meanwhile, so a run doesn't depend on how long the download takes. */
  async #loadExtras(): Promise<void> {
    if (this.#extras) return
    const { loadExtras = () => import('../../cluster/extras') } = this.#options
    this.#isLoading = true
    try {
      this.#extras = (await loadExtras()).extras
    } catch (error) {
      this.#fail(`a part of the engine could not be loaded: ${error}`)
    }
    this.#isLoading = false
  }

  /** The same inputs at the same moments give the same run, unless another engine recorded them. */
  async #relive(past: Past): Promise<void> {
    this.#activity = 'replaying'
    await this.#loadExtras()
    const { cluster } = this
    const journal = this.#journal
    const player: Player = {
      cluster,
      play: (input) =>
        isSpeed(input)
          ? void journal.record(input)
          : this.#enter(input, () => journal.perform(input)),
      runFor: (by, reached) => this.#runTo(by, reached && { reached, every: bootCheckEvery }),
      runningCommands: () => journal.runningCommands(),
    }
    try {
      if (past.restore) this.#restoreReport = await restore(player, past, past.restore)
      else await replayExactly(player, past)
    } catch (error) {
      this.#fail(`the run could not be restored: ${error}`)
    }
  }

  state(): Promise<LabState> {
    return Promise.resolve(this.#state())
  }

  subscribe(listener: (state: LabState) => void): () => void {
    return this.#feed.subscribe(listener)
  }

  command(commands: readonly LabCommand[]): Promise<readonly CommandResult[]> {
    const run = this.#queue.then(async () => {
      await this.booted
      const results: CommandResult[] = []
      for (const command of commands) {
        results.push(await this.#perform(command))
        this.#messages.tell(this.cluster.tap.take())
        this.#wake()
      }
      this.#feed.tell('anew')
      return results
    })
    this.#queue = run.catch(() => {})
    return run
  }

  trace(from: number, limit: number): Promise<readonly TraceRecord[]> {
    return Promise.resolve(this.cluster.sim.trace(from, limit))
  }

  async run(from = 0): Promise<Run> {
    await this.#replay
    this.#guard(() => this.cluster.sim.runUntil(this.cluster.sim.now))
    return {
      spec: this.#options.spec,
      inputs: this.#journal.inputs.slice(from),
      time: this.cluster.sim.now,
      traceHash: this.cluster.sim.traceHash(),
      ...this.cluster.outcome(this.#journal.pending()),
    }
  }

  async restoreReport(): Promise<RestoreReport | undefined> {
    await this.#replay
    return this.#restoreReport
  }

  async objects(kinds: readonly string[]): Promise<readonly KubeObject[]> {
    await this.#replay
    return this.cluster.objects().filter(({ kind = '' }) => kinds.includes(kind))
  }

  cancel(): void {
    if (!this.#running) return
    this.#cancelled = true
    this.#pacer.abandon()
    this.#wake()
  }

  async inspect(request: InspectRequest): Promise<Inspection | undefined> {
    if ('shell' in request) return this.#complete(request)
    // Files are compared with what somebody writes now.
    if (request.kind === 'files' || request.kind === 'completion') await this.#whole()
    return this.cluster.inspect(request)
  }

  async #complete(
    request: Extract<InspectRequest, { readonly shell: string }>,
  ): Promise<Inspection | undefined> {
    await this.#whole()
    return new Promise((resolve) => {
      const completed = this.#look(() => this.cluster.complete(request))
      if (completed) completed.onDone(resolve)
      else resolve(undefined)
    })
  }

  observe(what: Observation): void {
    this.cluster.observation = what
    this.#tune()
    this.#feed.tell('anew')
  }

  subscribeMessages(listener: (messages: readonly WireMessage[]) => void): () => void {
    return this.#messages.subscribe(listener)
  }

  /** Nobody is there to see it: once it is up, time stands still. Who was connected is gone. */
  async rest(): Promise<void> {
    this.#isAlone = true
    this.cancel()
    this.#connections.forget()
    this.observe({})
    await this.booted
    if (!this.#isAlone) return
    this.#speedBefore ??= this.#pacer.speed
    this.#pacer.speed = 0
  }

  /** Whether such a past led here: another tab may have gone on with it meanwhile. */
  continues({ inputs, time }: Past): boolean {
    const last = inputs.length - 1
    return time <= this.cluster.sim.now && inputs[last]?.at === this.#journal.inputs[last]?.at
  }

  /** Somebody is there again: it goes on as it was left. */
  async wake(): Promise<void> {
    this.#isAlone = false
    await this.booted
    const speed = this.#speedBefore ?? this.#pacer.speed
    this.#speedBefore = undefined
    await this.command([{ type: 'speed', speed }])
  }

  /** Nothing runs from now on; whoever waits for an answer is told so. */
  close(): void {
    this.#stopped = true
    if (this.#timer) clearTimeout(this.#timer)
    this.#turns.close()
    this.#pacer.abandon()
    for (const answer of this.#unanswered) answer()
    this.#unanswered.clear()
    this.#connections.end(stopped)
  }

  async #perform(command: LabCommand): Promise<CommandResult> {
    if (this.#stopped) return this.#failed(stopped.body.message)
    // The journal must hold nothing that a run file can't.
    const parsed = parseCommand(command)
    if (!parsed.ok) return this.#failed(parsed.error)
    switch (command.type) {
      case 'speed':
        this.#setSpeed(command.speed)
        return this.#done()
      case 'advance':
        return this.#run('advancing', parseDuration(command.by) ?? 0)
      case 'advanceTo': {
        const by = Math.max(0, command.time - this.cluster.sim.now)
        if (by > durationMax) return this.#failed('that moment is more than 30 days away')
        return this.#run('advancing', by)
      }
      case 'settle':
        return this.#settle(command.within)
      case 'step':
        return this.#step(command.to ?? 'event')
      case 'request':
        return this.#request(command)
      case 'typeLine':
        return this.#type(command)
      case 'buildImage':
        return this.#build(command)
      default: {
        const error = this.#enter({ command }, () => this.cluster.perform(command))
        return error ? this.#failed(error) : this.#done()
      }
    }
  }

  #setSpeed(speed: Speed): void {
    if (speed !== 0) this.#connections.hangUpForgotten()
    this.#pacer.speed = speed
    this.#tune()
    this.#journal.record({ command: { type: 'speed', speed } })
  }

  #settle(within = ''): Promise<CommandResult> {
    const limit = parseDuration(within) ?? settleDefault
    const judge = this.cluster.judge()
    return this.#run('settling', limit, {
      reached: () => judge.settled(),
      every: checkEvery,
      late: `not settled within ${limit / seconds(1)} s`,
    })
  }

  #step(to: 'event' | 'apiWrite'): CommandResult | Promise<CommandResult> {
    if (to === 'event') {
      return this.#guard(() => this.cluster.sim.step())
        ? this.#done()
        : this.#failed(stopped.body.message)
    }
    return this.#stepToWrite()
  }

  async #stepToWrite(): Promise<CommandResult> {
    const before = this.cluster.revision
    const result = await this.#run('stepping', apiWriteMax, {
      reached: () => this.cluster.revision > before,
      every: 'event',
      late: `nothing was written within ${apiWriteMax / seconds(1)} s`,
    })
    return result.ok ? { ...result, written: this.cluster.writtenSince(before) } : result
  }

  async #request(command: Extract<LabCommand, { type: 'request' }>): Promise<CommandResult> {
    const { from, url } = command
    const answer = this.#enter({ command }, () => this.cluster.request(from, url))
    if (!answer) return this.#failed(stopped.body.message)
    if (typeof answer === 'string') return this.#failed(answer)
    await this.#runTo(requestMax, { reached: () => answer.done, every: answerEvery })
    const response = answer.value
    return response ? { ...this.#done(), response } : this.#failed('no answer')
  }

  async #type(command: Extract<LabCommand, { type: 'typeLine' }>): Promise<CommandResult> {
    const answer = this.#enter({ command }, () => this.cluster.type(command))
    if (!answer) return this.#failed(stopped.body.message)
    if (typeof answer === 'string') return this.#failed(answer)
    const result = await this.#run('advancing', typedMax, {
      reached: () => answer.done,
      every: answerEvery,
      late: `the line still runs after ${typedMax / minutes(1)} minutes: Ctrl+C ends it`,
    })
    const typed = answer.value
    return result.ok && typed ? { ...result, typed } : result
  }

  /** An answer comes soon; while the clock is paused, a shell gets the time that it takes. */
  #letAnswer(id: number): void {
    this.#typedMs = performance.now()
    if (this.#pacer.speed !== 0 || this.#connections.isWaiting(id)) return
    const answered = this.#queue.then(() =>
      this.#runTo(answerPausedMax, {
        reached: () => this.#connections.isWaiting(id),
        every: answerEvery,
      }),
    )
    this.#queue = answered.catch(() => {})
  }

  async #build(command: Extract<LabCommand, { type: 'buildImage' }>): Promise<CommandResult> {
    const report = this.#enter({ command }, () => this.cluster.build(command))
    if (!report) return this.#failed(stopped.body.message)
    const result = await this.#run('advancing', buildMax, {
      reached: () => report.done,
      every: answerEvery,
      late: `the build still runs after ${buildMax / minutes(1)} minutes`,
    })
    if (!result.ok || !report.value) return result
    const { fault, notes = [] } = report.value
    if (!fault) return { ...result, notes }
    const error = `Dockerfile, line ${fault.line}: ${fault.text}`
    return { ok: false, time: this.cluster.sim.now, error, line: fault.line }
  }

  /** Lets time run for a command, until it is there, time is up, or somebody cancels. */
  async #run(
    activity: 'advancing' | 'settling' | 'stepping',
    by: Micros,
    towards?: Towards,
  ): Promise<CommandResult> {
    this.#activity = activity
    this.#tune()
    this.#running = true
    this.#cancelled = false
    const inTime = await this.#runTo(by, towards)
    this.#running = false
    this.#activity = 'steady'
    this.#tune()
    if (this.#stopped) return this.#failed(stopped.body.message)
    if (this.#cancelled) return this.#failed('cancelled')
    return inTime ? this.#done() : this.#failed(towards?.late ?? 'cancelled')
  }

  /** Listens in on the wires while somebody wants to see messages and could follow them. */
  #tune(): void {
    const { speed } = this.#pacer
    const isSlow = speed !== 'max' && speed <= messageSpeedMax && this.#mayBeFollowed()
    this.cluster.tap.open = isSlow && this.cluster.observation.messages === true
  }

  /** A step shows what led to it; a long run would show too much. */
  #mayBeFollowed(): boolean {
    return this.#activity === 'steady' || this.#activity === 'stepping'
  }

  #done(): CommandResult & { ok: true } {
    return { ok: true, time: this.cluster.sim.now }
  }

  #failed(error: string): CommandResult {
    return { ok: false, time: this.cluster.sim.now, error }
  }

  #runTo(by: Micros, towards?: Pick<Towards, 'reached' | 'every'>): Promise<boolean> {
    return new Promise((resolve) => {
      if (this.#stopped) {
        resolve(false)
        return
      }
      const goal: Goal = { latest: this.cluster.sim.now + by, ...towards, done: resolve }
      this.#pacer.runTo(goal)
      this.#wake()
    })
  }

  async #send<T>(request: ApiRequest): Promise<ApiResponse<T>> {
    const looksOnly = request.method === 'GET' && isLook(request)
    await (looksOnly ? this.#replay : this.#whole())
    return new Promise((resolve) => {
      const giveUp = () => resolve(stopped)
      const ask = () => {
        this.#unanswered.add(giveUp)
        const sender = isLook(request) ? this.cluster.outside : this.cluster
        sender.send<T>(request).onDone((response) => {
          this.#unanswered.delete(giveUp)
          resolve(response)
        })
        return true
      }
      const entered = isLook(request) ? this.#look(ask) : this.#enter({ request }, ask)
      if (!entered) giveUp()
    })
  }

  /** When somebody may do more than look; undefined for now. */
  #whole(): Promise<unknown> | undefined {
    return this.#isComplete ? undefined : this.booted
  }

  /** Nobody wants to be told of each step of the past. */
  #watch<T>(request: ApiRequest, sink: WatchSink<T>): WatchHandle {
    const follow = () => this.#follow(request, sink)
    const moment = this.#replay
    return moment ? watchAfter(moment, follow) : follow()
  }

  /** What is new comes after the past. */
  #connect(request: ApiRequest, hear: (frame: ConnectionFrame) => void): Connection {
    const open = () => this.#connections.open(request, hear)
    const moment = this.#whole()
    return moment ? connectAfter(moment, open) : open()
  }

  #follow<T>(request: ApiRequest, sink: WatchSink<T>): WatchHandle {
    const handle = this.#look(() => this.cluster.outside.watch(request, sink as WatchSink))
    if (!handle) sink.onClose(stopped)
    return { close: () => this.#look(() => handle?.close()) }
  }

  /** An input, remembered before it acts: it may be what breaks the simulation. */
  #enter<T>(input: Action, action: () => T): T | undefined {
    let result: T | undefined
    this.#guard(() => {
      const { sim } = this.cluster
      this.#journal.record(input)
      sim.enter('command' in input ? 'lab.command' : 'client.request', () => {
        result = action()
      })
    })
    this.#wake()
    return result
  }

  /** Who only looks is no part of the run: answered at once, for the host calls between slices. */
  #look<T>(action: () => T): T | undefined {
    let result: T | undefined
    this.#guard(() =>
      this.cluster.sim.look(() => {
        result = action()
      }),
    )
    this.#wake()
    return result
  }

  #guard(action: () => void): boolean {
    if (this.#stopped) return false
    try {
      action()
      return true
    } catch (error) {
      this.#fail(error instanceof Error ? error.message : String(error))
      return false
    }
  }

  #fail(message: string): void {
    this.close()
    this.#options.onFailure(message)
  }

  #wake(): void {
    if (this.#timer) clearTimeout(this.#timer)
    this.#timer = undefined
    this.#post()
  }

  /** At most one turn is asked for at a time. */
  #post(): void {
    if (this.#asked || this.#stopped) return
    this.#asked = true
    this.#turns.next()
  }

  #work(): void {
    this.#asked = false
    if (this.#isLoading) return
    if (this.#timer) clearTimeout(this.#timer)
    let waitMs = 0
    const isAwaited = this.#unanswered.size > 0 || performance.now() - this.#typedMs < attentiveMs
    if (!this.#guard(() => (waitMs = this.#pacer.slice(isAwaited)))) return
    this.#messages.tell(this.cluster.tap.take())
    this.#feed.tell(this.#activity === 'booting' ? 'seldom' : undefined)
    if (waitMs === 0) this.#post()
    else if (waitMs !== Number.POSITIVE_INFINITY) {
      this.#timer = setTimeout(() => this.#work(), waitMs)
    }
  }

  #state(): LabState {
    const { speed } = this.#pacer
    return {
      ...this.cluster.physicalState(),
      speed,
      activity: shownAs(this.#activity, speed),
    }
  }
}
