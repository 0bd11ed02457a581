import type { KubeObject } from '#engine/api/object'
import type { Transport } from '#engine/client/transport'
import type { Cluster } from '#engine/cluster/cluster'
import { memberOn } from '#engine/cluster/etcd-members'
import { inspectController } from '#engine/cluster/observe/controller-inspection'
import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import type { AutoRequest } from '#engine/lab/explanations/auto'
import type { Caption } from '#engine/lab/explanations/caption'
import type {
  NextRowRequest,
  NextRowResult,
  StepDetails,
  StepSummary,
  Story,
  StoryRequest,
} from '#engine/lab/explanations/story'
import type {
  ComponentRequest,
  Inspection,
  InspectRequest,
  LinkMessage,
  Observation,
} from '#engine/lab/inspections/inspection'
import type { SupportRequest } from '#engine/lab/inspections/lines'
import type { LabChannel } from '#engine/lab/lab'
import type { Moment, RecordingPlan } from '#engine/lab/runs/moment'
import type { RestoreReport } from '#engine/lab/runs/outcome'
import type { Attempt, RecordedRun } from '#engine/lab/runs/run'
import type { LabState, TraceRecord } from '#engine/lab/state'
import type { StepId } from '#engine/sim/causes'
import { appManifestsModule, kubectlModule } from '#engine/terminal-tools/workstation/shell-modules'
import { captureMoment } from './capture-moment'
import { ClusterTransport } from './cluster-transport'
import { CommandRunner } from './command-runner'
import { refuseDownload } from './download/downloader'
import { Driver } from './driver'
import type { EngineOptions } from './engine-options'
import { inspectWithHelm, isHelmRequest } from './helm-inspection'
import { MomentRecorder } from './recorder'
import { replay, start } from './startup'
import { StartupQueue } from './startup-queue'

/** A running cluster with its Kubernetes API and its lab channel, in the page's worker or in Node. */
export class Engine implements LabChannel {
  readonly driver: Driver
  readonly cluster: Cluster
  readonly transport: Transport
  /** Resolves once nodes are Ready and add-ons are installed. False if the nodes timed out. */
  readonly booted: Promise<boolean>
  readonly #replayed: Promise<RestoreReport | undefined> | undefined
  readonly #queue: StartupQueue
  readonly #commands: CommandRunner
  #recorder: MomentRecorder | undefined

  constructor(options: EngineOptions) {
    const { past, speed, download = (url) => Promise.resolve(refuseDownload(url)) } = options
    const driver = new Driver(options, (connection) => this.#commands.letShellRespond(connection))
    this.driver = driver
    this.cluster = driver.cluster
    this.#replayed = past && replay(driver, past)
    const startLive = () => {
      driver.downloads.use(download)
      return start(driver, speed)
    }
    this.booted = this.#replayed?.then(startLive) ?? startLive()
    this.#queue = new StartupQueue(this.#replayed, this.booted)
    this.#commands = new CommandRunner(driver, this.#queue.whenWritable)
    this.transport = this.#queue.wrap(new ClusterTransport(driver), () =>
      driver.load(kubectlModule),
    )
  }

  /** The time on the cluster's wall clock, in milliseconds since the Unix epoch. */
  get clockMs(): number {
    return this.cluster.spec.epochMs + this.cluster.sim.now / 1000
  }

  async whenReady(): Promise<void> {
    await this.#queue.whenWritable
  }

  state(): Promise<LabState> {
    return Promise.resolve(this.driver.state())
  }

  subscribe(listener: (state: LabState) => void): () => void {
    return this.driver.states.subscribe(listener)
  }

  command(commands: readonly LabCommand[]): Promise<readonly CommandResult[]> {
    return this.#commands.run(commands)
  }

  cancel(): void {
    this.#commands.cancel()
  }

  trace(from: number, limit: number): Promise<readonly TraceRecord[]> {
    return Promise.resolve(this.cluster.sim.trace(from, limit))
  }

  async run(from = 0): Promise<RecordedRun> {
    await this.#queue.whenReadable
    const { cluster, journal } = this.driver
    const { sim } = cluster
    // The driver may have yielded between two events of the same microsecond. Handle the remaining
    // ones, as a replay will.
    this.driver.guard(() => sim.runUntil(sim.now))
    return {
      spec: cluster.spec,
      inputs: journal.inputs.slice(from),
      time: sim.now,
      traceHash: sim.traceHash(),
      ...cluster.outcome(journal.pending(), journal.inputs),
    }
  }

  async restoreReport(): Promise<RestoreReport | undefined> {
    return this.#replayed
  }

  replayAttempt(attempt: Attempt): Promise<string | undefined> {
    return this.#commands.replayAttempt(attempt)
  }

  async objects(kinds: readonly string[]): Promise<readonly KubeObject[]> {
    await this.#queue.whenReadable
    return this.cluster.objects().filter(({ kind = '' }) => kinds.includes(kind))
  }

  async diagnosis(): Promise<Diagnosis> {
    await this.#queue.whenWritable
    return this.cluster.diagnose()
  }

  async inspect(request: InspectRequest): Promise<Inspection | undefined> {
    if (request.kind === 'component') return this.#inspectComponent(request)
    if (request.kind === 'controller') {
      return inspectController(this.cluster, this.driver.stories, request.object)
    }
    if (request.kind === 'history' || request.kind === 'incidents') {
      return this.driver.captions.inspect(request, this.cluster.sim.now)
    }
    if (request.kind === 'lastKnown') return this.driver.apiProbe.lastKnown(request)
    if (request.kind === 'support') return this.#inspectSupport(request)
    if (isHelmRequest(request)) {
      await this.#queue.whenWritable
      return inspectWithHelm(this.cluster, request)
    }
    if (request.kind === 'appManifests') await this.driver.load(appManifestsModule)
    // Requests about shells, files and the store wait for the end of the boot: their code is loaded
    // lazily, and the result must reflect the writes that are queued until then.
    const needsExtras = /^(files|charts|completion|apiRequests|raft|recording|lines)$/.test(
      request.kind,
    )
    await (needsExtras ? this.#queue.whenWritable : undefined)
    if (!('shell' in request)) return this.cluster.inspect(request)
    const completion = this.driver.read(() => this.cluster.complete(request))
    return completion && new Promise((resolve) => completion.onDone(resolve))
  }

  async #inspectSupport({ kind, calls }: SupportRequest): Promise<Inspection | undefined> {
    await this.#queue.whenWritable
    const { foreseeMissingProgram, programModules } = await import(
      '#engine/terminal-tools/workstation/foresee-gap'
    )
    const { homeDirectory: files, spec } = this.cluster
    if (!files) return undefined
    await Promise.all(calls.map(([name = '']) => programModules.get(name)?.import()))
    const gaps = calls.map(
      ([name = '', ...args]) =>
        foreseeMissingProgram(files, name) ??
        programModules.get(name)?.require().foreseeGap(args, spec),
    )
    return { kind, gaps }
  }

  async #inspectComponent(request: ComponentRequest): Promise<Inspection | undefined> {
    await this.#queue.whenWritable
    const appliedIndex = memberOn(this.cluster.machine(request.machine))?.appliedIndex
    const actions = this.driver.stories?.componentActions({ ...request, appliedIndex })
    return actions && { kind: 'component', actions }
  }

  async story(request: StoryRequest): Promise<Story | undefined> {
    await this.#queue.whenWritable
    return this.driver.stories?.story(request)
  }

  async storySteps(request: StoryRequest): Promise<readonly StepSummary[] | undefined> {
    await this.#queue.whenWritable
    return this.driver.stories?.steps(request)
  }

  async stepDetails(id: StepId): Promise<StepDetails | undefined> {
    await this.#queue.whenWritable
    return this.driver.stories?.details(id)
  }

  nextRow(request: NextRowRequest): Promise<NextRowResult> {
    return this.#commands.nextRow(request)
  }

  record(plan: RecordingPlan | undefined): void {
    this.#recorder = plan && new MomentRecorder(this.driver, plan)
    this.driver.recorder = this.#recorder
  }

  async recordedTimes(): Promise<readonly number[]> {
    await this.#queue.whenWritable
    this.driver.guard(() => this.#recorder?.flush())
    return [...(this.#recorder?.moments.keys() ?? [])]
  }

  async moment(time?: number): Promise<Moment | undefined> {
    await this.#queue.whenWritable
    if (time !== undefined) return this.#recorder?.moments.get(time)?.()
    const { sim } = this.cluster
    this.driver.guard(() => sim.runUntil(sim.now))
    return captureMoment(this.driver)()
  }

  observe(what: Observation): void {
    this.cluster.observation = what
    this.driver.updateTap()
    this.driver.states.publish({ force: true })
  }

  pace(request: AutoRequest): void {
    this.driver.pace(request)
  }

  subscribeMessages(listener: (messages: readonly LinkMessage[]) => void): () => void {
    return this.driver.messages.subscribe(listener)
  }

  subscribeCaptions(listener: (captions: readonly Caption[]) => void): () => void {
    return this.driver.captions.subscribe(listener)
  }

  /** Stops the cluster for good. Pending requests and commands fail. */
  close(): void {
    this.driver.stop()
  }
}
