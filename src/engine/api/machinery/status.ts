// Constructors of Status objects, with the messages of apimachinery's `api/errors`.

import { goQuote } from '../../std/go-text'
import type { Status, StatusCause, StatusDetails } from '../generated/meta-v1'

/** A plural resource name or a kind, with its API group. The empty string is the core group. */
export interface GroupName {
  readonly group: string
  readonly name: string
}

/** The name of a resource or kind in error messages: `pods`, `deployments.apps`. */
function qualifiedName(resource: GroupName): string {
  return resource.group === '' ? resource.name : `${resource.name}.${resource.group}`
}

/** Builds a failure Status, with its fields in the API server's order. */
export function failure(
  code: number,
  reason: string,
  message: string,
  details?: StatusDetails,
): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason === '' ? undefined : { reason }),
    ...(details === undefined ? undefined : { details }),
    code,
  }
}

function detailsOf(resource: GroupName, name: string): StatusDetails {
  return {
    ...(name === '' ? undefined : { name }),
    ...(resource.group === '' ? undefined : { group: resource.group }),
    ...(resource.name === '' ? undefined : { kind: resource.name }),
  }
}

/** The 404 for a missing object: `pods "x" not found`. */
export function notFoundStatus(resource: GroupName, name: string): Status {
  const message = `${qualifiedName(resource)} ${goQuote(name)} not found`
  return failure(404, 'NotFound', message, detailsOf(resource, name))
}

/**
 * The 404 for a path that matches no resource: `the server could not find the requested resource`.
 */
export function resourceNotFoundStatus(): Status {
  return failure(404, 'NotFound', 'the server could not find the requested resource', {})
}

/** The 409 for a name that is taken: `pods "x" already exists`. */
export function alreadyExistsStatus(resource: GroupName, name: string): Status {
  const message = `${qualifiedName(resource)} ${goQuote(name)} already exists`
  return failure(409, 'AlreadyExists', message, detailsOf(resource, name))
}

/**
 * The 409 for a create with `generateName` whose generated names were all taken. The client may
 * retry after a second.
 */
export function generateNameConflictStatus(resource: GroupName, name: string): Status {
  const subject = `${qualifiedName(resource)} ${goQuote(name)}`
  return failure(
    409,
    'AlreadyExists',
    `${subject} already exists, the server was not able to generate a unique name for the object`,
    { ...detailsOf(resource, name), retryAfterSeconds: 1 },
  )
}

/** The conflict message for a write with a stale resourceVersion. */
export const MODIFIED_MESSAGE =
  'the object has been modified; please apply your changes to the latest version and try again'

/** The 409 for a conflicting write: `Operation cannot be fulfilled on pods "x": <message>`. */
export function conflictStatus(
  resource: GroupName,
  name: string,
  message: string = MODIFIED_MESSAGE,
): Status {
  const subject = `${qualifiedName(resource)} ${goQuote(name)}`
  return failure(
    409,
    'Conflict',
    `Operation cannot be fulfilled on ${subject}: ${message}`,
    detailsOf(resource, name),
  )
}

/**
 * The 409 for a write whose preconditions fail: `Precondition failed: UID in precondition: a, UID
 * in object meta: b`.
 */
export function preconditionStatus(
  resource: GroupName,
  name: string,
  values: { readonly expected: string; readonly actual: string },
): Status {
  const { expected, actual } = values
  return conflictStatus(
    resource,
    name,
    `Precondition failed: UID in precondition: ${expected}, UID in object meta: ${actual}`,
  )
}

/**
 * The 410 with reason `Expired`, for a resourceVersion or continue token that is older than the
 * retained history.
 */
export function expiredStatus(message: string): Status {
  return failure(410, 'Expired', message)
}

/** The 410 for a watch or list from a resourceVersion that is older than the retained history. */
export function resourceVersionTooOldStatus(requested: string, oldest: string): Status {
  return expiredStatus(`too old resource version: ${requested} (${oldest})`)
}

/**
 * The 403 for a denied request: `pods "x" is forbidden: <reason>`, or `pods is forbidden: <reason>`
 * without a name.
 */
export function forbiddenStatus(resource: GroupName, name: string, reason: string): Status {
  let message = `forbidden: ${reason}`
  if (resource.name !== '') {
    const subject = qualifiedName(resource)
    message = name === '' ? `${subject} is ${message}` : `${subject} ${goQuote(name)} is ${message}`
  }
  return failure(403, 'Forbidden', message, detailsOf(resource, name))
}

/** The 400 with reason `BadRequest`. */
export function badRequestStatus(message: string): Status {
  return failure(400, 'BadRequest', message)
}

/** The 405 for a served path that does not support the HTTP method. */
export function methodNotAllowedStatus(): Status {
  return failure(
    405,
    'MethodNotAllowed',
    'the server does not allow this method on the requested resource',
    {},
  )
}

/** The 415 for a patch with an unsupported content type. */
export function unsupportedPatchTypeStatus(): Status {
  return failure(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {})
}

/** The 413 for a body that exceeds the size limit. The real API server's limit is 3145728 bytes. */
export function requestEntityTooLargeStatus(limitBytes: number): Status {
  return failure(413, 'RequestEntityTooLarge', `Request entity too large: limit is ${limitBytes}`)
}

/** The 504 with the message `Timeout: <message>`. */
export function timeoutStatus(message: string, retryAfterSeconds = 0): Status {
  return failure(504, 'Timeout', `Timeout: ${message}`, retryDetails(retryAfterSeconds))
}

/** The 504 for a request whose deadline passed while its handler was running. */
export function requestTimeoutStatus(): Status {
  return timeoutStatus('request did not complete within the allotted timeout')
}

/**
 * The 500 with reason `ServerTimeout`: `The get operation against pods could not be completed at
 * this time, please try again.`
 */
export function serverTimeoutStatus(
  resource: GroupName,
  operation: string,
  retryAfterSeconds = 0,
): Status {
  return failure(
    500,
    'ServerTimeout',
    `The ${operation} operation against ${qualifiedName(resource)} could not be completed at ` +
      'this time, please try again.',
    { ...detailsOf(resource, operation), ...retryDetails(retryAfterSeconds) },
  )
}

/** The 429 with reason `TooManyRequests`. */
export function tooManyRequestsStatus(
  message: string,
  retryAfterSeconds: number,
  causes?: readonly StatusCause[],
): Status {
  return failure(429, 'TooManyRequests', message, {
    ...(causes === undefined ? undefined : { causes }),
    ...retryDetails(retryAfterSeconds),
  })
}

/** The 500 with the message `Internal error occurred: <message>`. */
export function internalErrorStatus(message: string): Status {
  return failure(500, 'InternalError', `Internal error occurred: ${message}`, {
    causes: [{ message }],
  })
}

/** The 500 for a Go error that is not a `StatusError`: it has only the message, and no reason. */
export function unknownErrorStatus(message: string): Status {
  return failure(500, '', message)
}

/** The 422 for a patch that cannot be applied. */
export function unprocessableStatus(): Status {
  const message = 'the server rejected our request due to an error in our request'
  return failure(422, 'Invalid', message, {})
}

/**
 * The success Status of a delete that removed the object, with its name, resource and UID in
 * `details`.
 */
export function deletedStatus(resource: GroupName, name: string, uid: string): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Success',
    details: { ...detailsOf(resource, name), uid },
  }
}

function retryDetails(retryAfterSeconds: number): StatusDetails {
  return retryAfterSeconds > 0 ? { retryAfterSeconds } : {}
}
