import type { Container, Probe } from '../../api/generated/core-v1'
import type { Micros } from '../../sim/time'
import { portNumber } from './http-get'

export type ProbeKind = 'Startup' | 'Liveness' | 'Readiness'

/** How one probe stands, for the lab. Virtual times in microseconds. */
export interface ProbePicture {
  readonly type: 'startup' | 'liveness' | 'readiness'
  /** `HTTP GET :80/`, `TCP :5432`, `exec cat /tmp/ok`, `gRPC :9000`. */
  readonly check: string
  /** Absent while none is planned: one is on its way, or its time has not come. */
  readonly nextAt?: Micros
  readonly periodMicros: Micros
  /** Results in a row; before the first, 0 and what the kubelet assumes. */
  readonly streak: number
  readonly passing: boolean
  /** The streak that would change, or has changed, the outcome. */
  readonly threshold: number
}

export interface ContainerPicture {
  readonly name: string
  readonly probes: readonly ProbePicture[]
  /** Before this the kubelet does not try to start it again. */
  readonly backOffUntil?: Micros
}

/** The probes that a container declares, in the order the kubelet begins them. */
export function probesOf(container: Container): readonly (readonly [ProbeKind, Probe])[] {
  const { startupProbe, livenessProbe, readinessProbe } = container
  const declared: [ProbeKind, Probe][] = []
  if (startupProbe) declared.push(['Startup', startupProbe])
  if (livenessProbe) declared.push(['Liveness', livenessProbe])
  if (readinessProbe) declared.push(['Readiness', readinessProbe])
  return declared
}

export function probePicture(
  container: Container,
  [kind, probe]: readonly [ProbeKind, Probe],
  now: {
    readonly nextAt: Micros | undefined
    readonly streak: { readonly ok: boolean; readonly length: number } | undefined
  },
): ProbePicture {
  const passing = now.streak?.ok ?? kind === 'Liveness'
  return {
    type: kind.toLowerCase() as ProbePicture['type'],
    check: checkOf(probe, container),
    ...(now.nextAt === undefined ? {} : { nextAt: now.nextAt }),
    periodMicros: (probe.periodSeconds ?? 10) * 1_000_000,
    streak: now.streak?.length ?? 0,
    passing,
    threshold: passing ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3),
  }
}

function checkOf(probe: Probe, container: Container): string {
  const { exec, httpGet, tcpSocket, grpc } = probe
  if (exec) return `exec ${(exec.command ?? []).join(' ')}`
  if (httpGet) {
    const { scheme = 'HTTP', port, path = '/' } = httpGet
    const rooted = path.startsWith('/') ? path : `/${path}`
    return `${scheme} GET ${httpGet.host ?? ''}:${portNumber(port, container)}${rooted}`
  }
  if (tcpSocket) return `TCP :${portNumber(tcpSocket.port, container)}`
  return `gRPC :${grpc?.port ?? 0}`
}
