// Decodes request bodies and the options of write requests.
import type { DeleteOptions, Status } from '../../../api/generated/meta-v1'
import { decodeAs, type KindRef } from '../../../api/kinds/custom-kind'
import {
  type FieldError,
  forbidden,
  invalid,
  invalidStatus,
  notSupported,
} from '../../../api/machinery/field'
import { isTrue } from '../../../api/machinery/request-info'
import { badRequestStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { FieldValidation } from '../../../api/schema/decode'
import { decodeValue } from '../../../api/schema/decode-value'
import { typeOf } from '../../../api/schema/schema'
import { parseJson } from '../../../std/json'
import type { ResourceRequest } from './backend'
import type { Parsed } from './parsed'

export interface DecodedBody {
  readonly object: KubeObject
  readonly warnings: readonly string[]
}

/**
 * Decodes a request's body as an object of the given kind. The name and namespace are checked
 * separately, by `checkName`.
 */
export function decodeRequestBody(
  request: ResourceRequest,
  kind: Pick<KindRef, 'group' | 'version' | 'kind' | 'custom'>,
): Parsed<DecodedBody> {
  const decoded = decodeAs(kind, {
    body: request.request.body,
    fieldValidation: fieldValidation(request),
  })
  if (!decoded.ok) return decoded
  const { object, warnings } = decoded
  const withMetadata = object.metadata
    ? object
    : { ...object, metadata: {} as KubeObject['metadata'] }
  return { ok: true, value: { object: withMetadata, warnings } }
}

export function fieldValidation(request: ResourceRequest): FieldValidation {
  const { fieldValidation: requested } = request.query
  return requested === 'Strict' || requested === 'Ignore' ? requested : 'Warn'
}

export function isDryRun(request: ResourceRequest): boolean {
  return request.query.dryRun === 'All'
}

const optionKinds: { readonly [method: string]: string } = {
  POST: 'CreateOptions',
  PUT: 'UpdateOptions',
  PATCH: 'PatchOptions',
  DELETE: 'DeleteOptions',
}
const fieldValidations = ['', 'Ignore', 'Strict', 'Warn']

/** Validates a write's query parameters, so that a misspelled `dryRun` writes nothing. */
export function checkWriteOptions({ request, query }: ResourceRequest): Status | undefined {
  const { dryRun = 'All', fieldValidation = '' } = query
  const errors: FieldError[] = []
  if (dryRun !== 'All') errors.push(notSupported('dryRun', [dryRun], ['All']))
  if (!fieldValidations.includes(fieldValidation) && request.method !== 'DELETE') {
    errors.push(notSupported('fieldValidation', fieldValidation, fieldValidations))
  }
  if (query.force && request.method === 'PATCH' && !request.contentType?.includes('apply-patch')) {
    errors.push(forbidden('force', 'may not be specified for non-apply patch'))
  }
  const kind = errors.length > 0 && optionKinds[request.method]
  return kind ? invalidStatus({ group: 'meta.k8s.io', kind }, '', errors) : undefined
}

/** Checks that the body has the same name and namespace as the URL, like upstream's `checkName`. */
export function checkName<T>(request: ResourceRequest, body: T): Parsed<T> {
  const { name, namespace } = request.info
  const metadata = (body as { readonly metadata?: { readonly [key: string]: unknown } } | null)
    ?.metadata
  let message: string | undefined
  if (!metadata?.name) {
    const why = 'was undeterminable: name must be provided'
    message = `the name of the object (${name} based on URL) ${why}`
  } else if (metadata.name !== name) {
    message = `the name of the object (${metadata.name}) does not match the name on the URL (${name})`
  } else if (
    request.resource.namespaced &&
    metadata.namespace &&
    metadata.namespace !== namespace
  ) {
    const where = `the namespace on the request (${namespace})`
    message = `the namespace of the object (${metadata.namespace}) does not match ${where}`
  }
  if (message === undefined) return { ok: true, value: body }
  return { ok: false, status: badRequestStatus(message) }
}

/**
 * Parses and validates the DeleteOptions in a request's body, or in its query string if there is no
 * body.
 */
export function parseDeleteOptions(request: ResourceRequest): Parsed<DeleteOptions> {
  const { body } = request.request
  const { query } = request
  let options: DeleteOptions = {}
  if (body !== undefined && body !== '') {
    const decoded = decodeDeleteOptions(body)
    if (!decoded.ok) return decoded
    options = decoded.value
  } else {
    if (query.gracePeriodSeconds) {
      options = { ...options, gracePeriodSeconds: Number(query.gracePeriodSeconds) }
    }
    if (query.propagationPolicy) {
      options = { ...options, propagationPolicy: query.propagationPolicy }
    }
    if (query.orphanDependents) {
      options = { ...options, orphanDependents: isTrue(query.orphanDependents) }
    }
  }
  if (isDryRun(request)) options = { ...options, dryRun: ['All'] }
  // As upstream, a negative grace period means one second.
  if ((options.gracePeriodSeconds ?? 0) < 0) options = { ...options, gracePeriodSeconds: 1 }
  const errors = deleteOptionErrors(options)
  if (errors.length === 0) return { ok: true, value: options }
  const kind = { group: 'meta.k8s.io', kind: 'DeleteOptions' }
  return { ok: false, status: invalidStatus(kind, '', errors) }
}

/** Decodes DeleteOptions with the `meta/v1` schema. Every API group registers the same type. */
function decodeDeleteOptions(body: unknown): Parsed<DeleteOptions> {
  let json = body
  if (typeof body === 'string') {
    const parsed = parseJson(body)
    if (!parsed.ok) return { ok: false, status: badRequestStatus(parsed.error) }
    json = parsed.value
  }
  const decoded = decodeValue(typeOf('io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions'), json)
  if (decoded.error !== undefined) {
    const reason = `DeleteOptions in version "v1" cannot be handled as a DeleteOptions: ${decoded.error}`
    return { ok: false, status: badRequestStatus(reason) }
  }
  return { ok: true, value: (decoded.value ?? {}) as DeleteOptions }
}

const policies = ['Foreground', 'Background', 'Orphan']

function deleteOptionErrors(options: DeleteOptions): FieldError[] {
  const { propagationPolicy: policy, orphanDependents } = options
  const errors: FieldError[] = []
  if (orphanDependents !== undefined && policy !== undefined) {
    const why = 'orphanDependents and deletionPropagation cannot be both set'
    errors.push(invalid('propagationPolicy', policy, why))
  }
  if (policy !== undefined && !policies.includes(policy)) {
    errors.push(notSupported('propagationPolicy', policy, [...policies, 'nil']))
  }
  if (options.dryRun?.some((value) => value !== 'All'))
    errors.push(notSupported('dryRun', options.dryRun, ['All']))
  return errors
}
