// Converts responses to results, and classifies errors like the `IsNotFound` family in
// apimachinery's `api/errors`.

import type { Status } from '../api/generated/meta-v1'
import { resourceNotFoundStatus } from '../api/machinery/status'
import type { CallFailure } from '../sim/network'
import type { ApiError, ApiRequest, ApiResponse, Result } from './request'
import type { SyncResult } from './work-queue'

const failureMessages: Record<CallFailure | 'closed', string> = {
  refused: 'connect: connection refused',
  reset: 'read: connection reset by peer',
  timeout: 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
  'no route': 'connect: no route to host',
  dropped: 'i/o timeout',
  closed: 'unexpected EOF',
}

const handshakeFailure = 'tls: failed to verify certificate'

/** The Status for a request that got no response, with the error message of Go's HTTP client. */
export function networkFailureStatus(
  request: ApiRequest,
  server: string,
  failure: CallFailure | 'closed',
): Status {
  // Only a pod's requests are dropped, and a pod knows the API server by its Service.
  const address = failure === 'dropped' ? '10.96.0.1:443' : server
  const dialPrefix = /refused|no route|dropped/.test(failure) ? `dial tcp ${address}: ` : ''
  const reason = failure === 'timeout' ? 'Timeout' : 'ServiceUnavailable'
  return { ...urlErrorStatus(request, address, `${dialPrefix}${failureMessages[failure]}`), reason }
}

/** The Status for a request that the client didn't send because it rejected the server's certificate. */
export function handshakeFailureStatus(request: ApiRequest, server: string, error: string): Status {
  return urlErrorStatus(request, server, `${handshakeFailure}: ${error}`)
}

/** Go's `url.Error`. */
function urlErrorStatus(request: ApiRequest, server: string, error: string): Status {
  const verb = `${request.method[0]}${request.method.slice(1).toLowerCase()}`
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    reason: 'ServiceUnavailable',
    message: `${verb} "https://${server}${request.path}": ${error}`,
    code: 0,
  }
}

export function resultOf<T>(response: ApiResponse): Result<T> {
  if (response.status >= 200 && response.status < 300) {
    return { ok: true, value: response.body as T }
  }
  const isPlain404 = response.status === 404 && typeof response.body === 'string'
  const status = isPlain404 ? resourceNotFoundStatus() : (response.body as Status)
  const error: ApiError = {
    code: response.status,
    reason: status.reason ?? '',
    message: status.message ?? '',
    status,
  }
  return { ok: false, error }
}

const genericMessages: { readonly [code: number]: string } = {
  404: 'the server could not find the requested resource',
  503: 'the server is currently unable to handle the request',
}

/**
 * Returns client-go's message for a failed request to an aggregated API. If the API is missing or
 * unavailable, the response has no Status, and the message quotes `subject`, such as
 * `get pods.metrics.k8s.io`.
 */
export function aggregatedErrorMessage(
  { code, message }: Pick<ApiError, 'code' | 'message'>,
  subject: string,
): string {
  const generic = genericMessages[code] ?? `the server responded with the status code ${code}`
  return message === '' || message === generic ? `${generic} (${subject})` : message
}

/** Returns an error that the component found itself, for a sync to fail with. */
export function localError(message: string): ApiError {
  return { code: 0, reason: '', message, status: { metadata: {}, status: 'Failure', message } }
}

/** Returns the result of a sync that failed for another reason than an API error. */
export const syncError = (message: string): { ok: false; error: ApiError } => ({
  ok: false,
  error: localError(message),
})

export const isNotFound = (error: ApiError): boolean => error.reason === 'NotFound'
export const isConflict = (error: ApiError): boolean => error.reason === 'Conflict'
export const isAlreadyExists = (error: ApiError): boolean => error.reason === 'AlreadyExists'
/** Whether either side refused the other's credentials, or the client lacks a permission. */
export const isRefused = ({ code, message }: ApiError): boolean =>
  code === 401 || code === 403 || (code === 0 && message.includes(handshakeFailure))
export const isInvalid = (error: ApiError): boolean => error.reason === 'Invalid'
/**
 * Whether the server has not yet reached the requested resourceVersion (`Too large resource
 * version`). Any 504 counts.
 */
export const isResourceVersionTooLarge = (error: ApiError): boolean => error.code === 504
/** Whether the requested resourceVersion is no longer in the server's history. */
export const isExpired = (error: ApiError): boolean =>
  error.reason === 'Expired' || error.reason === 'Gone'

/** Parses a `Warning` header into its messages. */
export function parseWarningHeader(header = ''): string[] {
  const quoted = header.matchAll(/299 - "((?:[^"\\]|\\.)*)"/g)
  return [...quoted].map(([, text = '']) => text.replace(/\\(.)/g, '$1'))
}

/** Treats NotFound as success, because a deleted object needs no more work. */
export const ignoreNotFound = (result: SyncResult): SyncResult =>
  result.ok || isNotFound(result.error) ? { ok: true } : result
