import { registryPrefix } from '../../control-plane/apiserver/storage/keys'
import { compileCheck, statusOf } from '../../lab/lesson-checks/compile-check'
import { ExamProgress } from '../../lab/lesson-checks/exam-progress'
import type { ReplayableState } from '../../lab/lesson-checks/lab-value'
import { StepProgress } from '../../lab/lesson-checks/step-progress'
import type { StepChecks, StepStatus } from '../../lab/lessons/lesson-step'
import type { MachineState } from '../../lab/state'
import { type Micros, seconds } from '../../sim/time'
import type { CommandLog } from '../../terminal-tools/workstation/command-log'
import { MachineStateCache } from '../observe/machine-state-cache'
import { Readiness } from '../observe/readiness'
import { ClusterSources, type SourceCluster, type StepStart } from './check-sources'
import { EtcdReader } from './etcd-reader'
import { formatValue } from './format-value'
import { recordMachines } from './machine-damage'

/** The part of a `Cluster` that checks read. */
interface CheckedCluster extends SourceCluster {
  readonly commandLog: CommandLog
  stateWith(machines: readonly MachineState[], settled: boolean): ReplayableState
}

const checkInterval: Micros = seconds(1)

/**
 * Evaluates the checks of a lesson's current step at every whole second. It only reads, and nothing
 * that it reads depends on the page or the speed, so a replay gives the same results.
 */
export class LessonSteps {
  /** One status for each step that has begun. The list is replaced when a status changes. */
  statuses: readonly StepStatus[] = []
  readonly #cluster: CheckedCluster
  readonly #etcd: EtcdReader
  /** Separate from the page's cache, which has each machine's pods only while the page shows them. */
  readonly #machineStateCache: MachineStateCache
  /** Undefined until the first step begins. */
  #start: StepStart | undefined
  /** Undefined unless the current step is an exam. */
  #exam: ExamProgress | undefined

  constructor(cluster: CheckedCluster) {
    this.#cluster = cluster
    this.#etcd = new EtcdReader(cluster.sim, cluster.spec)
    this.#machineStateCache = new MachineStateCache(cluster.sim)
  }

  /** Begins a step, which ends the previous one. */
  begin(checks: StepChecks): void {
    const { sim, spec } = this.#cluster
    const state = this.#state(false)
    const machines = state.machines.flatMap(({ id }) => sim.machine(id) ?? [])
    const readsDamage = JSON.stringify(checks).includes('machineDamage')
    const start = {
      keys: this.#etcd.list(registryPrefix),
      state,
      machineDamage: readsDamage ? recordMachines(machines) : undefined,
      histories: new Map(),
    }
    this.#start = start
    this.#cluster.commandLog.clear()
    const all = [checks.goals, checks.mistakes, checks.choices]
    // The detector must be polled every second, which is wasted unless a check reads its result.
    const readsSettled = all.flat().some((check) => check.includes('settled'))
    const detector = readsSettled || checks.tasks ? new Readiness(sim, spec) : undefined
    const sources = this.#sources()
    const [goals = [], mistakes = [], choices = []] = all.map((list) =>
      list.map((check) => compileCheck(check, sources)),
    )
    const compile = (source: string) => {
      const check = compileCheck(source, sources)
      return () => statusOf(check)
    }
    const shown = checks.shown?.map(compile)
    const tasks = checks.tasks?.map((task) => ({
      goals: task.goals.map(compile),
      mistakes: task.mistakes.map(compile),
    }))
    this.#exam = tasks && new ExamProgress(checks.step, sim.now, tasks)
    const progress = this.#exam ?? new StepProgress(checks.step, sim.now)
    const index = this.statuses.length
    this.statuses = [...this.statuses, progress.status]
    const evaluate = () => {
      if (this.#start !== start) return
      const isSettled = detector?.settled() ?? false
      sources.refresh(isSettled)
      if (progress instanceof ExamProgress) progress.update(sim.now, isSettled)
      else {
        progress.update(sim.now, {
          goals: goals.map(statusOf),
          mistakes: mistakes.map(statusOf),
          choices: () => choices.map(statusOf),
          shown,
        })
      }
      const { status } = progress
      if (status !== this.statuses[index]) this.statuses = this.statuses.with(index, status)
      if (status.doneAt !== undefined) return
      sim.observeAt(sim.now - (sim.now % checkInterval) + checkInterval, evaluate)
    }
    evaluate()
  }

  /** True until the exam is judged, because a background job can outlive the student's shells. */
  get isExamRunning(): boolean {
    return this.#exam !== undefined && this.#exam.status.doneAt === undefined
  }

  /** Ends the current exam. Returns an error message if there is none. */
  finishExam(): string | undefined {
    if (!this.#exam) return 'no exam has begun'
    this.#exam.finish(this.#cluster.sim.now)
    this.statuses = this.statuses.with(-1, this.#exam.status)
    return undefined
  }

  /** Evaluates an expression of any type once, and formats its value for `lab eval`. */
  evaluate(source: string, isSettled: boolean): string | { readonly error: string } {
    const sources = this.#sources()
    sources.refresh(isSettled)
    const check = compileCheck(source, sources)
    const result = typeof check === 'string' ? { error: check } : check.evaluate()
    return 'error' in result ? result : formatValue(result.value)
  }

  #sources(): ClusterSources {
    return new ClusterSources({
      cluster: this.#cluster,
      etcd: this.#etcd,
      commands: this.#cluster.commandLog,
      start: this.#start,
      state: (isSettled) => this.#state(isSettled),
    })
  }

  #state(isSettled: boolean): ReplayableState {
    return this.#cluster.stateWith(this.#machineStateCache.states(true), isSettled)
  }
}
