import { ScriptRegistry } from '../add-ons/scripts/registry'
import type { Service } from '../api/generated/core-v1'
import type { KubeObject } from '../api/object'
import type { Connection, ConnectionFrame } from '../client/connection'
import type { ApiRequest, ApiResponse } from '../client/request'
import { RequestLog } from '../control-plane/apiserver/request-log'
import type { Results } from '../explain/results/results'
import type {
  LabCommand,
  TrafficResponse,
  TypedLine,
  TypedLineResult,
} from '../lab/commands/commands'
import type { Diagnosis } from '../lab/diagnosis/diagnosis'
import type { DownloadResponse } from '../lab/host/download'
import { isChartFilesRequest } from '../lab/inspections/charts'
import { inspectGaps } from '../lab/inspections/gaps'
import type {
  CompletionInspection,
  CompletionRequest,
  Inspection,
  Observation,
  StateRequest,
} from '../lab/inspections/inspection'
import { shellPath } from '../lab/lab'
import type { ReplayableState } from '../lab/lesson-checks/lab-value'
import type { StepStatus } from '../lab/lessons/lesson-step'
import type { FinalState, RunOutcome } from '../lab/runs/outcome'
import type { RunInput } from '../lab/runs/run'
import type { ClusterSpec } from '../lab/spec/spec'
import { isSystemNamespace } from '../lab/spec/system-namespaces'
import type { ApiHealth, LabState } from '../lab/state'
import { PublicAddresses } from '../node/network/public-addresses'
import { RouteTable } from '../node/network/route-table'
import { parseImageName } from '../node/runtime/images/image-name'
import { resolveImage } from '../node/runtime/images/registry'
import { UserImages } from '../node/runtime/images/user-images'
import type { ActionMark } from '../sim/actions'
import type { Machine } from '../sim/machine'
import { Simulation, type SimulationOptions } from '../sim/simulation'
import type { Future } from '../sim/task'
import { type Micros, millis } from '../sim/time'
import type { CommandLog } from '../terminal-tools/workstation/command-log'
import { kubectlModule, shellModules } from '../terminal-tools/workstation/shell-modules'
import type { UserFiles } from '../userland/files/file-system'
import type { PortService } from '../userland/net/network'
import { etcdHosts, outsideIp, outsideKeyword } from './addresses'
import type { BuildCommand, BuildReport } from './build-image'
import { Cloud } from './cloud'
import { perform } from './commands'
import { createResults } from './create-results'
import { newestMember } from './etcd-members'
import type { Extras } from './extras'
import { attemptCommand, commandStep } from './input-steps'
import { checksModule } from './lesson-checks/checks-module'
import type { LessonSteps } from './lesson-checks/lesson-steps'
import { addMachines, outsideBootMicros } from './machines/add-machines'
import type { MachineDeps } from './machines/machines'
import { isWorker } from './machines/workers'
import { NetworkSplit } from './network-split'
import { pendingDeadlines } from './observe/deadlines'
import type { Diagnoser } from './observe/diagnoser'
import { inspect } from './observe/inspection'
import { MachineStateCache } from './observe/machine-state-cache'
import { MessageTap } from './observe/message-tap'
import { physicalState } from './observe/physical-state'
import { Readiness } from './observe/readiness'
import { isServiceUp } from './observe/service-check'
import type { Outside } from './outside'
import { withEgressPolicies } from './pod-egress'
import { podProgramsOf, scriptPrograms, storagePrograms } from './pod-programs'
import { Registries } from './registries'
import { ClusterStorage } from './storage'
import { failureExplainers } from './traffic/failure-explainers'
import { IngressHostResolver } from './traffic/ingress-hosts'
import { RequestObserver } from './traffic/request-observer'
import { sendTraffic, type TrafficDeps } from './traffic/traffic'
import { TrafficGenerator, type VisitListener } from './traffic/traffic-generator'
import { MachineHistory } from './user-actions/machine-history'
import { errorOf, labelOf, UserActions } from './user-actions/user-actions'
import type { Laptop } from './workstation/laptop'
import { type LaptopProcess, laptopName } from './workstation/laptop-process'
import { WriteRecorder } from './write-recorder'

/**
 * How long after the masters the workers power on. By then the control plane is up and its Nodes
 * are registered, so the workers' kubelets don't send requests that would fail.
 */
const workerStartDelay: Micros = millis(3_900)

export interface ClusterOptions
  extends Partial<Pick<MachineDeps, 'podsMax'>>,
    Pick<SimulationOptions, 'stepsMax'> {
  /** Deep-freezes every message that is sent, to catch a process that mutates one. */
  readonly freezes?: boolean
  /**
   * If true, an exception in a simulated program ends only that program instead of the whole
   * simulation.
   */
  readonly catchesProgramErrors?: boolean | undefined
}

/**
 * A complete cluster in one simulation, and the only place that knows every component. Call methods
 * that change the cluster inside `sim.inject`, and read-only requests inside `sim.runReadOnly`.
 */
export class Cluster {
  readonly spec: ClusterSpec
  readonly sim: Simulation
  readonly tap: MessageTap
  readonly actions: UserActions
  readonly scripts = new ScriptRegistry()
  /** The optional details that the page has subscribed to, such as each machine's pods. */
  observation: Observation = {}
  /** Called after each `perform`, when the command has taken effect. It must only read. */
  onPerformed: (() => void) | undefined
  /** Whether the API responds to the user's computer. Undefined unless a host probes it. */
  apiHealth: (() => ApiHealth) | undefined
  readonly visitListeners = new Set<VisitListener>()
  readonly trafficDeps: TrafficDeps
  readonly traffic: TrafficGenerator
  readonly #machineDeps: MachineDeps
  readonly readiness: Readiness
  readonly #machineStateCache: MachineStateCache
  readonly #machineHistory: MachineHistory
  readonly #split: NetworkSplit
  readonly #cloud: Cloud | undefined
  #commandLog: CommandLog | undefined
  #lessonSteps: LessonSteps | undefined
  #diagnoser: Diagnoser | undefined
  #results: Results | undefined

  constructor(
    spec: ClusterSpec,
    extras: () => Extras,
    { podsMax, ...options }: ClusterOptions = {},
  ) {
    this.spec = spec
    const { seed, epochMs, latencyMicros } = spec
    this.sim = new Simulation({ seed, epochMs, latencyMicros, ...options })
    const publicAddresses = new PublicAddresses()
    const requestLog = new RequestLog(() => this.sim.now, isSystemNamespace)
    this.actions = new UserActions(() => newestMember(this.sim, spec), requestLog)
    this.#machineHistory = new MachineHistory(this.sim)
    const storage = spec.storage ? new ClusterStorage(this.sim, spec, extras) : undefined
    let fileServer: PortService | undefined
    this.#machineDeps = {
      actions: this.actions,
      lab: this,
      laptop: () => this.laptop,
      spec,
      extras,
      podsMax,
      hasPolicyPlugin: () => this.#laptopProcess.hasPolicyPlugin,
      requestLog,
      writes: new WriteRecorder(
        this.sim,
        etcdHosts(spec).map(({ name }) => name),
      ),
      images: new UserImages(() => extras().userland),
      registries: new Registries(),
      publicAddresses,
      routes: new RouteTable(),
      requests: new RequestObserver(this.sim, spec),
      fileServer: () => (fileServer ??= extras().createFileServer()),
      podPrograms: withEgressPolicies({
        ...podProgramsOf(spec, publicAddresses, extras),
        ...scriptPrograms(spec, this.scripts),
        ...storagePrograms(spec, storage, extras),
      }),
      storage,
      upgraded: new Set(),
    }
    addMachines(this.sim, this.#machineDeps)
    if (spec.provider === 'cloud') this.#cloud = new Cloud(this.sim, this.#machineDeps)
    else storage?.addArray()
    this.tap = new MessageTap(this.sim)
    this.#machineStateCache = new MachineStateCache(this.sim)
    this.trafficDeps = {
      sim: this.sim,
      requests: this.#machineDeps.requests,
      ingressHosts: new IngressHostResolver(this.sim, spec, publicAddresses),
      ...failureExplainers(this, (entry) => extras().adviceOf(entry)),
    }
    this.traffic = new TrafficGenerator(this.trafficDeps, (visit) => {
      for (const listener of this.visitListeners) listener(visit)
    })
    this.#split = new NetworkSplit(this.sim)
    this.readiness = new Readiness(this.sim, spec)
    this.sim.inject('cluster.start', () => {
      this.sim.causes.enter({
        actor: 'user',
        verb: 'boot',
        machine: '',
        text: 'started the cluster',
      })
      for (const machine of this.sim.machines) {
        machine.powerOn(isWorker(machine) ? workerStartDelay : 0)
      }
    })
    this.sim.runUntil(outsideBootMicros)
  }

  /** The registry in which processes publish addresses that the simulated internet can reach. */
  get publicAddresses(): PublicAddresses {
    return this.#machineDeps.publicAddresses
  }

  /** The storage backend. Undefined unless the cluster has the CSI driver. */
  get storage(): ClusterStorage | undefined {
    return this.#machineDeps.storage
  }

  get requestObserver(): RequestObserver {
    return this.#machineDeps.requests
  }

  /** The evaluator of lessons' checks. It is created on first use, which needs `checksModule`. */
  get lessonSteps(): LessonSteps {
    this.#lessonSteps ??= new (checksModule.require().LessonSteps)(this)
    return this.#lessonSteps
  }

  /** The commands that the user has run, for lessons' checks. It is created on first use. */
  get commandLog(): CommandLog {
    this.#commandLog ??= new (this.#machineDeps.extras().CommandLog)(this.sim.causes.gaps)
    return this.#commandLog
  }

  get isExamRunning(): boolean {
    return this.#lessonSteps?.isExamRunning === true
  }

  /** The lesson steps that have begun, replaced when a status changes. Undefined if there are none. */
  get stepStatuses(): readonly StepStatus[] | undefined {
    const statuses = this.#lessonSteps?.statuses
    return statuses?.length ? statuses : undefined
  }

  /**
   * The API client on the user's computer. It is available as soon as the `Cluster` has been
   * constructed.
   */
  get outside(): Outside {
    return this.sim.machine(outsideIp)?.process(outsideKeyword)?.program as Outside
  }

  /**
   * Types a line into a shell on the user's computer. Returns an error message for any other
   * machine.
   */
  type(line: TypedLine): Future<TypedLineResult> | string {
    const { machine = laptopName } = line
    if (machine !== laptopName) return `there is no shell on "${machine}"`
    // Lessons type their scripts this way, and may use `lab eval` in them.
    this.sim.modules.preload(checksModule)
    this.sim.modules.provide(...shellModules)
    return this.actions.trackRunning(this.laptop.type(line))
  }

  /** Sends an API request as an input of the run, and records it as a user action. */
  send<T>(request: ApiRequest): Future<ApiResponse<T>> {
    const { actions } = this
    const response = actions.trackRunning(
      actions.send(request, () => this.outside.send<T>(request)),
    )
    const label = `${request.method} ${request.path}`
    if (request.method !== 'GET')
      response.onDone((done) => actions.recordResult(label, errorOf(done)))
    return response
  }

  /**
   * Opens a bidirectional connection to a program in a pod, or to a shell on the user's computer.
   */
  connect(request: ApiRequest, onFrame: (frame: ConnectionFrame) => void): Connection {
    this.sim.modules.provide(kubectlModule)
    if (request.path === shellPath) {
      return request.command
        ? this.laptop.run(request, onFrame)
        : this.laptop.open(request, onFrame)
    }
    let isOpen = false
    return this.outside.connect(request, (frame) => {
      if (!isOpen && (frame.type === 'open' || frame.type === 'done')) {
        const error = frame.type === 'done' ? errorOf(frame.response) : undefined
        this.actions.recordResult(`${request.method} ${request.path}`, error)
      }
      isOpen ||= frame.type === 'open'
      onFrame(frame)
    })
  }

  /** The net effect of the user's actions on objects, machines and files. */
  outcome(
    pending: FinalState['pending'],
    inputs: readonly RunInput[] = [],
  ): RunOutcome & { readonly state: FinalState } {
    const { objects, changes, deleted } = this.actions.writes.describe()
    const machines = this.#machineHistory.describe(this.#machineStates())
    const files = this.#laptopProcess.describeFiles()
    const failed = [...this.actions.failures.keys()]
    const setup = this.actions.setup.describe()
    const unread = this.#laptopProcess.findUnreadTexts(inputs, files)
    const state = { changes, deleted, machines, files, failed, pending, failsUnsimulated: true }
    const optional = { ...(unread && { unread }), ...(setup && { setup }) }
    const stepsDone = this.stepStatuses?.flatMap(({ step, doneAt }) => (doneAt ? step : []))
    return { objects, state: { ...state, ...optional, ...(stepsDone && { stepsDone }) } }
  }

  /** The URLs that programs on the user's computer wait for the host to download. */
  get pendingDownloads(): readonly string[] {
    return this.#laptopProcess.pendingDownloads
  }

  get downloadedIndexes(): ReadonlyMap<string, DownloadResponse> {
    return this.#laptopProcess.downloadedIndexes
  }

  /** The user's home directory. Undefined until the user's computer is first used. */
  get homeDirectory(): UserFiles | undefined {
    return this.laptop.homeDirectory
  }

  /** The bytes of a file in the user's home directory. Undefined if there is no such file. */
  readHomeFile(path: string): string | undefined {
    return this.laptop.read(path)
  }

  /**
   * Identifies the work that the cluster has not finished: one key for each rollout in progress,
   * starting pod and joining machine.
   */
  pendingObjects(): readonly string[] {
    return this.readiness.pending()
  }

  #machineStates(): LabState['machines'] {
    return this.#machineStateCache.states(this.observation.pods === true)
  }

  get #laptopProcess(): LaptopProcess {
    return this.sim.machine(outsideIp)?.process(laptopName)?.program as LaptopProcess
  }

  get laptop(): Laptop {
    return this.#laptopProcess.laptop
  }

  /** The highest revision that any etcd member has applied. Each API write increments it. */
  get revision(): number {
    return newestMember(this.sim, this.spec)?.revision ?? 0
  }

  /**
   * The etcd keys that changed after a revision. Empty if etcd no longer has the history since that
   * revision.
   */
  writtenSince(revision: number): string[] {
    const changes = newestMember(this.sim, this.spec)?.changesSince(revision) ?? []
    return changes.map(({ kv }) => kv.key)
  }

  /** All API objects, read directly from etcd. */
  objects(): readonly KubeObject[] {
    const stored = newestMember(this.sim, this.spec)?.peek('/registry/') ?? []
    return stored.map(({ value }) => value as KubeObject).filter((object) => object.metadata?.uid)
  }

  /** What works at this instant, what doesn't, and why. It only observes, and needs the extras. */
  diagnose(onlyId?: string): Diagnosis {
    return this.#createDiagnoser().diagnose(onlyId)
  }

  /** An image of the public registries. Undefined if they have none of that name. */
  publicImage(name: string) {
    const found = resolveImage(parseImageName(name), () => this.#machineDeps.extras().userland)
    return found.ok ? found.manifest.image : undefined
  }

  /** Like `diagnose`, but only for a display: it is reused while nothing has happened. */
  get recentDiagnosis(): Diagnosis {
    return this.#createDiagnoser().recent(this.apiHealth?.())
  }

  /** The results of the user's actions since its first use, which needs the extras. It only observes. */
  get results(): Results {
    this.#results ??= createResults(this.#machineDeps.extras().Results, this, {
      refusedWrites: () => this.actions.refusedWrites,
      edgeStop: () => this.requestObserver.edgeStops.latest,
      objects: () => this.objects(),
      facts: () => this.#createDiagnoser().facts({ api: undefined }),
      oldestVisit: () => this.traffic.oldestVisit,
    })
    return this.#results
  }

  #createDiagnoser(): Diagnoser {
    const { sim, spec } = this
    this.#diagnoser ??= new (this.#machineDeps.extras().Diagnoser)({
      sim,
      spec,
      requests: this.requestObserver,
      localPorts: this.#machineDeps.publicAddresses.localPorts,
      lastWriter: () => this.#machineDeps.writes.lastMember,
      state: () => {
        const machines = this.#machineStates()
        const deadlines = pendingDeadlines(sim, spec, machines)
        const state = { ...this.stateWith(machines, false), ...this.#laptopProcess.labState }
        return { ...state, deadlines, api: this.apiHealth?.() }
      },
    })
    return this.#diagnoser
  }

  /** Whether a Service has an endpoint that is ready, powered and listening. It only observes. */
  isServiceUp(service: Service): boolean {
    return isServiceUp(this.sim, this.spec, service)
  }

  machine(name: string): Machine | undefined {
    return this.sim.machine(name)
  }

  /** Whether every node is registered and Ready, and the control plane has elected its leaders. */
  ready(): boolean {
    return this.readiness.ready()
  }

  /**
   * Whether the lazily imported code (`extras.ts`) must be loaded by now: true once kubeadm has
   * created its first Deployment, CoreDNS. Without user input, that code first runs in a pod, whose
   * sandbox takes at least another 118 ms to start.
   */
  needsExtras(): boolean {
    const deployments = newestMember(this.sim, this.spec)?.peek('/registry/deployments/') ?? []
    return deployments.length > 0
  }

  /**
   * Whether kubeadm has finished installing the optional add-ons. Always true in a cluster without
   * them.
   */
  hasAddOns(): boolean {
    return this.readiness.hasAddOns()
  }

  /**
   * Creates a detector of when the cluster has settled. Its result depends only on what happens
   * after this call.
   */
  createSettleDetector(): { settled(): boolean } {
    return new Readiness(this.sim, this.spec)
  }

  /**
   * Whether the cluster has converged: nothing is in progress, and the API objects match the
   * machines' actual state.
   */
  settled(): boolean {
    return this.readiness.settled()
  }

  /**
   * Applies a lab command to the machines, the network or the provider. Returns an error message on
   * failure.
   */
  perform(command: LabCommand, mark?: ActionMark): string | undefined {
    // A step's start is not an action of the user, so it has no cause and no outcome.
    if (command.type === 'beginStep') {
      if (!this.stepStatuses) this.#laptopProcess.endStart()
      return void this.lessonSteps.begin(command)
    }
    if (command.type === 'finishExam') {
      return this.#lessonSteps ? this.#lessonSteps.finishExam() : 'no exam has begun'
    }
    if (command.type === 'closeShell') return void this.laptop.closeShell(command.session)
    if (command.type === 'openPage' || command.type === 'pressBrowser')
      return this.laptop.browser.perform(command)
    if (command.type === 'finishDownload') {
      return this.laptop.downloads.finish(command.url, command.result)
    }
    const perform = () => this.#perform(command)
    const error =
      command.type === 'writeFile' || command.type === 'writeDirectory'
        ? perform()
        : attemptCommand(this.sim.causes, { command, mark }, perform)
    this.actions.recordResult(labelOf(command), error)
    // A lesson's `ran()` counts a click, such as on a power button, like the typed command.
    const words = ['lab', command.type, ...('machine' in command ? [command.machine ?? ''] : [])]
    this.#commandLog?.recordProgram(words).finish(error === undefined ? 0 : 1)
    if (error === undefined) {
      this.#machineHistory.record(command)
      this.actions.setup.record(command)
    }
    this.#results?.onPerformed()
    this.onPerformed?.()
    return error
  }

  #perform(command: LabCommand): string | undefined {
    if (command.type === 'startTraffic') return this.traffic.start(command)
    if (command.type === 'stopTraffic') return this.traffic.stop(command.name)
    if (command.type === 'writeFile') return this.laptop.write(command.path, command.text, command)
    if (command.type === 'writeDirectory') {
      return this.laptop.writeDirectory(command.path, command.files)
    }
    const context = { machineDeps: this.#machineDeps, cloud: this.#cloud, split: this.#split }
    return perform({ sim: this.sim, ...context }, command)
  }

  /** Builds an image on the user's computer, and makes it available to every node. */
  build(command: BuildCommand): Future<BuildReport> {
    const { env } = this.outside
    const { extras, images } = this.#machineDeps
    env.causes.enter(commandStep(command))
    this.actions.setup.record(command)
    const report = env.spawn(extras().buildOwnImage(env, { sim: this.sim, images }, command))
    report.onDone(({ fault }) => this.actions.recordResult(labelOf(command), fault?.text))
    return this.actions.trackRunning(report)
  }

  /**
   * Sends a test HTTP request. Returns an error message if `from` names no machine or running pod.
   */
  request(from: string, url: string): Future<TrafficResponse> | string {
    return sendTraffic(this.trafficDeps, from, url)
  }

  /**
   * Returns the Tab completions for a line in a shell, without affecting the run. Undefined if no
   * such shell is open.
   */
  complete(request: CompletionRequest): Future<CompletionInspection> | undefined {
    return this.laptop.complete(request.shell, request.line)
  }

  /**
   * Returns the internal state of a machine or a pod, or the user's files. Undefined if the machine
   * or pod doesn't exist.
   */
  inspect(request: StateRequest): Inspection | undefined {
    if (request.kind === 'scripts') return this.scripts.inspect()
    if (request.kind === 'lines') return this.commandLog.outcomes.inspect(request.after)
    if (request.kind === 'gaps') return inspectGaps(this.sim.causes.gaps, request)
    if (request.kind === 'carryOver') return this.laptop.carryOver()
    if (request.kind === 'files') return this.laptop.homeFiles()
    if (request.kind === 'userObjects') return this.actions.userObjects()
    const { extras, requestLog, images } = this.#machineDeps
    if (isChartFilesRequest(request)) return extras().inspectChartFiles(this.homeDirectory, request)
    if (request.kind === 'recording') {
      const manifests = extras().exportManifests(this.actions.userObjects().objects)
      return { ...request, manifests, commands: this.actions.terminalCommands }
    }
    if (request.kind === 'apiRequests') return extras().inspectRequests(this.sim, requestLog)
    if (request.kind === 'configuration')
      return extras().inspectConfiguration(this.sim, this.spec, request)
    if (request.kind === 'image') return extras().inspectImage(this.sim, images, request.image)
    if (request.kind === 'raft') return extras().inspectRaft(this.sim, this.spec, requestLog)
    return inspect(this.sim, this.spec, request)
  }

  physicalState(): Omit<LabState, 'speed' | 'activity'> {
    const state = this.stateWith(this.#machineStates(), this.settled())
    const steps = this.stepStatuses
    const deadlines = pendingDeadlines(this.sim, this.spec, state.machines)
    const requests = this.#machineDeps.requests.counts.list(this.sim.now)
    return {
      ...state,
      ...this.#laptopProcess.labState,
      ...(requests && { requests }),
      ...(steps && { steps }),
      ...(deadlines.length > 0 && { deadlines }),
    }
  }

  /** Completes the lab's state around the two parts that depend on how and when a caller polls. */
  stateWith(machines: LabState['machines'], settled: boolean): ReplayableState {
    const provider = this.#cloud?.state(machines)
    const traffic = this.traffic.states()
    const observed = {
      machines,
      settled,
      provider,
      storage: this.storage?.state(),
      traffic,
      failedRequests: this.traffic.failedCount,
      split: this.#split.groups,
    }
    const state = physicalState(this.sim, this.spec, observed)
    const { settings } = this.#machineDeps.registries
    return settings.length > 0 ? { ...state, registries: settings } : state
  }
}
