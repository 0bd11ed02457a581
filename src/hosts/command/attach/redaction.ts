// Removes the values of Secrets from the API server's responses. It copies only the fields that are
// known to be safe, so that a response of an unexpected shape reveals nothing.
import type { Secret } from '#engine/api/generated/core-v1'
import type { ObjectMeta, Status, StatusCause } from '#engine/api/generated/meta-v1'
import { failure } from '#engine/api/machinery/status'
import { redactedValue } from '#engine/lab/host/attachment'

const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/** The annotations that keep their values. Tools such as kapp store the whole Secret in theirs. */
const safeAnnotation =
  /^(kubernetes\.io\/service-account\.(name|uid)$|meta\.helm\.sh\/|cert-manager\.io\/|k8s\.io\/initial-events-end$)/

/** The response codes whose messages don't quote the object. */
const safeCodes = new Set([0, 401, 403, 404, 409, 410, 429, 503, 504])

/** The fields whose validation errors may quote their values. */
const safeFields = /^(type|metadata\.(name|namespace|labels))$/

/** A Secret, a list or Table of Secrets, their metadata, or a Status. */
interface SecretBody extends Partial<Secret> {
  readonly items?: readonly unknown[] | null
  readonly columnDefinitions?: unknown
  readonly rows?: readonly { readonly cells?: unknown; readonly object?: unknown }[] | null
}

/** Returns a response body or a watch event's object from the `secrets` resource, without values. */
export function redactSecrets(body: unknown): unknown {
  if (typeof body !== 'object' || body === null) return undefined
  if ((body as Status).kind === 'Status') return redactStatus(body as Status)
  const { apiVersion, kind, metadata, type, immutable, data } = body as SecretBody
  const { items, columnDefinitions, rows } = body as SecretBody
  const fields = {
    apiVersion,
    kind,
    metadata: metadata && redactMetadata(metadata),
    type,
    immutable,
    data: data && Object.fromEntries(Object.keys(data).map((key) => [key, redactedValue])),
    items: items?.map(redactSecrets),
    columnDefinitions,
    rows: rows?.map(({ cells, object }) => ({ cells, object: redactSecrets(object) })),
  }
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined))
}

function redactMetadata({ annotations = {}, ...metadata }: ObjectMeta): ObjectMeta {
  const entries = Object.entries(annotations ?? {})
    .filter(([key]) => key !== lastApplied)
    .map(([key, value]) => [key, safeAnnotation.test(key) ? value : redactedValue])
  return entries.length > 0 ? { ...metadata, annotations: Object.fromEntries(entries) } : metadata
}

/** The error for an invalid merge patch quotes the whole patched Secret, so its values must go. */
function redactStatus(status: Status): Status {
  const { code = 0, reason = '', details } = status
  if (safeCodes.has(code)) return status
  const causes = (details?.causes ?? []).map(redactCause)
  const fields = causes.map(({ field, message }) => `${field}: ${message}`).join(', ')
  const message = fields
    ? `${details?.name ? `Secret "${details.name}"` : 'The request'} is invalid: ${fields}`
    : `the API server responded with ${code}; its message is removed, because it may quote the Secret`
  return failure(code, reason, message, details && { ...details, causes })
}

function redactCause(cause: StatusCause): StatusCause {
  const { reason = '', field = '' } = cause
  const isSafe = /^FieldValue(Required|Forbidden)$/.test(reason) || safeFields.test(field)
  return isSafe ? cause : { ...cause, message: `Invalid value: ${redactedValue}` }
}
