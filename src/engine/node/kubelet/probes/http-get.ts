import type { Container, HTTPGetAction } from '../../../api/generated/core-v1'
import { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import type { ContainerStatus, Cri, PodHttpResponse } from '../../runtime/cri'

/** The container that a probe or lifecycle hook runs against, with its pod's IP address. */
export interface ContainerTarget {
  readonly cri: Cri
  readonly container: Container
  readonly status: ContainerStatus
  readonly podIp: string
}

/**
 * The result of an httpGet action. `invalid` means that the named port doesn't exist, so no request
 * was sent.
 */
export type HttpGetOutcome =
  | ({ readonly type: 'answer' } & PodHttpResponse)
  | { readonly type: 'failure' | 'invalid'; readonly error: string }

/**
 * Sends the request of an httpGet action for a probe or lifecycle hook. Follows Kubernetes'
 * `pkg/probe/http`.
 */
export function httpGet(
  action: HTTPGetAction,
  target: ContainerTarget,
  userAgent: string,
  timeout: Micros,
): Future<HttpGetOutcome> {
  const result = new Future<HttpGetOutcome>()
  const port = portNumber(action.port, target.container)
  if (port === 0) {
    result.resolve({ type: 'invalid', error: portError(action.port) })
    return result
  }
  const host = action.host || target.podIp
  const path = action.path?.startsWith('/') ? action.path : `/${action.path ?? ''}`
  const scheme = (action.scheme ?? 'HTTP').toLowerCase()
  const url = `${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}${path}`
  const headers: { [name: string]: string } = { 'user-agent': userAgent, accept: '*/*' }
  for (const { name, value } of action.httpHeaders ?? []) {
    // An empty value removes a default header.
    if (value === '') delete headers[name.toLowerCase()]
    else headers[name.toLowerCase()] = value
  }
  target.cri.http(target.status.sandboxId, { url, headers }, timeout).onDone((response) => {
    result.resolve(
      response.ok ? { type: 'answer', ...response } : { type: 'failure', error: response.error },
    )
  })
  return result
}

/**
 * Resolves a port number or the name of a container port; 0 if the container has no port of that
 * name.
 */
export function portNumber(port: number | string, container: Container): number {
  if (typeof port === 'number') return port
  const named = container.ports?.find((declared) => declared.name === port)?.containerPort
  return named ?? (/^\d+$/.test(port) ? Number(port) : 0)
}

/** Returns the kubelet's error message for a port name that the container doesn't declare. */
export const portError = (port: number | string): string =>
  `strconv.Atoi: parsing ${JSON.stringify(String(port))}: invalid syntax`
