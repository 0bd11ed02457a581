import type { Status } from '../../../api/generated/meta-v1'
import {
  type FieldError,
  forbidden,
  invalidStatus,
  notSupported,
} from '../../../api/machinery/field'
import { isTrue } from '../../../api/machinery/request-info'
import { matchesFields, unsupportedFieldMessage } from '../../../api/machinery/selectable-fields'
import {
  type FieldTerm,
  matchesLabels,
  parseFieldSelector,
  parseLabelSelector,
  type Requirements,
} from '../../../api/machinery/selectors'
import { badRequestStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ObjectFilter } from '../cache/watcher'
import type { ServedResource } from '../resources'
import type { ResourceRequest } from './backend'
import type { Parsed } from './parsed'

export interface ParsedListOptions {
  readonly filter: ObjectFilter
  /** The revision that the client requested. Undefined means the latest. */
  readonly resourceVersion: number | undefined
  readonly match: 'Exact' | 'NotOlderThan' | undefined
  readonly limit: number
  readonly continue: string | undefined
  readonly allowBookmarks: boolean
  readonly sendInitialEvents: boolean | undefined
  /** The timeout of a watch. 0 lets the server choose. */
  readonly timeoutSeconds: number
}

/**
 * Parses the query of a list, watch or deletecollection request, and validates it like upstream's
 * `ValidateListOptions`.
 */
export function parseListOptions(
  request: ResourceRequest,
  isWatch: boolean,
): Parsed<ParsedListOptions> {
  const { query } = request
  const filter = parseObjectFilter(request)
  if (!filter.ok) return filter
  const version = parseRevision(query.resourceVersion)
  if (!version.ok) return version
  const limit = Number(query.limit || 0)
  const timeoutSeconds = Number(query.timeoutSeconds || 0)
  if (!Number.isInteger(limit) || !Number.isInteger(timeoutSeconds)) {
    const text = Number.isInteger(limit) ? query.timeoutSeconds : query.limit
    return badRequest(`strconv.ParseInt: parsing "${text}": invalid syntax`)
  }
  const errors = validateListOptions(query, isWatch)
  if (errors.length > 0) {
    const kind = { group: 'meta.k8s.io', kind: 'ListOptions' }
    return { ok: false, status: invalidStatus(kind, '', errors) }
  }
  if (query.continue && query.resourceVersion && query.resourceVersion !== '0') {
    return badRequest('specifying resource version is not allowed when using continue')
  }
  return {
    ok: true,
    value: {
      filter: filter.value,
      resourceVersion: version.value,
      match: query.resourceVersionMatch as ParsedListOptions['match'],
      limit: Math.max(limit, 0),
      continue: query.continue || undefined,
      allowBookmarks: isTrue(query.allowWatchBookmarks),
      sendInitialEvents:
        query.sendInitialEvents === undefined ? undefined : isTrue(query.sendInitialEvents),
      timeoutSeconds: Math.max(timeoutSeconds, 0),
    },
  }
}

/**
 * Parses a `resourceVersion` parameter as a decimal revision. The value is undefined if the
 * parameter is missing or empty.
 */
export function parseRevision(text: string | undefined): Parsed<number | undefined> {
  if (!text) return { ok: true, value: undefined }
  const value = Number(text)
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return { ok: true, value }
  const reason = `strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax`
  return badRequest(`resourceVersion: Invalid value: ${JSON.stringify(text)}: ${reason}`)
}

function badRequest(message: string): { readonly ok: false; readonly status: Status } {
  return { ok: false, status: badRequestStatus(message) }
}

function validateListOptions(query: ResourceRequest['query'], isWatch: boolean): FieldError[] {
  const { resourceVersion = '', resourceVersionMatch: match, continue: token } = query
  const errors: FieldError[] = []
  const deny = (field: string, reason: string) => errors.push(forbidden(field, reason))
  const initial = query.sendInitialEvents
  if (isWatch) {
    if (initial !== undefined && match !== 'NotOlderThan') {
      const why = 'sendInitialEvents requires setting resourceVersionMatch to NotOlderThan'
      deny('resourceVersionMatch', why)
    } else if (initial === undefined && match) {
      const why = 'resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided'
      deny('resourceVersionMatch', why)
    }
    if (initial !== undefined && token) {
      deny('continue', 'continue is forbidden for watch when sendInitialEvents is provided')
    }
    return errors
  }
  if (initial !== undefined) {
    deny('sendInitialEvents', 'sendInitialEvents is forbidden for list')
  }
  if (!match) return errors
  if (resourceVersion === '') {
    const why = 'resourceVersionMatch is forbidden unless resourceVersion is provided'
    deny('resourceVersionMatch', why)
  }
  if (token) {
    deny('resourceVersionMatch', 'resourceVersionMatch is forbidden when continue is provided')
  }
  if (match !== 'Exact' && match !== 'NotOlderThan') {
    errors.push(notSupported('resourceVersionMatch', match, ['Exact', 'NotOlderThan', '']))
  }
  if (match === 'Exact' && resourceVersion === '0') {
    const why = 'resourceVersionMatch "exact" is forbidden for resourceVersion "0"'
    deny('resourceVersionMatch', why)
  }
  return errors
}

/** Combines a request's namespace, name, label selector and field selector into one filter. */
function parseObjectFilter(request: ResourceRequest): Parsed<ObjectFilter> {
  const { info, query, resource } = request
  let labels: Requirements = []
  if (query.labelSelector) {
    const parsed = parseLabelSelector(query.labelSelector)
    if (!parsed.ok) return badRequest(parsed.error)
    labels = parsed.selector
  }
  let fields: readonly FieldTerm[] = []
  if (query.fieldSelector) {
    const parsed = parseFieldSelector(query.fieldSelector)
    if (!parsed.ok) return badRequest(parsed.error)
    const unsupported = resource.custom
      ? unsupportedCustomField(resource, parsed.selector)
      : unsupportedFieldMessage(resource.group, resource.kind, parsed.selector)
    if (unsupported !== undefined) return badRequest(unsupported)
    fields = parsed.selector
  }
  const isPods = resource.group === '' && resource.resource === 'pods'
  let name = info.verb === 'watch' || info.verb === 'list' ? info.name || undefined : undefined
  let nodeName: string | undefined
  const rest: FieldTerm[] = []
  for (const term of fields) {
    const equal = term.operator === '='
    if (equal && term.field === 'metadata.name') {
      if (name !== undefined && name !== term.value) rest.push(term)
      name = name ?? term.value
    } else if (equal && isPods && term.field === 'spec.nodeName') {
      if (nodeName !== undefined) rest.push(term)
      else nodeName = term.value
    } else rest.push(term)
  }
  const namespace = resource.namespaced && info.namespace ? info.namespace : undefined
  return {
    ok: true,
    value: { namespace, name, nodeName, matches: matcher(labels, rest, resource) },
  }
}

function unsupportedCustomField(
  { custom, namespaced }: ServedResource,
  terms: readonly FieldTerm[],
): string | undefined {
  const standard = ['metadata.name', ...(namespaced ? ['metadata.namespace'] : [])]
  const term = terms.find(
    ({ field }) => !standard.includes(field) && !custom?.selectableFields.has(field),
  )
  return term && `field label not supported: ${term.field}`
}

function matcher(
  labels: Requirements,
  fields: readonly FieldTerm[],
  { custom }: ServedResource,
): ((object: KubeObject) => boolean) | undefined {
  if (fields.length > 0) {
    return (object) =>
      matchesLabels(labels, object.metadata.labels) &&
      matchesFields(fields, object, custom?.selectableFields)
  }
  if (labels.length === 0) return undefined
  return (object) => matchesLabels(labels, object.metadata.labels)
}
