import type { TimerSetting } from '../../../api/deadline'
import type { Container, Probe } from '../../../api/generated/core-v1'
import type { Micros } from '../../../sim/time'
import { portNumber } from './http-get'

export type ProbeKind = 'Startup' | 'Liveness' | 'Readiness'

/** The current state of one probe, as the lab reports it. Times are virtual, in microseconds. */
export interface ProbeSummary {
  readonly type: 'startup' | 'liveness' | 'readiness'
  /**
   * A description of the probe's action: `HTTP GET :80/`, `TCP :5432`, `exec cat /tmp/ok` or `gRPC
   * :9000`.
   */
  readonly check: string
  /**
   * When the probe runs next. Absent if no run is scheduled, as when one is in flight or probing
   * has not started.
   */
  readonly nextAt?: Micros
  /** Whether the probe has checked the container's current run. */
  readonly hasRun: boolean
  /** The timer of that first check. Absent unless it is running. */
  readonly firstTimer?: TimerSetting
  readonly periodMicros: Micros
  /**
   * The number of consecutive equal results. Before the first result it is 0, and `passing` is the
   * kubelet's initial assumption.
   */
  readonly streak: number
  readonly passing: boolean
  /** The probe's `successThreshold` while it is passing, and its `failureThreshold` otherwise. */
  readonly threshold: number
  /** Undefined before the first result. */
  readonly history?: ProbeHistory
}

/** A probe's results in all runs of its container. The real kubelet keeps none. */
export interface ProbeHistory {
  readonly count: number
  /** A bit for each of the latest 32 results, set for a success. The lowest is the newest. */
  readonly successBits: number
  /** The message of the latest failure. Undefined if there was none. */
  readonly lastFailure: string | undefined
}

/** The probes and back-off of one container, as the lab reports them. */
export interface ContainerSummary {
  readonly name: string
  readonly probes: readonly ProbeSummary[]
  /**
   * The virtual time before which the kubelet does not try to start the container again. Absent if
   * it is not in back-off.
   */
  readonly backOffUntil?: Micros
  /** What the kubelet waits for while it stops the container. */
  readonly stopTimer?: TimerSetting
}

/** Returns the probes that a container declares, in the order in which the kubelet starts them. */
export function probesOf(container: Container): readonly (readonly [ProbeKind, Probe])[] {
  const { startupProbe, livenessProbe, readinessProbe } = container
  const declared: [ProbeKind, Probe][] = []
  if (startupProbe) declared.push(['Startup', startupProbe])
  if (livenessProbe) declared.push(['Liveness', livenessProbe])
  if (readinessProbe) declared.push(['Readiness', readinessProbe])
  return declared
}

export function summarizeProbe(
  container: Container,
  [kind, probe]: readonly [ProbeKind, Probe],
  progress: {
    readonly nextAt: Micros | undefined
    readonly hasRun?: boolean
    readonly streak: { readonly ok: boolean; readonly length: number } | undefined
  },
): ProbeSummary {
  const passing = progress.streak?.ok ?? kind === 'Liveness'
  return {
    type: kind.toLowerCase() as ProbeSummary['type'],
    check: describeAction(probe, container),
    ...(progress.nextAt === undefined ? {} : { nextAt: progress.nextAt }),
    hasRun: progress.hasRun === true,
    periodMicros: (probe.periodSeconds ?? 10) * 1_000_000,
    streak: progress.streak?.length ?? 0,
    passing,
    threshold: passing ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3),
  }
}

function describeAction(probe: Probe, container: Container): string {
  const { exec, httpGet, tcpSocket, grpc } = probe
  if (exec) return `exec ${(exec.command ?? []).join(' ')}`
  if (httpGet) {
    const { scheme = 'HTTP', port, path = '/' } = httpGet
    const absolutePath = path.startsWith('/') ? path : `/${path}`
    return `${scheme} GET ${httpGet.host ?? ''}:${portNumber(port, container)}${absolutePath}`
  }
  if (tcpSocket) return `TCP :${portNumber(tcpSocket.port, container)}`
  return `gRPC :${grpc?.port ?? 0}`
}
