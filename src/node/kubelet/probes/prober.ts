import type { Container, Probe } from '../../../api/generated/core-v1'
import type { Clock, Timer } from '../../../sim/process'
import { type Micros, seconds } from '../../../sim/time'
import type { Cri } from '../../runtime/cri'
import type { ProbeState } from '../pod-view'
import type { ContainerTarget } from './http-get'
import { type ProbeOutcome, runProbe } from './probe-handler'
import { type ProbeKind, type ProbeSummary, probesOf, summarizeProbe } from './probe-summary'

/**
 * How long a probe reuses a success that the server still confirms. The control plane gets ten probes
 * a second, which would otherwise be most of an idle cluster's requests.
 */
const successReuseMax: Micros = seconds(60)

/** The results in a row that took a probe over its success or failure threshold. */
export interface ProbeVerdict {
  readonly kind: ProbeKind
  readonly ok: boolean
  readonly length: number
}

export interface ProbeListener {
  /** Called when the container's `started`, `ready` or `unhealthy` state changes. */
  onChange(verdict: ProbeVerdict | undefined): void
  /** Called for each failed probe, with the message of the Unhealthy event. */
  onFailure(message: string): void
  /** Called for each probe that passed with a warning, with the message of the ProbeWarning event. */
  onWarning(message: string): void
}

/**
 * Runs the probes of one running container, each on its own timer, like the prober's workers
 * (`pkg/kubelet/prober/worker.go`). Containers without probes have no instance.
 */
export class ContainerProbes {
  readonly #clock: Clock
  readonly #target: ContainerTarget
  readonly #listener: ProbeListener
  readonly #timers = new Map<ProbeKind, Timer>()
  /** When each scheduled probe runs next, on the monotonic clock. */
  readonly #nextAt = new Map<ProbeKind, Micros>()
  readonly #streaks = new Map<ProbeKind, { ok: boolean; length: number }>()
  /** The startup probe's initial delay, which also holds if that probe is skipped. */
  readonly #delayMinSeconds: number = 0
  #state: ProbeState
  #stopped = false
  #terminating = false

  constructor(
    clock: Clock,
    target: ContainerTarget,
    listener: ProbeListener,
    initialState: ProbeState,
  ) {
    this.#clock = clock
    this.#target = target
    this.#listener = listener
    this.#state = initialState
    const { startupProbe } = target.container
    if (initialState.started) this.#delayMinSeconds = startupProbe?.initialDelaySeconds ?? 0
    if (startupProbe && !initialState.started) this.#start('Startup', startupProbe)
    else this.#startLivenessAndReadiness(target.container)
  }

  /** The name of the probed container. */
  get container(): string {
    return this.#target.container.name
  }

  /**
   * The runtime that the probes call. Calls to a runtime that has died never return, so the probes
   * are replaced when it restarts.
   */
  get cri(): Cri {
    return this.#target.cri
  }

  get state(): ProbeState {
    return this.#state
  }

  /**
   * Runs the readiness probe of an unready container without waiting for its period. Called on each
   * pod sync.
   */
  probeReadinessNow(): void {
    const probe = this.#target.container.readinessProbe
    const timer = this.#timers.get('Readiness')
    if (!probe || this.#state.ready || !this.#nextAt.has('Readiness')) return
    timer?.cancel()
    this.#start('Readiness', probe)
  }

  /** Stops the startup and liveness probes of a terminating pod. The readiness probe continues. */
  terminate(): void {
    this.#terminating = true
    for (const kind of ['Startup', 'Liveness'] as const) {
      this.#timers.get(kind)?.cancel()
      this.#nextAt.delete(kind)
    }
  }

  stop(): void {
    this.#stopped = true
    for (const timer of this.#timers.values()) timer.cancel()
    this.#timers.clear()
    this.#nextAt.clear()
  }

  /** Returns the state of each declared probe, for the lab. */
  summaries(): ProbeSummary[] {
    const { container } = this.#target
    return probesOf(container).map((declared) => {
      const [kind] = declared
      const progress = { nextAt: this.#nextAt.get(kind), streak: this.#streaks.get(kind) }
      return summarizeProbe(container, declared, progress)
    })
  }

  #startLivenessAndReadiness(container: Container): void {
    if (container.livenessProbe) this.#start('Liveness', container.livenessProbe)
    if (container.readinessProbe) this.#start('Readiness', container.readinessProbe)
    else if (!this.#state.ready) this.#set({ ready: true })
  }

  #start(kind: ProbeKind, probe: Probe): void {
    const age = this.#clock.wall() - this.#target.status.startedAt
    const delay = seconds(Math.max(probe.initialDelaySeconds ?? 0, this.#delayMinSeconds))
    this.#schedule(kind, Math.max(0, delay - age), () => this.#run(kind, probe))
  }

  #schedule(kind: ProbeKind, delay: Micros, action: () => void): void {
    const timer = this.#clock.after(delay, action, 'kubelet.probe')
    this.#timers.set(kind, timer)
    this.#nextAt.set(kind, this.#clock.monotonic() + delay)
  }

  #run(kind: ProbeKind, probe: Probe): void {
    const startedAt = this.#clock.monotonic()
    this.#nextAt.delete(kind)
    runProbe(probe, this.#target).onDone((outcome) => {
      if (this.#stopped || (this.#terminating && kind !== 'Readiness')) return
      this.#recordResult(kind, probe, outcome)
      if (this.#stopped || !this.#shouldContinue(kind)) return
      const elapsed = this.#clock.monotonic() - startedAt
      const period = seconds(probe.periodSeconds ?? 10)
      const repeat = (): void => {
        const isRecent = this.#clock.monotonic() - startedAt < successReuseMax
        if (isRecent && outcome.isStillHealthy?.()) {
          this.#schedule(kind, period, repeat)
          this.#recordResult(kind, probe, outcome)
        } else this.#run(kind, probe)
      }
      this.#schedule(kind, Math.max(0, period - elapsed), repeat)
    })
  }

  #shouldContinue(kind: ProbeKind): boolean {
    if (this.#state.unhealthy) return kind === 'Readiness'
    return kind !== 'Startup' || !this.#state.started
  }

  #recordResult(kind: ProbeKind, probe: Probe, outcome: ProbeOutcome): void {
    const { result, message } = outcome
    if (result === 'unknown') {
      this.#listener.onFailure(`${kind} probe errored and resulted in unknown state: ${message}`)
      return
    }
    if (result === 'warning') this.#listener.onWarning(`${kind} probe warning: ${message}`)
    const ok = result !== 'failure'
    const before = this.#streaks.get(kind)
    const length = before?.ok === ok ? before.length + 1 : 1
    this.#streaks.set(kind, { ok, length })
    if (!ok) this.#listener.onFailure(`${kind} probe failed: ${message}`)
    if (ok && length >= (probe.successThreshold ?? 1)) this.#succeed({ kind, ok, length })
    if (!ok && length >= (probe.failureThreshold ?? 3)) this.#fail({ kind, ok, length })
  }

  #succeed(verdict: ProbeVerdict): void {
    const { kind } = verdict
    if (kind === 'Readiness' && !this.#state.ready) this.#set({ ready: true }, verdict)
    if (kind !== 'Startup') return
    this.#set({ started: true }, verdict)
    this.#startLivenessAndReadiness(this.#target.container)
  }

  #fail(verdict: ProbeVerdict): void {
    const { kind } = verdict
    if (kind === 'Readiness') this.#set({ ready: false }, verdict)
    else this.#set({ unhealthy: kind === 'Liveness' ? 'liveness' : 'startup' }, verdict)
  }

  #set(change: Partial<ProbeState>, verdict?: ProbeVerdict): void {
    const next = { ...this.#state, ...change }
    const { started, ready, unhealthy } = this.#state
    if (next.started === started && next.ready === ready && next.unhealthy === unhealthy) return
    this.#state = next
    this.#listener.onChange(verdict)
  }
}

/**
 * Returns a container's probe state before the first probe. `wasReady` is true if its last reported
 * status was ready, as after a kubelet restart.
 */
export function initialProbeState(container: Container, wasReady: boolean): ProbeState {
  const { startupProbe, readinessProbe } = container
  return {
    started: startupProbe === undefined || wasReady,
    ready: startupProbe || readinessProbe ? wasReady : true,
    unhealthy: undefined,
  }
}
