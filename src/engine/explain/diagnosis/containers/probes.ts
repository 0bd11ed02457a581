// Why a running container isn't ready, or is killed by a probe.

import type { Event, Probe } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { isSystemNamespace } from '../../../lab/spec/system-namespaces'
import { seconds } from '../../../sim/time'
import type { DiagnosisContext } from '../context'
import { dependenciesReadyAt, dependencyVerdict } from '../network/calls'
import { stuck, waiting } from '../verdict'
import { actionMistake } from './actions'
import {
  answerTime,
  commandFields,
  commandLineOf,
  type PodContainer,
  silenceTime,
  statedDelay,
} from './containers'
import { lastErrorIn, recentLog, shortenLine } from './log-lines'
import { missingPage } from './missing-files'
import { namedPortSource } from './named-ports'
import { hiddenListener, type VolumeMistake, volumeMistake } from './volume-mistakes'

export type ProbeName = 'readiness' | 'liveness' | 'startup'

/** The kubelet syncs a pod again after this long or more, which restarts a readiness probe's ticker. */
const resyncSeconds = 60

export const isAbout = ({ spec }: PodContainer, { involvedObject }: Event): boolean =>
  involvedObject.fieldPath?.endsWith(`{${spec.name}}`) === true

export function portOf(
  { spec }: PodContainer,
  { httpGet, tcpSocket, grpc }: Probe,
): number | undefined {
  const { port } = httpGet ?? tcpSocket ?? grpc ?? {}
  return typeof port === 'string'
    ? spec.ports?.find(({ name }) => name === port)?.containerPort
    : port
}

/** Describes a probe that fails. `isCertain` if the answer shows a mistake, and not a slow start. */
export function probeFailure(
  context: DiagnosisContext,
  container: PodContainer,
  kind: ProbeName,
): { readonly verdict: Verdict; readonly isCertain: boolean } {
  const { pod, spec, path } = container
  const probe = spec[`${kind}Probe`] ?? {}
  const isOwn = (event: Event) =>
    event.reason === 'Unhealthy' &&
    isAbout(container, event) &&
    !!event.message?.toLowerCase().startsWith(kind)
  const { message = '' } = context.latestEvent(pod, isOwn) ?? {}
  const action =
    (['httpGet', 'tcpSocket', 'grpc', 'exec'] as const).find((one) => probe[one]) ?? 'exec'
  const cannotRun = message.includes('probe errored')
  const base = { type: 'probeFails', container: spec.name, probe: kind, cannotRun } as const
  const found = (isCertain: boolean, detail: string, ...field: string[]) => {
    const source = context.podSource(pod, [...path, `${kind}Probe`, ...field])
    return { isCertain, verdict: stuck({ ...base, detail }, source, message) }
  }
  const blame = ({ reason, fix, source }: VolumeMistake, lead = '') => ({
    isCertain: true,
    verdict: stuck({ ...base, detail: `${lead}, because ${reason}`, fix }, source, message),
  })
  const own =
    message && actionMistake(context, container, { probe: `${kind}Probe`, error: message })
  if (own) return blame(own)
  const [, status] = /statuscode: (\d+)/.exec(message) ?? []
  if (status) {
    const detail = `, which gets the status ${status} for ${probe.httpGet?.path ?? '/'}`
    const denial = recentLog(context, container)
      .match(/.*permission.*/gi)
      ?.join('\n')
    const mode = status === '403' && volumeMistake(context, container, denial)
    if (mode) return blame(mode, detail)
    const page = /^40[34]$/.test(status) && missingPage(context, container, { probe, status })
    if (page) {
      const { verdict } = found(true, `${detail}, because ${page.reason}`, action, 'path')
      const { source = verdict.source, isGuess } = page
      return { isCertain: true, verdict: { ...verdict, source, ...(isGuess && { isGuess }) } }
    }
    return status.startsWith('4') ? found(true, detail, action, 'path') : found(false, detail)
  }
  const port = portOf(container, probe)
  if (action !== 'exec' && port === undefined) {
    return found(true, ', which names a port that the container lacks', action, 'port')
  }
  if (/gave HTTP response to HTTPS/.test(message)) {
    return found(true, ', which uses HTTPS for a port with HTTP', action, 'scheme')
  }
  const { host } = probe.httpGet ?? probe.tcpSocket ?? {}
  if (host && !pod.spec.hostNetwork && !spec.ports?.some(({ hostPort }) => hostPort === port))
    return found(false, `, which calls ${host}. Without host, it calls the pod`, action, 'host')
  if (!/connection refused|failed to connect/.test(message)) {
    const isSlow = /deadline exceeded|timed out|timeout/i.test(message)
    const command = probe.exec?.command?.join(' ').slice(0, 60)
    return found(false, isSlow ? ', which times out' : command ? ` (${command})` : '')
  }
  const hidden = hiddenListener(context, pod, port)
  if (hidden) return blame(hidden)
  const sockets = context.machinery?.openPorts(pod) ?? []
  if (!host && sockets.some((one) => one.port === port && one.isLoopbackOnly))
    return found(true, `, because port ${port} is open only for localhost (127.0.0.1)`)
  const open = sockets.map((one) => one.port)
  const declared = spec.ports?.map(({ containerPort }) => containerPort) ?? []
  const others = open.length > 0 && pod.spec.containers.length === 1 ? open : declared
  if (others.length === 0 || others.includes(port as number)) {
    return found(false, `, because nothing has answered on port ${port}`)
  }
  const wrongPort = found(true, `, which asks port ${port} instead of ${others[0]}`, action, 'port')
  // If the probe refers to its port by name, the wrong number is in the container's `ports`.
  const { port: written } = probe.httpGet ?? probe.tcpSocket ?? {}
  const source = namedPortSource(context, pod, written) ?? wrongPort.verdict.source
  return { ...wrongPort, verdict: { ...wrongPort.verdict, source } }
}

/** Explains a container that runs, but hasn't passed its startup or its readiness probe. */
export function unreadyVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { pod, spec, status } = container
  const kind = spec.startupProbe && !status?.started ? 'startup' : 'readiness'
  const probe = spec[`${kind}Probe`]
  if (!probe) return undefined
  const { initialDelaySeconds = 0, periodSeconds = 10, successThreshold = 1 } = probe
  const figures = { container: spec.name, probe: kind } as const
  const startedAt = context.timeOf(status?.state?.running?.startedAt)
  const firstAt = startedAt + seconds(initialDelaySeconds)
  // The initial delay only skips ticks of the probe's timer, so the first probe can be up to a period later.
  const timer = context.machinery?.firstProbeTimer(pod, spec.name, kind)
  const tickAt = context.ifAhead(timer?.at)
  const mayShift =
    kind === 'readiness' && context.now < firstAt && initialDelaySeconds > resyncSeconds
  if (tickAt !== undefined || context.now < firstAt) {
    const until = (!mayShift && tickAt) || firstAt + seconds(periodSeconds)
    return waiting({ type: 'probeDelay', ...figures }, 'probeDelay', until, timer)
  }
  const { verdict, isCertain } = probeFailure(context, container, kind)
  const dependency = isCertain ? undefined : dependencyVerdict(context, container)
  if (dependency) return dependency
  const since = Math.max(
    firstAt,
    startedAt + statedDelay(pod),
    context.timeOf(readyCondition(pod)?.lastTransitionTime),
    isCertain ? firstAt : dependenciesReadyAt(context, container),
    // An add-on such as CoreDNS isn't ready until it has reached the API again.
    (isSystemNamespace(pod.metadata.namespace) && context.machinery?.disturbedAt()) || firstAt,
  )
  const passTime = seconds(periodSeconds * successThreshold)
  const allowed = seconds(kind === 'startup' ? periodSeconds * (probe.failureThreshold ?? 3) : 0)
  const timeLimit = isCertain
    ? answerTime
    : Math.max(silenceTime, 2 * passTime, allowed + answerTime)
  if (context.now > since + timeLimit) return verdict
  return waiting({ type: 'probing', ...figures }, 'start')
}

export function initVerdict(context: DiagnosisContext, container: PodContainer): Verdict {
  const { pod, spec, status } = container
  const cause = { type: 'initializing', container: spec.name } as const
  const startedAt = context.timeOf(status?.state?.running?.startedAt)
  const isPolling = /\b(until|while|for)\b|wait/.test(commandLineOf(spec))
  const dependency = isPolling ? dependencyVerdict(context, container) : undefined
  if (dependency) return dependency
  const since = Math.max(startedAt, dependenciesReadyAt(context, container))
  const isLate = context.now > since + statedDelay(pod, [spec]) + silenceTime
  if (!isLate) return waiting(cause, 'start')
  const [, test] = /\b(?:until|while !) ([^;\n]+)/.exec(commandLineOf(spec)) ?? []
  const log = isPolling ? context.machinery?.logTail(pod, spec.name, 'running') : undefined
  const evidence = { condition: test && shortenLine(test), logLine: lastErrorIn(log) }
  return stuck({ ...cause, ...evidence }, context.podSource(pod, ...commandFields(container)))
}
