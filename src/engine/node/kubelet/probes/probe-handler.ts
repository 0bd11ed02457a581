import type {
  Container,
  ExecAction,
  GRPCAction,
  Probe,
  TCPSocketAction,
} from '../../../api/generated/core-v1'
import { majorMinor } from '../../../api/machinery/releases'
import { Future } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { ExecResult } from '../../runtime/cri'
import { expandEnvReferences } from '../containers/container-config'
import {
  type ContainerTarget,
  type HttpGetOutcome,
  httpGet,
  portError,
  portNumber,
} from './http-get'

/**
 * The result of one probe. `unknown` means that the probe could not run, and counts as neither
 * success nor failure. `warning` counts as success.
 */
export interface ProbeOutcome {
  readonly result: 'success' | 'warning' | 'failure' | 'unknown'
  readonly message: string
  readonly isStillHealthy?: (() => boolean) | undefined
}

const outputMax = 10 * 1024
const userAgent = `kube-probe/${majorMinor}`

/**
 * Runs one exec, HTTP, gRPC or TCP probe, with the real kubelet's messages. The prober's
 * `runProbe`.
 */
export function runProbe(probe: Probe, target: ContainerTarget): Future<ProbeOutcome> {
  const timeout = seconds(probe.timeoutSeconds ?? 1)
  if (probe.exec) return execProbe(expandCommand(probe.exec, target.container), target, timeout)
  if (probe.httpGet)
    return mapFuture(httpGet(probe.httpGet, target, userAgent, timeout), httpOutcome)
  if (probe.grpc) return grpcProbe(probe.grpc, target, timeout)
  return tcpProbe(probe.tcpSocket ?? { port: 0 }, target, timeout)
}

/**
 * Expands `$(NAME)` from the container's `env` list alone, where a `valueFrom` entry is the empty
 * string. The kubelet's `ExpandContainerCommandOnlyStatic`.
 */
function expandCommand({ command = [] }: ExecAction, { env = [] }: Container): readonly string[] {
  const values = Object.fromEntries(env.map(({ name, value = '' }) => [name, value]))
  return command.map((word) => expandEnvReferences(word, values))
}

const serving: ProbeOutcome = { result: 'success', message: 'service healthy' }

/**
 * Sends a gRPC health check. A server that doesn't implement the health protocol counts as healthy
 * as long as it listens.
 */
function grpcProbe(
  { port, service = '' }: GRPCAction,
  target: ContainerTarget,
  timeout: Micros,
): Future<ProbeOutcome> {
  const { cri, status, podIp } = target
  const request = { protocol: 'grpc', session: 'probe', text: service }
  const response = cri.connectPort(status.sandboxId, port)?.onMessage?.(request, podIp)
  if (response === undefined) {
    const within = `within ${timeout / 1_000_000}s: context deadline exceeded`
    const message = `timeout: failed to connect service "${podIp}:${port}" ${within}`
    return mapFuture(tcpProbe({ port }, target, timeout), (outcome) =>
      outcome.result === 'success' ? serving : { ...outcome, message },
    )
  }
  const evaluate = (text: string): ProbeOutcome => {
    if (text === 'NOT_SERVING')
      return { result: 'failure', message: 'service unhealthy (responded with "NOT_SERVING")' }
    if (text !== 'SERVICE_UNKNOWN') return serving
    const why = 'rpc error: code = NotFound desc = unknown service'
    return { result: 'failure', message: `error: health rpc probe failed: ${why}` }
  }
  return response instanceof Future
    ? mapFuture(response, evaluate)
    : Future.resolved(evaluate(response))
}

function execProbe(
  command: readonly string[],
  { cri, status }: ContainerTarget,
  timeout: Micros,
): Future<ProbeOutcome> {
  const evaluate = ({ exitCode, output, error }: ExecResult): ProbeOutcome => {
    if (error !== undefined) return { result: 'unknown', message: error }
    if (exitCode === 124 && output === '') {
      const text = `command timed out: ${JSON.stringify(command.join(' '))} timed out after ${timeout / 1_000_000}s`
      return { result: 'failure', message: text }
    }
    return { result: exitCode === 0 ? 'success' : 'failure', message: output.slice(0, outputMax) }
  }
  return mapFuture(cri.exec(status.id, command, timeout), evaluate)
}

function httpOutcome(outcome: HttpGetOutcome): ProbeOutcome {
  if (outcome.type !== 'answer') {
    return { result: outcome.type === 'invalid' ? 'unknown' : 'failure', message: outcome.error }
  }
  const { status, body, isStillHealthy } = outcome
  if (status >= 200 && status < 300) return { result: 'success', message: body, isStillHealthy }
  if (status >= 300 && status < 400) {
    const message = `Probe terminated redirects, Response body: ${body.slice(0, outputMax)}`
    return { result: 'warning', message }
  }
  return { result: 'failure', message: `HTTP probe failed with statuscode: ${status}` }
}

function tcpProbe(
  action: TCPSocketAction,
  { cri, status, container, podIp }: ContainerTarget,
  timeout: Micros,
): Future<ProbeOutcome> {
  const port = portNumber(action.port, container)
  if (port === 0) return Future.resolved({ result: 'unknown', message: portError(action.port) })
  return mapFuture(
    cri.dial(status.sandboxId, { host: action.host || podIp, port }, timeout),
    (error) =>
      error === undefined
        ? { result: 'success', message: '' }
        : { result: 'failure', message: error },
  )
}

function mapFuture<A, B>(future: Future<A>, transform: (value: A) => B): Future<B> {
  const result = new Future<B>()
  future.onDone((value) => result.resolve(transform(value)))
  return result
}
