// Builds an AdmissionReview and checks the response: apiserver's `admission/plugin/webhook/request`.

import { goQuote } from '../../../../../std/go-text'
import type { Fields } from '../../../../../std/plain-object'
import type { Status } from '../../../../generated/meta-v1'
import type { KubeObject } from '../../../../object'
import { decodeValue } from '../../../../schema/decode-value'
import { typeOf } from '../../../../schema/schema'
import { admissionRequestOf } from '../../attributes'
import { serializedForm } from '../../patched-object'
import type { WebhookInvocation } from './invocation'

const group = 'admission.k8s.io'

export interface AdmissionReview {
  readonly kind: 'AdmissionReview'
  readonly apiVersion: string
  readonly request: { readonly uid: string; readonly object: KubeObject | null }
}

export interface AdmissionResponse {
  readonly uid?: string
  readonly allowed?: boolean
  readonly status?: Status
  /** A JSON patch, in base64. */
  readonly patch?: string
  readonly patchType?: string
  readonly auditAnnotations?: unknown
  readonly warnings?: readonly string[]
}

/** Builds the review in the first version that both the webhook and the API server support. */
export function buildReview(invocation: WebhookInvocation, uid: string): AdmissionReview {
  const { webhook, requested, versioned } = invocation
  const { object, oldObject } = versioned
  const { dryRun, options, ...described } = admissionRequestOf(requested, versioned)
  const version = webhook.admissionReviewVersions.find((it) => it === 'v1' || it === 'v1beta1')
  const request = {
    uid,
    ...described,
    object: object ? serializedForm(versioned, object) : null,
    oldObject: oldObject ?? null,
    dryRun,
    options,
  }
  return { kind: 'AdmissionReview', apiVersion: `${group}/${version}`, request }
}

/** The JSON type and the Go type of each scalar field of an AdmissionResponse. */
const scalarFields = [
  ['uid', 'string', 'types.UID'],
  ['allowed', 'boolean', 'bool'],
  ['patch', 'string', '[]uint8'],
  ['patchType', 'string', 'v1.PatchType'],
] as const

function unmarshalError(value: unknown, field: string, goType: string): string {
  const type = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value
  const struct = field === 'response' ? 'AdmissionReview' : 'AdmissionResponse'
  return `json: cannot unmarshal ${type} into Go struct field ${struct}.${field} of type ${goType}`
}

/** Decodes the `response` of a review. Returns Go's error if a field has the wrong type. */
export function decodeResponse(body: Fields): AdmissionResponse | undefined | string {
  const { response } = body
  if (response === undefined || response === null) return undefined
  if (typeof response !== 'object' || Array.isArray(response)) {
    return unmarshalError(response, 'response', 'v1.AdmissionResponse')
  }
  const fields = Object.fromEntries(Object.entries(response).filter(([, value]) => value !== null))
  for (const [name, type, goType] of scalarFields) {
    const value = fields[name] ?? (type === 'string' ? '' : false)
    if (typeof value !== type) return unmarshalError(value, `response.${name}`, goType)
  }
  const { warnings = [], status } = fields
  if (!Array.isArray(warnings) || warnings.some((warning) => typeof warning !== 'string')) {
    return unmarshalError(warnings, 'response.warnings', '[]string')
  }
  if (status === undefined) return fields
  const decoded = decodeValue(typeOf('io.k8s.apimachinery.pkg.apis.meta.v1.Status'), status)
  return decoded.error ?? { ...fields, status: decoded.value as Status }
}

/**
 * Returns why a webhook's response is invalid. Undefined if it is valid. The checks are new in
 * `v1`, so a `v1beta1` response always passes.
 */
export function verifyResponse(
  sent: AdmissionReview,
  received: { readonly body: Fields; readonly response: AdmissionResponse },
  phase: 'mutating' | 'validating',
): string | undefined {
  if (sent.apiVersion !== `${group}/v1`) return undefined
  const { uid = '', patch, patchType } = received.response
  if (uid !== sent.request.uid) {
    return `expected response.uid=${goQuote(sent.request.uid)}, got ${goQuote(uid)}`
  }
  const { apiVersion = '/', kind = '' } = received.body
  if (apiVersion !== sent.apiVersion || kind !== sent.kind) {
    return `expected webhook response of ${sent.apiVersion}, Kind=${sent.kind}, got ${apiVersion}, Kind=${kind}`
  }
  if (phase === 'validating') {
    if (patch) return 'validating webhook may not return response.patch'
    return patchType === undefined
      ? undefined
      : 'validating webhook may not return response.patchType'
  }
  if (patch && patchType === undefined) {
    return 'webhook returned response.patch but not response.patchType'
  }
  if (!patch && patchType !== undefined) {
    return 'webhook returned response.patchType but not response.patch'
  }
  return patchType === '' ? 'webhook returned invalid response.patchType of ""' : undefined
}

/** The error for the client when a webhook denies a request: upstream's `ToStatusErr`. */
export function denialStatus(webhook: string, status: Status = {}): Status {
  const { message, reason, details, code = 0 } = status
  const explanation = message || reason ? `: ${message || reason}` : ' without explanation'
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: `admission webhook ${goQuote(webhook)} denied the request${explanation}`,
    ...(reason ? { reason } : undefined),
    ...(details ? { details } : undefined),
    code: code < 400 || code > 599 ? 400 : code,
  }
}
