// The jobs that a worker of the pool does. Each begins by replaying a history in a new engine.
import type { DirectoryFile } from '#engine/lab/inspections/charts'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type {
  Experiment,
  Report,
  TrialMeasurement,
  VisitOutcome,
  VisitTarget,
  WorkloadId,
} from './report'

export interface AppFiles {
  /** The directories to create on the user's computer. */
  readonly directories: readonly {
    readonly name: string
    readonly files: readonly DirectoryFile[]
  }[]
  /** The command line that applies them. Running it again is harmless. */
  readonly line: string
}

export interface Installation {
  readonly past: RunHistory
  /** One sentence for each object that the cluster refused, or whose kind it lacks. */
  readonly refused: readonly string[]
  /** The placeholders whose originals might run pods or route traffic. A subchart has no kind. */
  readonly inactive: readonly {
    readonly kind?: string
    readonly title: string
    readonly detail: string
  }[]
  /** The remedies that ran, and the obstacles that remain, in sentences. */
  readonly notes: readonly string[]
}

/** An app that works, while its visitors arrive. */
export interface Survey
  extends Pick<Report, 'start' | 'visit' | 'workloads' | 'untested' | 'stores' | 'omissions'> {
  /** All experiments, the likely worst of each kind first. */
  readonly experiments: readonly Experiment[]
  /** The UIDs of the user's pods at the end of the replay, sorted. */
  readonly replayedPods: readonly string[]
}

/** Why no experiment can run, in sentences for the user. */
export interface NoReport {
  readonly refusal: string
  /** True if the visits fail at an address that belongs to no Service, Ingress or Gateway. */
  readonly isUnknownAddress?: boolean
}

export interface SurveyOptions {
  /** A URL, or undefined for the app's main entrance. */
  readonly visit: VisitTarget | string | undefined
  /** Command lines that change the app first. */
  readonly lines?: readonly string[]
}

export interface MeasureOptions extends Pick<Survey, 'visit' | 'workloads' | 'stores'> {
  readonly experiment: Experiment
}

interface Trials {
  install: [AppFiles, Installation | NoReport]
  survey: [SurveyOptions, Survey | NoReport]
  measure: [MeasureOptions, VisitOutcome]
  /** Surveys a changed app, and lets a workload have an experiment's failure again. */
  repeat: [
    SurveyOptions & { readonly experiment: Experiment; readonly workload: WorkloadId },
    (TrialMeasurement & { readonly survey: Survey }) | NoReport,
  ]
}

export type TrialType = keyof Trials
export type TrialResult<T extends TrialType> = Trials[T][1]
export type Trial<T extends TrialType = TrialType> = {
  [Type in T]: Trials[Type][0] & {
    readonly type: Type
    readonly spec: ClusterSpec
    readonly past: RunHistory | undefined
  }
}[T]

/** A worker's reply to a trial. `error` means that its engine crashed. */
export type TrialReply = { readonly result: TrialResult<TrialType> } | { readonly error: string }

/** A Web Worker or a thread, which runs one trial at a time. */
export interface TrialWorker {
  run(trial: Trial): Promise<TrialReply>
  close(): void
}
