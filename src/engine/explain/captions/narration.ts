// Turns a run's steps into captions. The captions depend only on the steps, so they are the same at
// every speed and in every replay.

import type { Node } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import { refusalOf, type Write, writeOf } from '../../client/causes'
import type { LabCommand } from '../../lab/commands/commands'
import { formatCount } from '../../lab/explanations/words'
import type {
  HistoryInspection,
  HistoryRequest,
  IncidentsInspection,
} from '../../lab/inspections/history'
import type { CauseRecord, CauseStep } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import { AutoscalerNarrator } from './autoscalers'
import { BarePodNarrator } from './bare-pods'
import { Bottlenecks } from './bottlenecks'
import type { CaptionList } from './caption-list'
import type { ClusterFacts, Visit } from './cluster-facts'
import { ComponentNarrator } from './components'
import { Context } from './context'
import { EtcdNarrator } from './etcd'
import { FaultNarrator } from './faults'
import { RunRecorder } from './history'
import { HotLoopFilter } from './hot-loops'
import { JobNarrator } from './jobs'
import { KubeadmNarrator } from './kubeadm'
import { KubeletNarrator } from './kubelets'
import { LeaderNarrator } from './leaders'
import { LostPodNarrator } from './lost-pods'
import type { Narrator } from './narrator'
import { NoSchedulerNarrator } from './no-scheduler'
import { NodeNarrator } from './nodes'
import { indexedKindOf } from './object-index'
import { PressureNarrator } from './pressure'
import { ProviderNarrator } from './provider'
import { narrateRefusal } from './refusals'
import { RestartNarrator } from './restarts'
import { narrateScriptStep } from './scripts'
import { ServiceNarrator } from './services'
import { StorageNarrator } from './storage'
import { StorageWaitNarrator } from './storage-waits'
import { narrateUserWrite } from './user-writes'
import { WorkloadNarrator } from './workloads'

/** The id of the step `boot`, which is the first of every run. */
const bootStep = 1

function createNarrators(context: Context<ClusterFacts>): readonly Narrator[] {
  // Captions of the same step keep this order, so a cause is listed before its effects.
  return [
    new FaultNarrator(context),
    new KubeadmNarrator(context),
    new EtcdNarrator(context),
    new ComponentNarrator(context),
    new LeaderNarrator(context),
    new ProviderNarrator(context),
    new NodeNarrator(context),
    new KubeletNarrator(context),
    new PressureNarrator(context),
    new StorageNarrator(context),
    new StorageWaitNarrator(context),
    new LostPodNarrator(context),
    new RestartNarrator(context),
    new AutoscalerNarrator(context),
    new WorkloadNarrator(context),
    new BarePodNarrator(context),
    new JobNarrator(context),
    new NoSchedulerNarrator(context),
    new ServiceNarrator(context),
  ]
}

/** Writes the captions and the history of one run, from the moment of its construction on. */
export class Narration {
  readonly bottlenecks: Bottlenecks
  readonly #context: Context<ClusterFacts>
  readonly #hotLoops: HotLoopFilter
  readonly #history: RunRecorder
  #narrators: readonly Narrator[]
  /** A lab command that the cluster is still performing, followed by the steps that it has caused. */
  readonly #deferred: CauseStep[] = []
  /** The Nodes that have become Ready during the boot. */
  readonly #bootedNodes = new Set<string>()
  /** The Raft index of the latest write. */
  #raftIndex = 0

  constructor(record: CauseRecord, facts: ClusterFacts, now: Micros) {
    const context = new Context(record, facts)
    this.#context = context
    this.#hotLoops = new HotLoopFilter(context)
    this.#history = new RunRecorder(context)
    this.bottlenecks = new Bottlenecks(context)
    this.#narrators = [...createNarrators(context), this.#history, this.bottlenecks]
    this.#loadObjects(facts.objects(), now)
    record.subscribe((step) => {
      if (this.#deferred.length > 0 || isPerformed(step)) this.#deferred.push(step)
      else this.#narrate(step)
    })
  }

  get captions(): CaptionList {
    return this.#context.captions
  }

  inspect(request: HistoryRequest, now: Micros): HistoryInspection | IncidentsInspection {
    if (request.kind === 'history')
      return this.#history.inspect(request.workload, now, this.bottlenecks.waitMicros)
    const overloads = this.bottlenecks.phases.map((phase) => ({ ...phase }))
    const phases = [...this.#context.facts.phases(), ...overloads].sort((a, b) => a.from - b.from)
    return { kind: 'incidents', phases, outages: this.#context.facts.outages() }
  }

  addVisit(visit: Visit): void {
    this.#history.onVisit(visit)
  }

  /** Brings the captions up to `now`. Call it after each lab command, and before reading them. */
  update(now: Micros): void {
    if (this.#deferred.length > 0) for (const step of this.#deferred.splice(0)) this.#narrate(step)
    this.#context.runTimers(now)
  }

  /** Passes the objects that exist already to the narrators, as if the boot had just created them. */
  #loadObjects(objects: readonly KubeObject[], time: Micros): void {
    const context = this.#context
    const origin = { actor: '', verb: 'create', machine: '', because: [], decision: undefined }
    const step: CauseStep = { ...origin, id: bootStep, time }
    context.now = time
    context.step = bootStep
    const isPod = ({ kind }: KubeObject) => kind === 'Pod'
    for (const after of [...objects.filter((object) => !isPod(object)), ...objects.filter(isPod)]) {
      this.#narrateWrite({ before: undefined, after }, step)
    }
    if (this.#haveNodesBooted()) this.#finishBoot()
  }

  #narrate(step: CauseStep): void {
    const context = this.#context
    context.runTimers(step.time)
    context.now = step.time
    context.step = step.id
    // If some Nodes never become Ready, the user's first action ends the boot.
    if (step.actor === 'user' && step.verb !== 'boot') context.isMuted = false
    if (step.verb === 'initCluster') this.#forgetCluster()
    this.#hotLoops.add(step)
    const write = writeOf(step)
    const refusal = refusalOf(step)
    if (refusal) {
      if (step.actor === 'user') narrateRefusal(context, refusal, step)
    } else if (write) {
      this.#detectRestore(write)
      this.#narrateWrite(write, step)
      if (step.actor === 'user' && context.captionedStep !== step.id) {
        narrateUserWrite(context, write, step)
      }
      if (context.isMuted && step.object?.kind === 'Node' && this.#haveNodesBooted()) {
        this.#finishBoot()
      }
    } else if (isPerformed(step)) {
      for (const narrator of this.#narrators) narrator.onCommand?.(step.detail as LabCommand, step)
    } else for (const narrator of this.#narrators) narrator.onAction?.(step)
    if (step.pod && context.captionedStep !== step.id) narrateScriptStep(context, step)
  }

  #forgetCluster(): void {
    const context = this.#context
    context.index.replace(context.facts.objects())
    context.leaders.clear()
    this.#raftIndex = 0
    this.#narrators = [...createNarrators(context), this.#history, this.bottlenecks]
  }

  /** Detects an etcd restore, which changes objects without writes. It starts a new Raft log, so the index drops. */
  #detectRestore({ commit }: Write): void {
    const isRestored = commit.raftIndex < this.#raftIndex
    this.#raftIndex = commit.raftIndex
    if (!isRestored) return
    const context = this.#context
    context.index.replace(context.facts.objects())
    const text = "etcd's data was deleted or replaced. Anything that isn't in its new data is lost."
    context.add({ tone: 'warn', reason: 'Restored', mark: 'recovery', text, isUndiagnosed: true })
  }

  #narrateWrite({ before, after }: Pick<Write, 'before' | 'after'>, step: CauseStep): void {
    const context = this.#context
    const object = (after ?? before) as KubeObject
    const kind = indexedKindOf(object)
    if (!kind) return
    context.index.update(object, after)
    if (context.isMuted && kind === 'Node' && isReady(object as Node)) {
      this.#bootedNodes.add(object.metadata.name)
    }
    const change = { kind, object, before, after, step }
    for (const narrator of this.#narrators) narrator.onWrite?.(change)
  }

  #haveNodesBooted(): boolean {
    const { size } = this.#bootedNodes
    return size > 0 && size >= this.#context.facts.countMachines().nodes
  }

  #finishBoot(): void {
    const context = this.#context
    const { facts } = context
    const masters = formatCount(facts.masterCount, 'master')
    const { workers, nodes } = facts.countMachines()
    const size = facts.hasUntaintedMasters
      ? formatCount(nodes, 'node')
      : `${masters}, ${formatCount(workers, 'worker')}`
    const text = `The cluster is ready: ${size}.`
    context.isMuted = false
    context.add({ tone: 'good', reason: 'Ready', mark: 'recovery', text })
  }
}

/** Whether a step is a lab command that `Cluster.perform` applies at once. */
function isPerformed({ actor, verb, detail }: CauseStep): boolean {
  const isCommand = actor === 'user' && (detail as LabCommand | undefined)?.type === verb
  return isCommand && verb !== 'buildImage' && verb !== 'request' && verb !== 'typeLine'
}
