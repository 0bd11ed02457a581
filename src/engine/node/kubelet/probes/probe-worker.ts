import type { Container, Probe } from '../../../api/generated/core-v1'
import type { Clock, Timer } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'
import type { ContainerTarget } from './http-get'
import { type ProbeOutcome, runProbe } from './probe-handler'
import {
  type ProbeHistory,
  type ProbeKind,
  type ProbeSummary,
  summarizeProbe,
} from './probe-summary'

/**
 * How long a probe reuses a success that the server still confirms. The control plane gets ten probes
 * a second, which would otherwise be most of an idle cluster's requests.
 */
const successReuseMax: Micros = seconds(60)

/** A probe's equal results in a row. */
export interface ProbeStreak {
  readonly ok: boolean
  readonly length: number
}

export interface ProbeListener {
  /** Called when a streak has reached its threshold, and changed the worker's result. */
  onChange(worker: ProbeWorker, streak: ProbeStreak): void
  /** Called when the worker has stored a result without a probe, which also syncs the pod. */
  onAssumedResult(): void
  /** Called for each failed probe, with the message of the Unhealthy event. */
  onFailure(container: Container, message: string): void
  /** Called for each probe that passed with a warning, with the message of the ProbeWarning event. */
  onWarning(container: Container, message: string): void
}

interface WorkerOptions {
  readonly container: Container
  readonly kind: ProbeKind
  readonly probe: Probe
  /** When the ticker starts, on the monotonic clock. */
  readonly startAt: Micros
}

/**
 * Runs one probe of a container, like `pkg/kubelet/prober/worker.go`. Its ticker belongs to the pod: it
 * starts before the container and outlives restarts, and `initialDelaySeconds` only skips ticks.
 * Ticks that could have no effect get no timer.
 */
export class ProbeWorker {
  readonly container: Container
  readonly kind: ProbeKind
  readonly #clock: Clock
  readonly #listener: ProbeListener
  readonly #probe: Probe
  readonly #period: Micros
  readonly #startAt: Micros
  /** The earliest tick that hasn't been used. The others follow it at whole periods. */
  #tickAt: Micros
  /** Undefined while a probe is in flight, or no tick could have an effect. */
  #timer: Timer | undefined
  #timerAt: Micros = 0
  #target: ContainerTarget | undefined
  #hasContainerStarted = false
  #isPassing: boolean | undefined
  #streak: ProbeStreak | undefined
  #history: ProbeHistory | undefined
  #isProbing = false
  #isStopped = false
  /** The last outcome that a probe of this target really had. */
  #last: { readonly at: Micros; readonly outcome: ProbeOutcome } | undefined

  constructor(clock: Clock, listener: ProbeListener, options: WorkerOptions) {
    this.#clock = clock
    this.#listener = listener
    this.container = options.container
    this.kind = options.kind
    this.#probe = options.probe
    this.#period = seconds(options.probe.periodSeconds || 10)
    this.#startAt = options.startAt
    this.#tickAt = options.startAt
  }

  /** Undefined until the container has been created. */
  get containerId(): string | undefined {
    return this.#target?.status.id
  }

  /** The result for the current instance of the container. Undefined if there is none yet. */
  get isPassing(): boolean | undefined {
    return this.#isPassing
  }

  get summary(): ProbeSummary {
    const runs = this.#target?.status.state === 'running'
    const hasRun = runs && this.#last !== undefined
    const summary = summarizeProbe(this.container, [this.kind, this.#probe], {
      nextAt: runs && this.#timer ? this.#timerAt : undefined,
      hasRun,
      streak: hasRun ? this.#streak : undefined,
    })
    const isFirst = !hasRun && summary.nextAt !== undefined
    return {
      ...summary,
      ...(isFirst && { firstTimer: { setting: this.#delaySetting, at: summary.nextAt } }),
      ...(this.#history && { history: this.#history }),
    }
  }

  /** The first probe waits for the first tick after the delay, so the longer of the two decides. */
  get #delaySetting(): string {
    const { initialDelaySeconds = 0 } = this.#probe
    return seconds(initialDelaySeconds) >= this.#period
      ? `initialDelaySeconds: ${initialDelaySeconds}`
      : `periodSeconds: ${this.#period / seconds(1)}`
  }

  /**
   * Passes the container as a pod sync has found it. `hasPassed` is true if a container that is new to
   * this worker is known to pass, as after a restart of the kubelet.
   */
  update(target: ContainerTarget, hasStarted: boolean, hasPassed: boolean): void {
    const isNew = target.status.id !== this.containerId
    if (isNew) {
      if (this.#isOnHold && this.#hasReachedThreshold) this.#streak = undefined
      this.#isPassing = hasPassed || undefined
    }
    // A call to a runtime that has died never returns.
    if (isNew || target.cri !== this.#target?.cri) {
      this.#isProbing = false
      this.#last = undefined
    }
    this.#target = target
    this.#hasContainerStarted = hasStarted
    if (this.isTriggeredBySync) this.#trigger()
    this.#schedule()
  }

  /** Whether each sync of the pod runs this probe: the readiness probe of an unready container. */
  get isTriggeredBySync(): boolean {
    const isDue = this.#hasContainerStarted && this.#target?.status.state === 'running'
    return this.kind === 'Readiness' && isDue && !this.#isPassing
  }

  stop(): void {
    this.#isStopped = true
    this.#schedule()
  }

  /** Restarts the ticker with an immediate tick. The prober's `manualTriggerCh`. */
  #trigger(): void {
    this.#tickAt = Math.max(this.#startAt, this.#clock.monotonic())
    if (this.#isPassing !== undefined) return
    this.#isPassing = false
    this.#listener.onAssumedResult()
  }

  /** Whether the result is final for this instance of the container. */
  get #isOnHold(): boolean {
    if (this.kind === 'Startup') return this.#isPassing !== undefined
    return this.kind === 'Liveness' && this.#isPassing === false
  }

  get #hasReachedThreshold(): boolean {
    const { successThreshold = 1, failureThreshold = 3 } = this.#probe
    const { ok, length = 0 } = this.#streak ?? {}
    return length >= (ok ? successThreshold : failureThreshold)
  }

  /** Returns how long ticks are still skipped. Undefined if they are until the next `update`. */
  #remainingDelay(): Micros | undefined {
    const status = this.#target?.status
    if (!status || this.#isStopped || this.#isProbing || this.#isOnHold) return undefined
    if (status.state !== 'running') return this.#isPassing === false ? undefined : 0
    if (this.kind !== 'Startup' && !this.#hasContainerStarted) return undefined
    // The prober reads the start from the pod's status, which has whole seconds.
    const age = this.#clock.wall() - (status.startedAt - (status.startedAt % seconds(1)))
    return this.#last ? 0 : Math.max(0, seconds(this.#probe.initialDelaySeconds ?? 0) - age)
  }

  /** Sets the timer for the next tick that has an effect. A tick since `busySince` is made up for. */
  #schedule(busySince?: Micros): void {
    this.#timer?.cancel()
    this.#timer = undefined
    const delay = this.#remainingDelay()
    if (delay === undefined) return
    const now = this.#clock.monotonic()
    this.#timerAt = Math.max(now, this.#tickFrom((busySince ?? now) + delay))
    this.#timer = this.#clock.after(this.#timerAt - now, this.#onTick, 'kubelet.probe')
  }

  /** Returns the first unused tick at or after a time. */
  #tickFrom(time: Micros): Micros {
    return (
      this.#tickAt + Math.max(0, Math.ceil((time - this.#tickAt) / this.#period)) * this.#period
    )
  }

  /** The worker's `doProbe`. */
  readonly #onTick = (): void => {
    const at = this.#clock.monotonic()
    const target = this.#target as ContainerTarget
    const last = this.#last
    this.#timer = undefined
    this.#tickAt = this.#tickFrom(at + 1)
    if (target.status.state !== 'running') {
      this.#isPassing = false
      this.#listener.onAssumedResult()
    } else if (last && at - last.at < successReuseMax && last.outcome.isStillHealthy?.()) {
      this.#record(last.outcome)
      this.#schedule()
    } else {
      this.#isProbing = true
      runProbe(this.#probe, target).onDone((outcome) => {
        const isCurrent = target.status.id === this.containerId && target.cri === this.#target?.cri
        if (this.#isStopped || !isCurrent) return
        this.#isProbing = false
        this.#last = { at, outcome }
        this.#record(outcome)
        this.#schedule(at)
      })
    }
  }

  #record({ result, message }: ProbeOutcome): void {
    const { kind, container } = this
    const listener = this.#listener
    if (result === 'unknown') {
      listener.onFailure(
        container,
        `${kind} probe errored and resulted in unknown state: ${message}`,
      )
      return
    }
    if (result === 'warning') listener.onWarning(container, `${kind} probe warning: ${message}`)
    const ok = result !== 'failure'
    this.#streak = { ok, length: this.#streak?.ok === ok ? this.#streak.length + 1 : 1 }
    this.#history = {
      count: (this.#history?.count ?? 0) + 1,
      successBits: ((this.#history?.successBits ?? 0) << 1) | Number(ok),
      lastFailure: ok ? this.#history?.lastFailure : message,
    }
    if (!ok) listener.onFailure(container, `${kind} probe failed: ${message}`)
    if (!this.#hasReachedThreshold || this.#isPassing === ok) return
    this.#isPassing = ok
    if (kind !== 'Liveness' || !ok) listener.onChange(this, this.#streak)
  }
}
