import type { Container, HTTPGetAction } from '../../api/generated/core-v1'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { ContainerStatus, Cri, PodHttpResult } from '../runtime/cri'

/** Where probes and hooks go: the container and the pod's address. */
export interface ContainerTarget {
  readonly cri: Cri
  readonly container: Container
  readonly status: ContainerStatus
  readonly podIp: string
}

/** `invalid`: there was nothing to send the request to. */
export type HttpOutcome =
  | { readonly type: 'answer'; readonly status: number; readonly body: string }
  | { readonly type: 'failure' | 'invalid'; readonly error: string }

/** The request of an httpGet action, as the kubelet's probes and hooks send it. */
export function httpGet(
  action: HTTPGetAction,
  target: ContainerTarget,
  userAgent: string,
  timeout: Micros,
): Future<HttpOutcome> {
  const result = new Future<HttpOutcome>()
  const port = portNumber(action.port, target.container)
  if (port === 0) {
    result.resolve({ type: 'invalid', error: portError(action.port) })
    return result
  }
  const host = action.host || target.podIp
  const path = action.path?.startsWith('/') ? action.path : `/${action.path ?? ''}`
  const headers: { [name: string]: string } = { host: `${host}:${port}`, 'user-agent': userAgent }
  for (const { name, value } of action.httpHeaders ?? []) headers[name.toLowerCase()] = value
  const address = action.host === undefined || isLocal(action.host) ? undefined : action.host
  const request = { method: 'GET', path, headers, address }
  const { cri, status } = target
  cri.http(status.sandboxId, port, request, timeout).onDone((answer: PodHttpResult) => {
    if (answer.ok) {
      result.resolve({ type: 'answer', status: answer.status, body: answer.body })
      return
    }
    const url = `${(action.scheme ?? 'HTTP').toLowerCase()}://${host}:${port}${path}`
    const why =
      answer.error === 'refused'
        ? `dial tcp ${host}:${port}: connect: connection refused`
        : 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    result.resolve({ type: 'failure', error: `Get "${url}": ${why}` })
  })
  return result
}

/** The kubelet's own loopback leads to pods of the machine's network: to this one, if it is asked. */
const isLocal = (host: string) => host === '' || host === 'localhost' || host.startsWith('127.')

/** A port by number or by the name the container gave it; 0 when there is none. */
export function portNumber(port: number | string, container: Container): number {
  if (typeof port === 'number') return port
  const named = container.ports?.find((declared) => declared.name === port)?.containerPort
  return named ?? (/^\d+$/.test(port) ? Number(port) : 0)
}

/** What the kubelet says of a port whose name the container does not have. */
export const portError = (port: number | string): string =>
  `strconv.Atoi: parsing ${JSON.stringify(String(port))}: invalid syntax`
